// Package trial guards a measurement of a running lab, so that nothing passes unless it was really tested. Scenarios,
// experiments, explorations, exercises, programs and designs all measure through it.
//
//	t, err := trial.Begin(ctx, lab, seen, trial.Options{})
//	defer t.End()
//	steps := t.Steps()
//	defer steps.Undo(ctx)
//	steps.Do(ctx, kill)
//	run, err := seen.Settled(ctx, from, to)
//	if spoilt := t.Check(ctx); spoilt.Cause != "" { ... } // the run proves nothing
//
// A Trial is also the lab through which its runner makes all changes. That is how it tells them from those of others.
// Package hostload decides which figures a busy machine can have distorted, and package trialtest has the contract
// that every runner must meet.
package trial

import (
	"context"
	"errors"
	"iter"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// Lab is the part of a lab that a trial uses.
type Lab interface {
	step.Lab
	Guard
}

// Guard is what a trial needs of a lab besides its steps.
type Guard interface {
	// Reserve keeps other trials off the lab until release is called. It returns an error if one is under way, or if
	// the lab's files cannot be read. Trials on the same handle can be nested.
	Reserve(ctx context.Context) (release func(), err error)
	// RenewFaults lets active faults expire one lease from now. It ignores those that have ended.
	RenewFaults(ctx context.Context, lease time.Duration, ids ...string) error
	// TrafficRevision returns a number that changes whenever a workload is started, stopped or changed.
	TrafficRevision(ctx context.Context) (int64, error)
}

// Alone is the Guard of a lab that nothing else can reach, such as a simulation.
type Alone struct{}

// Reserve always succeeds.
func (Alone) Reserve(context.Context) (func(), error) { return func() {}, nil }

// RenewFaults does nothing.
func (Alone) RenewFaults(context.Context, time.Duration, ...string) error { return nil }

// TrafficRevision always returns 0.
func (Alone) TrafficRevision(context.Context) (int64, error) { return 0, nil }

// Options configure a trial. The zero value suits a runner that starts from a lab without faults.
type Options struct {
	// AsFound accepts the faults that the lab has when a window opens, because they are a part of a learner's solution.
	AsFound bool
	// Lasting injects faults without a lease, so that they can stay after the trial.
	Lasting bool
}

// Trial is a series of windows in which a lab is measured. Its changes to the lab are safe for concurrent use, but
// none may be under way during Open or Check.
type Trial struct {
	Lab

	seen     *observe.Buffer
	options  Options
	began    time.Time
	release  func()
	endLease func()

	mu     sync.Mutex
	faults []*ownFault
	// earlier contains the IDs of the faults that the lab had before the window. Late Snapshots can still show them.
	earlier map[string]bool
	scaled  map[string]bool // the services whose number of nodes the trial has changed
	window  window

	traffic  sync.Mutex // held while the traffic is changed or read
	revision *int64     // nil if it could not be read
}

// Begin reserves a lab, and opens the first window. seen must follow the lab, and keep the Snapshots of a whole
// window. The caller must call End.
func Begin(ctx context.Context, lab Lab, seen *observe.Buffer, options Options) (*Trial, error) {
	release, err := lab.Reserve(ctx)
	if err != nil {
		return nil, err
	}

	t := &Trial{Lab: lab, seen: seen, options: options, release: release, began: seen.Now()}
	t.earlier, t.scaled = map[string]bool{}, map[string]bool{}
	if err := t.readTraffic(ctx); errors.Is(err, control.ErrOtherVersion) {
		release()
		return nil, control.ErrOtherVersion
	}
	t.open(t.readFaults(ctx))
	t.endLease = t.holdLease(ctx)
	return t, nil
}

// End stops renewing the trial's faults, and lets other trials use the lab. It does not undo any steps. It
// may be called more than once.
func (t *Trial) End() {
	t.endLease()
	t.release()
}

// Idle lets other trials use the lab while wait runs. The window stays open, so Check reports what they have changed.
func (t *Trial) Idle(ctx context.Context, wait func()) error {
	t.release()
	t.release = func() {}
	wait()

	release, err := t.Reserve(ctx)
	if err == nil {
		t.release = release
	}
	return err
}

// Steps returns a new runner whose steps belong to the trial.
func (t *Trial) Steps() *step.Runner { return &step.Runner{Lab: t, Seen: t.seen} }

// Snapshots yields the latest Snapshot of the lab and then the new ones, for a trial that is nested in this one.
func (t *Trial) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return t.seen.Snapshots(ctx)
}
