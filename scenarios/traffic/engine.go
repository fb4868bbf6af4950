package traffic

import (
	"context"
	"math"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// engine does the work of a Run. A dispatcher decides when requests become due, workers send them, recorders count the
// results, and a collector gathers the counts window by window.
type engine struct {
	options    Options
	open       bool // the loop
	timeout    time.Duration
	duration   time.Duration // MaxInt64 if there is no limit
	targets    []*target
	workers    []*worker     // those that start with the run
	parts      int           // number of workers so far
	employ     func(*worker) // starts a worker that is added later
	recorders  []*recorder
	shared     int       // how many of the recorders the workers share
	dispatched *recorder // the dispatcher's own recorder, the last of recorders; nil in a closed loop
	collector  *collector
	stall      stall
	failed     failedResponses
	pacer      *pacer

	clock     clock // set before the state becomes Running
	plan      atomic.Pointer[plan]
	rate      atomic.Pointer[float64] // the fixed rate of spec, or nil
	inFlight  atomic.Int64
	scheduled atomic.Uint64
	dropped   atomic.Uint64
	queued    atomic.Uint64 // had to wait, because their target had all the connections that it may have
	// arrivalsEnded is when the last request could become due. It is 0 before that.
	arrivalsEnded atomic.Int64
	nextDue       time.Duration // when the request after the last one would have been due, if their number is limited
	over          atomic.Bool   // no more requests become due
	discard       atomic.Bool   // waiting requests are no longer sent
	paused        atomic.Bool   // changed with mu held
	interrupted   atomic.Bool   // it was paused or silenced after its first request
	changed       atomic.Bool   // there are orders for the dispatcher

	mu       sync.Mutex
	spec     workload.Spec
	labels   *labels
	is       State
	resumed  chan struct{} // closed when not paused
	arrival  *workload.Arrival
	silenced bool // the arrival process was replaced by a rate of zero
	began    time.Time
}

func newEngine(options Options) (*engine, error) {
	spec := options.Workload
	targets, err := newTargets(options)
	if err != nil {
		return nil, err
	}
	known := new(labels)
	p, err := newPlan(spec, targets, known)
	if err != nil {
		return nil, err
	}
	e := &engine{
		options: options, spec: spec, is: Preparing, targets: targets, labels: known,
		open: spec.Loop == workload.LoopOpen, timeout: spec.Timeout.Std(), duration: math.MaxInt64,
		resumed: make(chan struct{}),
	}
	close(e.resumed)
	if spec.Duration > 0 {
		e.duration = spec.Duration.Std()
	}
	e.plan.Store(p)
	e.rate.Store(fixedRate(spec))
	form := shapeOf(spec)
	e.shared = min(len(targets)*spec.ConnectionLimit()*spec.Streams, 2*runtime.GOMAXPROCS(0))
	for range e.shared {
		e.recorders = append(e.recorders, newRecorder(form))
	}
	for _, t := range targets {
		for _, l := range t.links {
			e.work(t, l)
		}
	}
	form.lateness = e.open
	e.collector = newCollector(e, form)
	if e.open {
		e.dispatched = newRecorder(form)
		e.recorders = append(e.recorders, e.dispatched)
	}
	return e, nil
}

// stopGrace is how long responses may still arrive after a run was stopped.
const stopGrace = 500 * time.Millisecond

// run carries out the whole run. It returns an error if the preparations fail.
func (e *engine) run(ctx context.Context) error {
	// After the run is stopped, requests may continue for the grace period.
	hard, abandon := context.WithCancel(context.WithoutCancel(ctx))
	defer abandon()
	defer e.closeLinks()
	pace, err := newPacer() // before the connections, which may use up the files that this process can open
	if err != nil {
		e.enter(Failed)
		return err
	}
	defer pace.close()
	if err := e.prepare(ctx); err != nil {
		if ctx.Err() != nil { // stopped before it started
			e.enter(Ended)
			return nil
		}
		e.enter(Failed)
		return err
	}
	e.begin(pace)

	collected := make(chan struct{})
	gathering, enough := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		defer close(collected)
		e.collector.run(gathering)
	}()
	var workers sync.WaitGroup
	e.employ = func(w *worker) { workers.Go(func() { w.run(hard) }) }
	for _, w := range e.workers {
		e.employ(w)
	}

	e.arrive(ctx)
	finished := make(chan struct{})
	go func() {
		workers.Wait()
		close(finished)
	}()
	e.enter(Ending)
	e.drain(ctx, finished, abandon)
	enough()
	<-collected
	e.enter(Ended)
	return nil
}

func (e *engine) begin(pace *pacer) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.pacer = pace
	e.began = time.Now()
	e.clock = clock{start: e.began}
	e.is = Running
	if e.paused.Load() {
		e.is = Paused
	}
}

// arrive generates requests until the run ends or is stopped.
func (e *engine) arrive(ctx context.Context) {
	defer func() {
		e.over.Store(true)
		ended := e.clock.now()
		if e.nextDue > 0 {
			ended = e.nextDue
		}
		e.arrivalsEnded.Store(int64(min(ended, e.duration)))
	}()
	stop := context.AfterFunc(ctx, e.pacer.wake)
	defer stop()
	if !e.open {
		for ctx.Err() == nil && !e.over.Load() {
			left := e.duration - e.clock.now()
			if left <= 0 {
				return
			}
			e.pacer.wait(left)
		}
		return
	}
	defer func() {
		for _, t := range e.targets {
			t.queue.close()
			if t.growth != nil {
				close(t.growth.wake)
			}
		}
	}()
	newDispatcher(e).run(ctx)
}

// enough reports whether the last request of a workload with a limited number of them is due.
func (e *engine) enough() bool {
	most := uint64(e.options.Workload.Requests)
	return most > 0 && e.scheduled.Load() >= most
}

// claim counts the next request of a closed loop. It returns false, and ends the run, if there are no more.
func (e *engine) claim() bool {
	e.inFlight.Add(1)
	most := uint64(e.options.Workload.Requests)
	if n := e.scheduled.Add(1); most == 0 || n <= most {
		return true
	}
	e.scheduled.Add(^uint64(0))
	e.inFlight.Add(-1)
	e.over.Store(true)
	e.pacer.wake()
	return false
}

// drain waits for the workers: for the maximum duration of a request, or for the grace period if the run was stopped.
func (e *engine) drain(ctx context.Context, finished <-chan struct{}, abandon func()) {
	e.resume() // a paused worker must notice the end
	// This covers waiting for a connection, opening it and sending, with the tolerance of the deadlines.
	natural := time.NewTimer(4*e.timeout + time.Second)
	defer natural.Stop()
	select {
	case <-finished:
		return
	case <-natural.C:
	case <-ctx.Done():
		e.discard.Store(true)
		grace := time.NewTimer(min(stopGrace, e.timeout))
		defer grace.Stop()
		select {
		case <-finished:
			return
		case <-grace.C:
		}
	}
	e.discard.Store(true)
	abandon()
	e.closeLinks()
	<-finished
}

func (e *engine) closeLinks() {
	for _, t := range e.targets {
		for _, l := range t.links {
			l.close()
		}
	}
}

func (e *engine) enter(s State) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.is = s
}

func (e *engine) state() State {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.is
}

func (e *engine) workload() workload.Spec {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.spec
}

func (e *engine) traffic() telemetry.Traffic { return e.collector.last() }
