// Package functions is a host for functions. Each function is a process that starts on demand and stops when it has
// been idle for a while. Functions handle HTTP requests and events. Events are stored on disk until a function has
// processed them.
//
//	config, err := functions.ParseConfig(text)
//	host, err := functions.New(functions.Options{Config: config, Events: "/data/events.db"})
//	err = host.Serve(ctx, listener)
//
// README.md describes its API.
package functions

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/functions/pool"
	"github.com/ddsctl/ddsctl/images/node/functions/process"
	"github.com/ddsctl/ddsctl/images/node/functions/queue"
	"github.com/ddsctl/ddsctl/images/node/serving"
)

// Options configures a Host.
type Options struct {
	Config Config
	// Events is the file of the event queue. It is only opened if a function receives events.
	Events string
	// Environment is the environment of each function, as NAME=VALUE.
	Environment []string
	// Seed is the seed for the random part of retry pauses.
	Seed uint64
	Log  *slog.Logger // nil discards the log
}

// Host runs functions.
type Host struct {
	options   Options
	functions map[string]*function
	listeners map[string][]string // functions by event type
	queue     *queue.Queue        // nil without events
	metrics   *metrics

	mu   sync.Mutex
	draw *rand.Rand
}

// function is a configured function with its processes.
type function struct {
	Function
	name string
	pool *pool.Pool
}

// New returns a Host that has not started any process yet.
func New(o Options) (*Host, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	h := &Host{options: o, functions: map[string]*function{}, listeners: map[string][]string{}, draw: rand.New(rand.NewPCG(o.Seed, 2))}
	for _, name := range slices.Sorted(maps.Keys(o.Config.Functions)) {
		f := &function{Function: o.Config.Functions[name], name: name}
		f.pool = pool.New(pool.Options{Start: h.starter(f), Concurrency: f.Concurrency, Waiting: *f.Waiting, Keep: f.Keep, Idle: f.Idle, Timeout: f.Timeout})
		h.functions[name] = f
		for _, kind := range f.On {
			h.listeners[kind] = append(h.listeners[kind], name)
		}
	}
	if len(h.listeners) > 0 {
		var err error
		if h.queue, err = queue.Open(o.Events); err != nil {
			return nil, err
		}
	}
	h.metrics = newMetrics(h)
	return h, nil
}

// Check starts and stops each function once, all at the same time. The error has the logs of those that do not load.
// These starts are in no metric.
func Check(ctx context.Context, o Options) error {
	names := slices.Sorted(maps.Keys(o.Config.Functions))
	failures := make([]error, len(names))
	var checks sync.WaitGroup
	for i, name := range names {
		checks.Go(func() {
			f, log := o.Config.Functions[name], ""
			p, err := process.Start(ctx, process.Options{Command: f.Run, Environment: o.environmentOf(f),
				Within: max(f.Start, time.Minute), Say: func(line string) { log += "\n" + line }})
			if err != nil {
				failures[i] = fmt.Errorf("the function %s does not load: %w%s", name, err, log)
				return
			}
			p.Stop()
		})
	}
	checks.Wait()
	return errors.Join(failures...)
}

func (o Options) environmentOf(f Function) []string {
	environment := slices.Clone(o.Environment)
	for _, name := range slices.Sorted(maps.Keys(f.Environment)) {
		environment = append(environment, name+"="+f.Environment[name])
	}
	return environment
}

// starter returns the function that starts a process.
func (h *Host) starter(f *function) func(context.Context) (pool.Worker, error) {
	environment := h.options.environmentOf(f.Function)
	log := h.options.Log.With("function", f.name)
	return func(ctx context.Context) (pool.Worker, error) {
		began := time.Now()
		p, err := process.Start(ctx, process.Options{Command: f.Run, Environment: environment, Within: f.Start, Say: func(line string) { log.Info("says", "line", line) }})
		h.metrics.started(f.name, time.Since(began), err)
		if err != nil {
			log.Error("did not start", "error", err)
			return nil, err // not p, because a nil pointer in an interface is not nil
		}
		return p, nil
	}
}

// Serve handles HTTP requests on listener, and events, until ctx ends. When it returns, all processes have stopped.
// Events that were being processed are delivered again after the next start.
func (h *Host) Serve(ctx context.Context, listener net.Listener) (err error) {
	var pools sync.WaitGroup
	var deliveries []func(context.Context)
	processes, end := context.WithCancel(context.WithoutCancel(ctx))
	for _, f := range h.functions {
		pools.Go(func() { f.pool.Run(processes) })
		if len(f.On) > 0 {
			deliver := func(ctx context.Context) { h.deliver(ctx, f) }
			deliveries = append(deliveries, slices.Repeat([]func(context.Context){deliver}, f.Concurrency)...)
		}
	}
	defer func() {
		end()
		pools.Wait()
		if h.queue != nil {
			err = errors.Join(err, h.queue.Close())
		}
	}()
	return serving.HTTP(ctx, listener, h.Handler(), serving.Options{}, deliveries...)
}

// request is what a function receives, as one line.
type request struct {
	// ID is the same for all attempts to deliver an event.
	ID      string          `json:"id"`
	Type    string          `json:"type,omitempty"` // of an event
	Attempt int             `json:"attempt"`
	Time    time.Time       `json:"time"`
	Data    json.RawMessage `json:"data"`
	// The remaining fields are those of an HTTP request.
	Method  string            `json:"method,omitempty"`
	Path    string            `json:"path,omitempty"`
	Query   map[string]string `json:"query,omitempty"`
	Headers map[string]string `json:"headers,omitempty"`
}

// said is the response of a function.
type said struct {
	Status  int               `json:"status"`
	Body    json.RawMessage   `json:"body"`
	Headers map[string]string `json:"headers"`
	// Emit are new events that result from the request.
	Emit []struct {
		Type string          `json:"type"`
		Data json.RawMessage `json:"data"`
	} `json:"emit"`
	// Error reports that the function failed, and Final that a retry would fail too.
	Error string `json:"error"`
	Final bool   `json:"final"`
}

// ask runs a function. If the function itself fails, its response contains the failure; the returned error comes from
// the host or the process.
func (h *Host) ask(ctx context.Context, f *function, r request) (said, pool.Trip, error) {
	line, err := json.Marshal(r)
	if err != nil {
		return said{}, pool.Trip{}, err
	}
	text, trip, err := f.pool.Call(ctx, line)
	var s said
	if err == nil {
		s = understand(text)
	}
	h.metrics.called(f.name, trip, s, err)
	return s, trip, err
}

// understand parses a response. Anything that is not a JSON object is treated as text, which is convenient for simple
// functions in sh.
func understand(line []byte) said {
	var s said
	if err := json.Unmarshal(line, &s); err != nil {
		text, _ := json.Marshal(string(line)) // a string can always be encoded
		s = said{Body: text}
	}
	if s.Status == 0 {
		s.Status = http.StatusOK
		if s.Error != "" {
			s.Status = http.StatusInternalServerError
		}
	}
	if s.Status < 200 || s.Status > 599 {
		s.Error = fmt.Sprintf("the function returned the status %d", s.Status)
		s.Status = http.StatusBadGateway
	}
	return s
}

// follow assigns recipients and IDs to the events that a request has emitted. If the request is repeated, the IDs are
// the same.
func (h *Host) follow(f *function, r request, s said) ([]queue.Addressed, error) {
	var all []queue.Addressed
	for i, e := range s.Emit {
		to := h.listeners[e.Type]
		if len(to) == 0 {
			return nil, fmt.Errorf("no function handles the event %q, which %s emitted", e.Type, f.name)
		}
		all = append(all, queue.Addressed{Event: queue.Event{ID: fmt.Sprintf("%s/%s.%d", r.ID, f.name, i+1), Type: e.Type, Time: time.Now(), Data: e.Data}, Functions: to})
	}
	return all, nil
}

// chance returns a random number in [0, 1).
func (h *Host) chance() float64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.draw.Float64()
}
