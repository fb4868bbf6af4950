package lifecycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// run executes a plan: each step starts as soon as the steps that it waits for have finished.
type run struct {
	l      *Lifecycle
	plan   plan.Plan
	report *reporter
	noWait bool // skip WaitReady steps that no other step depends on
	goOn   bool // a failure only stops the steps that depend on it
	// others are running containers without a step. Their exits count too.
	others []plan.Step
	// mayCrash reports whether the exits of a service are ignored. nil means none.
	mayCrash func(service string) bool
	// fillVolume is UpOptions.FillVolume.
	fillVolume func(context.Context, engine.Volume) error
	exits      *exitWatch
	owner      owner.User        // of the objects that it creates
	labels     map[string]string // for the same objects
	secrets    *redact.Filter    // for what errors quote; may be nil

	workers chan struct{}
	over    []chan struct{} // by step
	awaited []bool          // by step: a change waits for it, directly or indirectly

	mu       sync.Mutex
	failed   []bool               // by step: failed or skipped
	ids      map[string]string    // of containers created by this plan, by name
	started  map[string]time.Time // when existing containers were started, by ID
	errs     []error
	warnings []string
	lost     []plan.Step // containers that can never be started again
}

// defaultWorkers returns the number of concurrent changes that cause work in the engine.
func defaultWorkers() int { return max(4, 2*runtime.NumCPU()) }

func newRun(l *Lifecycle, p plan.Plan, report *reporter) *run {
	r := &run{l: l, plan: p, report: report, workers: make(chan struct{}, cmp.Or(l.options.Workers, defaultWorkers())),
		over: make([]chan struct{}, len(p.Steps)), failed: make([]bool, len(p.Steps)), awaited: make([]bool, len(p.Steps)),
		ids: map[string]string{}, started: map[string]time.Time{}}
	for i, step := range slices.Backward(p.Steps) {
		r.over[i] = make(chan struct{})
		if step.Kind == plan.WaitReady && !r.awaited[i] {
			continue // noWait skips it, so it is no reason to wait for others
		}
		for _, j := range step.After {
			r.awaited[j] = true
		}
	}
	report.begin(p)
	return r
}

// all returns when every step has finished. After a failure (unless goOn is set), it completes running changes, cancels
// waits, and starts nothing new. If ctx is done, it cancels everything.
func (r *run) all(ctx context.Context) error {
	going, stop := context.WithCancel(ctx)
	defer stop()
	r.exits = &exitWatch{run: r, stopRun: stop, end: make(chan struct{}), tolerated: map[string]error{}}
	for _, step := range r.others {
		r.exits.add(ctx, step)
	}
	var all sync.WaitGroup
	for i := range r.plan.Steps {
		all.Go(func() {
			defer close(r.over[i])
			r.one(ctx, going, stop, r.plan.Steps[i])
		})
	}
	all.Wait()
	tolerated := r.exits.close()
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted; run the same command again to continue: %w", context.Cause(ctx))
	}
	err := errors.Join(r.errs...)
	if _, late := errors.AsType[*ready.TimeoutError](err); late {
		return errors.Join(slices.Concat(r.errs, tolerated)...)
	}
	return err
}

func (r *run) one(ctx, going context.Context, stop func(), step plan.Step) {
	for _, j := range step.After {
		<-r.over[j]
	}
	if !r.mayBegin(going, step) {
		r.note(step.Index, nil)
		r.report.skip(step, 0, r.begun(step))
		return
	}
	waits := step.Kind == plan.WaitReady
	if waits && r.noWait && !r.awaited[step.Index] {
		r.report.skip(step, 0, r.begun(step))
		return
	}
	doing := going
	if !waits {
		doing = ctx
		select {
		case r.workers <- struct{}{}:
			defer func() { <-r.workers }()
		case <-going.Done():
			r.note(step.Index, nil)
			r.report.skip(step, 0, r.begun(step))
			return
		}
	}
	begin := r.l.options.Clock.Now()
	r.report.step(step, StepStarted, 0, nil)
	watched := waits && !step.OneShot
	if watched && step.Restarts { // the step itself ignores the exits of such a container
		r.exits.add(ctx, step)
	}
	err := r.do(doing, step)
	elapsed := r.l.options.Clock.Now().Sub(begin)
	switch {
	case err == nil:
		r.report.step(step, StepDone, elapsed, nil)
		if watched && !step.Restarts {
			r.exits.add(ctx, step)
		}
		return
	case going.Err() != nil && errors.Is(err, context.Canceled):
		r.note(step.Index, nil) // canceled because of another failure
		r.report.skip(step, elapsed, r.begun(step))
		return
	}
	r.note(step.Index, err)
	r.report.step(step, StepFailed, elapsed, err)
	if !r.goOn && !step.Optional {
		stop()
	}
}

// mayBegin reports whether the steps that this step waited for succeeded. The failure of an optional service does not
// affect other services.
func (r *run) mayBegin(going context.Context, step plan.Step) bool {
	if going.Err() != nil {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, j := range step.After {
		if other := r.plan.Steps[j]; r.failed[j] && !(other.Optional && other.Service != step.Service) {
			return false
		}
	}
	return true
}

// begun reports whether a step waits for a container that was started.
func (r *run) begun(step plan.Step) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return step.Kind == plan.WaitReady && !slices.ContainsFunc(step.After, func(j int) bool { return r.failed[j] })
}

// note records that a step failed. A nil error means that it was skipped.
func (r *run) note(index int, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failed[index] = true
	switch {
	case err == nil:
	case r.plan.Steps[index].Optional:
		r.warnings = append(r.warnings, err.Error())
	default:
		r.errs = append(r.errs, err)
	}
}

// fail records an error that is not the result of a step.
func (r *run) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.errs = append(r.errs, err)
}

func (r *run) warn(text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.warnings = append(r.warnings, text)
}

func (r *run) lose(start plan.Step) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lost = append(r.lost, start)
}

func (r *run) setID(object, id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ids[object] = id
}

func (r *run) setStarted(id string, at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.started[id] = at
}

func (r *run) startedAt(id string) time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.started[id]
}

// id returns the ID of a step's container, which is in the plan or was returned by an earlier step.
func (r *run) id(object, known string) (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if known != "" {
		return known, nil
	}
	if id := r.ids[object]; id != "" {
		return id, nil
	}
	return "", fmt.Errorf("container %s does not exist", object)
}
