// Package dispatch is the manager of a work queue. It reads items from a source, gives them to workers on request, and
// records the results. It does not depend on the kind of work.
//
//	m, err := dispatch.New(dispatch.Options{Source: "http://source:8080", Journal: "/data/queue.db", Lease: 6 * time.Second, Attempts: 3})
//	err = m.Serve(ctx, listener)
package dispatch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/flow"
	"github.com/ddsctl/ddsctl/images/node/workqueue/queue"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

// Options configures a Manager.
type Options struct {
	// Source is the base URL of the source's API, for example http://source:8080.
	Source string
	// Journal is the file of the queue's journal.
	Journal string
	// Lease is how long a worker keeps an item without renewing its lease.
	Lease time.Duration
	// Attempts is the maximum number of attempts for an item.
	Attempts int
	// Wait is the pause after a failed attempt; it increases with each failure.
	Wait time.Duration
	// Poll is the interval at which the source is read. Default: 250ms.
	Poll time.Duration
	// Window is the period over which rates and means are measured. Default: 15s.
	Window time.Duration
	// Forget removes items, finished or not, that the source no longer lists.
	Forget bool
	Log    *slog.Logger // nil discards the log
	Items  *itemlog.Log // receives the events of each item; nil discards them
}

// Manager runs a queue.
type Manager struct {
	options Options
	queue   *queue.Queue
	flow    *flow.Flow
	metrics *metrics
	history *history
	client  *http.Client

	mu    sync.Mutex
	slots map[string]offer
}

// offer is the number of slots that a worker reported in its last request.
type offer struct {
	slots int
	asked time.Time
}

// New opens the journal. Serve closes it.
func New(o Options) (*Manager, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Poll <= 0 {
		o.Poll = 250 * time.Millisecond
	}
	if o.Window <= 0 {
		o.Window = 15 * time.Second
	}
	if o.Lease <= 0 || o.Attempts < 1 {
		return nil, errors.New("lease must be greater than 0, and attempts at least 1")
	}
	if u, err := url.Parse(o.Source); err != nil || u.Host == "" {
		return nil, fmt.Errorf("source: not a URL: %q", o.Source)
	}
	m := &Manager{options: o, flow: flow.New(o.Window, time.Now()), slots: map[string]offer{}, client: &http.Client{Timeout: 5 * time.Second}}
	m.metrics = newMetrics(m)
	m.history = newHistory(o.Items, o.Lease)
	var err error
	m.queue, err = queue.Open(queue.Options{Path: o.Journal, Lease: o.Lease, Attempts: o.Attempts, Wait: o.Wait, Changed: m.changed})
	return m, err
}

// Serve runs the queue, and handles HTTP requests on listener, until ctx ends.
func (m *Manager) Serve(ctx context.Context, listener net.Listener) error {
	defer m.client.CloseIdleConnections()
	m.level()
	err := api.Serve(ctx, listener, m.Handler(),
		func(ctx context.Context) { every(ctx, m.options.Poll, m.poll) },
		func(ctx context.Context) { every(ctx, min(m.options.Lease/10, 250*time.Millisecond), m.look) })
	return errors.Join(err, m.queue.Close())
}

// every calls a function at regular intervals.
func every(ctx context.Context, interval time.Duration, do func(context.Context)) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		do(ctx)
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// poll reads the source's items, and adds the new ones.
func (m *Manager) poll(ctx context.Context) {
	var list api.ItemList
	text, err := m.get(ctx, "/api/v1/items", 64<<20)
	if err == nil {
		err = json.Unmarshal(text, &list)
	}
	if err == nil {
		_, err = m.queue.Add(list.Items...)
	}
	if err == nil && m.options.Forget {
		_, err = m.queue.Forget(list.Items...)
	}
	m.level()
	switch {
	case err == nil:
		m.metrics.polls.WithLabelValues("ok").Inc()
		m.metrics.answers.Add(1)
	case ctx.Err() == nil:
		m.metrics.polls.WithLabelValues("failed").Inc()
		m.options.Log.Warn("the source does not respond", "error", err)
	}
}

// get requests a path from the source.
func (m *Manager) get(ctx context.Context, path string, most int64) ([]byte, error) {
	return api.Ask(ctx, m.client, http.MethodGet, m.options.Source+path, most)
}

// look ends expired leases, and removes workers that are gone.
func (m *Manager) look(context.Context) {
	if expired, err := m.queue.Expire(); err != nil {
		m.options.Log.Error("leases", "error", err)
	} else if len(expired) > 0 {
		m.metrics.expired.Add(int64(len(expired)))
		for _, i := range expired {
			m.history.leaseExpired(i)
		}
		m.level()
	}
	m.offered("", 0)
}

// away is how long a worker may be silent before its slots no longer count. Workers ask for items at least every 5 s,
// and renew several times per lease.
func (m *Manager) away() time.Duration { return max(m.options.Lease, 6*time.Second) + 2*time.Second }

// offered records that a worker is alive, and its number of slots; a number below 1 means that it is unknown.
func (m *Manager) offered(worker string, slots int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now()
	if worker != "" {
		before := m.slots[worker]
		if slots < 1 {
			slots = max(before.slots, 1)
		}
		m.slots[worker] = offer{slots, now}
	}
	sum := 0
	for name, o := range m.slots {
		if now.Sub(o.asked) > m.away() {
			delete(m.slots, name)
			continue
		}
		sum += o.slots
	}
	m.flow.Can(now, sum)
}

// capacity returns the total number of slots and the number of workers.
func (m *Manager) capacity() (slots, workers int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, o := range m.slots {
		slots += o.slots
	}
	return slots, len(m.slots)
}

// changed logs and counts a change of an item. The queue calls it; changed must not call the queue.
func (m *Manager) changed(before, after queue.Item) {
	m.history.changed(before, after)

	now := time.Now()
	switch {
	case before.Name == "":
		m.metrics.arrivals.Inc()
		m.flow.Arrived(now)
	case after.State == queue.InFlight:
		m.metrics.attempts.Inc()
		m.metrics.waited.Observe(after.Began.Sub(before.Due).Seconds())
	case before.State == queue.InFlight && after.Attempts == before.Attempts: // neither released nor taken
		took := now.Sub(after.Began)
		m.flow.Attempted(now, took, after.State != queue.Done)
		m.metrics.processing.Observe(took.Seconds())
		m.metrics.busy.Add(took.Seconds())
		if after.State != queue.Done {
			m.metrics.failed.Inc()
		}
	}
	if after.State == queue.Done || after.State == queue.Dead {
		m.flow.Left(now, after.Ended.Sub(after.Added))
	}
}

// level passes the current number of items to the flow.
func (m *Manager) level() {
	c := m.queue.Counts()
	m.flow.Is(time.Now(), c.Waiting+c.InFlight, c.InFlight)
}
