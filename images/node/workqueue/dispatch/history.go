package dispatch

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/queue"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

const (
	// maxLoggedRate is the number of new items per second above which those with a generated name are not logged,
	// until an attempt fails.
	maxLoggedRate = 10
	// maxExpired is the number of expired leases whose late results can still be attributed to their items.
	maxExpired = 1000
	// loggedRenewals is the distance between two logged renewals of a lease. The first one is always logged.
	loggedRenewals = 10
	maxDetail      = 160 // characters of an error
)

// history logs the events of each item. It is safe for concurrent use.
type history struct {
	log   *itemlog.Log
	lease time.Duration

	mu       sync.Mutex
	attempts map[string]*attempt // by token: those in flight, and those whose lease has expired
	expired  []string            // tokens, the oldest first
	unlogged map[string]bool     // by item
	second   time.Time           // when the count of arrivals began
	arrivals int
}

type attempt struct {
	item, worker string
	renewals     int
	rejected     bool // its result has come too late
	// results counts the workers that have reported a result for the item, accepted or not. Its attempts share it.
	results *int
}

func newHistory(log *itemlog.Log, lease time.Duration) *history {
	return &history{log: log, lease: lease, attempts: map[string]*attempt{}, unlogged: map[string]bool{}}
}

func (h *history) note(item, event, format string, args ...any) {
	if !h.unlogged[item] {
		h.log.Note(item, event, fmt.Sprintf(format, args...))
	}
}

// changed logs a change of an item, except for a failed attempt, whose cause only the caller of the queue knows.
func (h *history) changed(before, after queue.Item) {
	h.mu.Lock()
	defer h.mu.Unlock()

	switch {
	case before.Name == "":
		h.arrived(after)
	case after.State == queue.InFlight:
		h.leased(after)
	case after.State == queue.Done:
		h.finished(after)
	case before.State == queue.Dead:
		h.note(after.Name, "retried", "taken out of the dead-letter queue")
	case after.Attempts < before.Attempts:
		delete(h.attempts, before.Token)
		h.note(after.Name, "given back", "the attempt of %s does not count", before.Worker)
	}
}

func (h *history) arrived(i queue.Item) {
	if i.Added.Sub(h.second) >= time.Second {
		h.second, h.arrivals = i.Added, 0
	}
	h.arrivals++
	if h.arrivals > maxLoggedRate && strings.HasPrefix(i.Name, api.GeneratedPrefix) {
		h.unlogged[i.Name] = true
	}
	h.note(i.Name, "enqueued", "")
}

func (h *history) leased(i queue.Item) {
	a := &attempt{item: i.Name, worker: i.Worker, results: new(int)}
	for _, token := range h.expired {
		if earlier := h.attempts[token]; earlier != nil && earlier.item == i.Name {
			a.results = earlier.results
		}
	}
	h.attempts[i.Token] = a
	h.note(i.Name, "leased", "to %s for %g s, attempt %d", i.Worker, h.lease.Seconds(), i.Attempts)
}

func (h *history) finished(i queue.Item) {
	h.note(i.Name, "finished", "by %s after %.1f s", i.Worker, i.Ended.Sub(i.Began).Seconds())
	delete(h.unlogged, i.Name)

	if a, known := h.attempts[i.Token]; known { // unless it began before the manager did
		delete(h.attempts, i.Token)
		*a.results++
		if *a.results > 1 {
			h.note(i.Name, "finished twice", "an earlier result had come too late")
		}
	}
}

func (h *history) renewed(token string) {
	h.mu.Lock()
	defer h.mu.Unlock()

	a, known := h.attempts[token]
	if !known {
		return
	}
	if a.renewals%loggedRenewals == 0 {
		h.note(a.item, "renewed", "by %s, heartbeat %d", a.worker, a.renewals+1)
	}
	a.renewals++
}

// failed logs a failure that a worker has reported. i is the item's new state.
func (h *history) failed(i queue.Item) {
	h.mu.Lock()
	defer h.mu.Unlock()

	delete(h.attempts, i.Token)
	h.ended(i, "failed", fmt.Sprintf("at %s: %.*s", i.Worker, maxDetail, i.Error))
}

// leaseExpired logs the end of a lease, and remembers its token. i is the item's new state.
func (h *history) leaseExpired(i queue.Item) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.expired = append(h.expired, i.Token)
	if len(h.expired) > maxExpired {
		delete(h.attempts, h.expired[0])
		h.expired = h.expired[1:]
	}
	h.ended(i, "expired", i.Error)
}

func (h *history) ended(i queue.Item, event, detail string) {
	delete(h.unlogged, i.Name)
	h.note(i.Name, event, "%s", detail)
	if i.State == queue.Dead {
		h.note(i.Name, "dead-lettered", "after attempt %d", i.Attempts)
	}
}

// rejected logs a result that has arrived after its lease had expired.
func (h *history) rejected(token string) {
	h.mu.Lock()
	defer h.mu.Unlock()

	a, known := h.attempts[token]
	if !known || a.rejected {
		return
	}

	a.rejected = true
	*a.results++
	event := "late"
	if *a.results > 1 {
		event = "finished twice"
	}
	h.note(a.item, event, "the result of %s is rejected", a.worker)
}
