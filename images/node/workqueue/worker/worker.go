// Package worker requests items from a work queue, does the work, and reports the results. The number of items that it
// processes at the same time can be changed while it runs.
//
//	w, err := worker.New(worker.Options{Queue: "http://queue:8080", Name: "worker-1", Slots: 2, Do: job.Program{Command: command}})
//	err = w.Serve(ctx, listener)
package worker

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/lib/itemlog"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// MaxSlots is the maximum number of items that a worker processes at the same time.
const MaxSlots = 100

// Options configures a Worker.
type Options struct {
	// Queue is the base URL of the manager's API, for example http://queue:8080.
	Queue string
	// Name identifies the worker.
	Name string
	// Slots is the initial number of items that it processes at the same time.
	Slots int
	// Do does the work.
	Do job.Doer
	// Silent never renews a lease. A worker should not do that: if the work takes longer than the lease, another worker
	// gets the item.
	Silent bool
	Log    *slog.Logger // nil discards the log
	Items  *itemlog.Log // receives the events that the manager cannot see; nil discards them
}

// Worker processes items.
type Worker struct {
	options  Options
	queue    *queueClient
	log      *slog.Logger
	registry *prometheus.Registry
	jobs     *prometheus.CounterVec
	seconds  prometheus.Counter

	mu      sync.Mutex
	want    int
	running map[int]bool // slots
	busy    int
	again   chan struct{} // signals that the number of slots has changed
}

// New returns a Worker. It does not work until Serve is called.
func New(o Options) (*Worker, error) {
	if u, err := url.Parse(o.Queue); err != nil || u.Host == "" {
		return nil, fmt.Errorf("queue: not a URL: %q", o.Queue)
	}
	if o.Slots < 0 || o.Slots > MaxSlots {
		return nil, fmt.Errorf("slots must be from 0 to %d", MaxSlots)
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	w := &Worker{options: o, log: o.Log, queue: &queueClient{base: o.Queue, name: o.Name, client: &http.Client{Timeout: 10 * time.Second}},
		registry: prometheus.NewRegistry(), want: o.Slots, running: map[int]bool{}, again: make(chan struct{}, 1),
		jobs:    prometheus.NewCounterVec(prometheus.CounterOpts{Name: "worker_jobs_total", Help: "Attempts, by outcome."}, []string{"outcome"}),
		seconds: prometheus.NewCounter(prometheus.CounterOpts{Name: "worker_seconds_total", Help: "Time spent on attempts."})}
	gauge := func(name, help string, value func() int) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, func() float64 { w.mu.Lock(); defer w.mu.Unlock(); return float64(value()) })
	}
	w.registry.MustRegister(w.jobs, w.seconds, gauge("worker_slots", "Maximum number of items that the worker processes at the same time.", func() int { return w.want }),
		gauge("worker_busy", "Items in progress.", func() int { return w.busy }))
	return w, nil
}

// SetSlots changes how many items the worker processes at the same time. Work in progress continues.
func (w *Worker) SetSlots(n int) error {
	if n < 0 || n > MaxSlots {
		return fmt.Errorf("slots must be from 0 to %d", MaxSlots)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.want = n
	select {
	case w.again <- struct{}{}:
	default:
	}
	return nil
}

// Slots returns how many items the worker processes at the same time.
func (w *Worker) Slots() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.want
}

// Serve processes items, and handles HTTP requests on listener, until ctx ends. Then it stops the work in progress, and
// releases the items.
func (w *Worker) Serve(ctx context.Context, listener net.Listener) error {
	return api.Serve(ctx, listener, w.Handler(), w.work)
}

// Handler returns the worker's API.
func (w *Worker) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", api.Healthy)
	mux.Handle("GET /metrics", promhttp.HandlerFor(w.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /slots", func(rw http.ResponseWriter, _ *http.Request) { w.saySlots(rw) })
	mux.HandleFunc("PUT /slots", func(rw http.ResponseWriter, r *http.Request) {
		n, err := strconv.Atoi(r.URL.Query().Get("n"))
		if err == nil {
			err = w.SetSlots(n)
		}
		if err != nil {
			api.Refuse(rw, http.StatusBadRequest, fmt.Errorf("n must be a number from 0 to %d", MaxSlots))
			return
		}
		w.saySlots(rw)
	})
	return mux
}

func (w *Worker) saySlots(rw http.ResponseWriter) {
	w.mu.Lock()
	slots, busy := w.want, w.busy
	w.mu.Unlock()
	api.Say(rw, http.StatusOK, map[string]int{"slots": slots, "busy": busy})
}

// work starts missing slots. Surplus slots end by themselves.
func (w *Worker) work(ctx context.Context) {
	var slots sync.WaitGroup
	defer slots.Wait()
	defer w.queue.client.CloseIdleConnections()
	for {
		w.mu.Lock()
		for n := range w.want {
			if !w.running[n] {
				w.running[n] = true
				slots.Go(func() { w.slot(ctx, n) })
			}
		}
		w.mu.Unlock()
		select {
		case <-w.again:
		case <-ctx.Done():
			return
		}
	}
}

// stays reports whether the slot with that number should continue, and otherwise removes it in the same step.
func (w *Worker) stays(ctx context.Context, n int) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if n < w.want && ctx.Err() == nil {
		return true
	}
	delete(w.running, n)
	return false
}

// pause is how long a slot waits after a failed request.
const pause = 200 * time.Millisecond

// slot processes one item after another.
func (w *Worker) slot(ctx context.Context, n int) {
	for w.stays(ctx, n) {
		task, ok, err := w.queue.take(ctx, w.Slots())
		if err != nil {
			w.log.Warn("cannot get work from the queue", "error", err)
			_ = stoppable.Sleep(ctx, pause)
			continue
		}
		if ok {
			w.attempt(ctx, task)
		}
	}
}

func (w *Worker) busier(by int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.busy += by
}

// attempt processes an item, renews its lease meanwhile, and reports the result.
func (w *Worker) attempt(ctx context.Context, task api.Task) {
	w.busier(1)
	defer w.busier(-1)
	began := time.Now()
	working, stop := context.WithCancelCause(ctx)
	var alive sync.WaitGroup
	if !w.options.Silent {
		alive.Go(func() { w.renew(working, stop, task) })
	}
	result, err := w.options.Do.Do(working, job.Job{Item: task.Item, Data: task.Data, Attempt: task.Attempt})
	lost := errors.Is(context.Cause(working), errGone)
	stop(nil)
	alive.Wait()
	w.seconds.Add(time.Since(began).Seconds())
	outcome := "done"
	switch {
	case lost:
		outcome = "lost" // another worker has the item, so the result is not needed
		w.options.Items.Note(task.Item, "abandoned", w.options.Name+" has lost the lease, and stops its job")
	case ctx.Err() != nil && err != nil:
		outcome, err = "given_back", w.queue.say(context.WithoutCancel(ctx), task, "release", "", time.Second)
	case err != nil:
		outcome = "failed"
		verb := "fail"
		if job.Final(err) {
			verb, outcome = "fail?final=true", "final"
		}
		w.log.Warn("failed", "item", task.Item, "attempt", task.Attempt, "error", err)
		err = w.queue.say(context.WithoutCancel(ctx), task, verb, err.Error(), patience(ctx, task))
	default:
		err = w.queue.say(context.WithoutCancel(ctx), task, "done", result, patience(ctx, task))
		if errors.Is(err, errGone) {
			outcome = "late"
		}
	}
	w.jobs.WithLabelValues(outcome).Inc()
	if err != nil {
		w.log.Warn(outcome, "item", task.Item, "attempt", task.Attempt, "error", err)
	}
}

// patience returns how long a worker tries to report a result. The manager may be down, and restarts the lease when it
// comes back.
func patience(ctx context.Context, task api.Task) time.Duration {
	if ctx.Err() != nil {
		return time.Second
	}
	return max(30*time.Second, time.Duration(2*task.Lease*float64(time.Second)))
}

// renew renews the lease three times per lease period. If the lease has expired, it stops the work.
func (w *Worker) renew(ctx context.Context, stop context.CancelCauseFunc, task api.Task) {
	tick := time.NewTicker(max(time.Duration(task.Lease*float64(time.Second))/3, time.Millisecond))
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		if err := w.queue.once(ctx, task, "renew?worker="+url.QueryEscape(w.options.Name), ""); errors.Is(err, errGone) {
			stop(errGone)
			return
		}
	}
}
