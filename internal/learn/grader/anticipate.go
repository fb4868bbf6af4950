package grader

import (
	"context"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// anticipation is the work on a question that goes on while the learner reads it.
type anticipation struct {
	label    string // of its progress
	lab      *Lab
	cancel   func()
	restored chan struct{} // closed after identity is set
	answered chan struct{}
	done     chan struct{} // closed after sample is set

	identity string
	sample   *exercise.Sample // nil if there is none, or if it was stored because it was ready before the answer
	show     atomic.Pointer[output.Progress]
	latest   atomic.Pointer[activity.Activity]
}

// Anticipate implements lesson.Tasks. It reports no errors: the attempt does the same again, and reports them.
func (g *Grader) Anticipate(ctx context.Context, ex format.Exercise) (stop func()) {
	l, err := g.Exercises(ctx)
	if err != nil || !l.IsOurs() || !NeedsLab(ex) && ex.Variant == "" {
		return func() {}
	}
	if note := l.noteFor(ex); note != "" {
		g.env.Say("%s", note)
	}
	quiet := g.env.Quiet() // messages and progress would overwrite the prompt
	measuring, cancel := context.WithCancel(ctx)
	a := &anticipation{cancel: cancel, restored: make(chan struct{}), answered: make(chan struct{}),
		done: make(chan struct{}), label: progressLabel(g.env, ex)}
	a.lab = l
	a.latest.Store(new(activity.Restoring()))
	g.anticipation = a
	go func() {
		defer close(a.done)
		// Only the end of the lesson interrupts this, because the learner's next command needs a whole lab.
		ready := establish(ctx, quiet, l, ex) == nil && NeedsLab(ex) && l.requireSetting(ex) == nil
		if ready {
			a.identity = l.identity(ex)
		}
		close(a.restored)
		if ready {
			a.measure(measuring, quiet, l, ex)
		}
	}()
	return func() {
		cancel()
		<-a.done
		g.anticipation = nil
	}
}

func (a *anticipation) measure(ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise) {
	if _, ok := l.storedMeasurement(ex); ok {
		return
	}
	opened, err := env.Connect(ctx, *l.Running)
	if err != nil {
		return
	}
	defer func() { _ = opened.Close() }()
	options := exercise.Options{Workloads: l.Workloads(), Personal: ex.Drawn != nil,
		Progress: func(doing activity.Activity) { a.tell(ex, doing) }}
	sample := exercise.Anticipate(ctx, opened, *ex.Predict.Number, a.answered, options)
	select {
	case <-a.answered:
		a.sample = sample
	default:
		if sample != nil {
			l.storeMeasurement(ex, measurement{Sample: *sample})
		}
	}
}

func (a *anticipation) tell(ex format.Exercise, doing activity.Activity) {
	a.latest.Store(&doing)
	if show := a.show.Load(); show != nil {
		show.Show(ex.ID, a.label, doing)
	}
}

// awaitAnticipation lets the work on a question continue after the answer. It returns the measurement, or nil if the
// attempt must get one itself.
func (g *Grader) awaitAnticipation(ctx context.Context, ex format.Exercise, answer string) *exercise.Sample {
	a := g.anticipation
	g.anticipation = nil
	if a == nil {
		return nil
	}
	show := g.env.Progress()
	defer show.Close()
	defer show.Drop(ex.ID)
	defer context.AfterFunc(ctx, a.cancel)()
	a.show.Store(show)
	a.tell(ex, *a.latest.Load())
	<-a.restored
	if l, err := g.Exercises(ctx); err != nil || a.identity == "" || l.Running == nil || l.identity(ex) != a.identity {
		a.cancel() // the lab was changed in another terminal
	} else {
		// The present does not show what an earlier measurement found after its steps.
		if _, earlier := l.storedMeasurement(ex); !earlier || len(ex.Predict.Number.Measure.Steps) == 0 {
			defer labenv.Chart(g.env.Console)()
		}
		close(a.answered)
	}
	<-a.done
	a.lab.keepInterrupted(ctx, ex, answer)
	return a.sample
}
