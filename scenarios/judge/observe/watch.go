package observe

import (
	"context"
	"iter"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Source is a lab. If it also has the method Now() time.Time, it is a simulation: its time only passes while its
// Snapshots are read.
type Source interface {
	Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]
}

// SourceFunc is a function that is a Source.
type SourceFunc func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]

// Snapshots calls f.
func (f SourceFunc) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return f(ctx)
}

// Options configure Watch. The zero value keeps all Snapshots as they are.
type Options struct {
	// Receive is called with each Snapshot, one at a time, and returns what the Buffer keeps of it. It may be nil.
	Receive func(telemetry.Snapshot) telemetry.Snapshot
	// Keep is the age at which Snapshots are dropped. 0 means never.
	Keep time.Duration
}

// A stream that fails before its first Snapshot is opened again.
const (
	openAttempts = 4
	openPause    = 300 * time.Millisecond
)

// Watch collects the Snapshots of a lab until ctx ends or the Buffer is closed. The caller must close it.
func Watch(ctx context.Context, lab Source, options Options) *Buffer {
	ctx, cancel := context.WithCancel(ctx)
	b := New(RealTime{})
	b.keep = options.Keep
	add := b.Add
	if options.Receive != nil {
		add = func(s telemetry.Snapshot) { b.Add(options.Receive(s)) }
	}
	if simulation, ok := lab.(interface{ Now() time.Time }); ok {
		next, stop := iter.Pull2(lab.Snapshots(ctx))
		b.Clock = pulled{now: simulation.Now, next: next, add: add, lose: b.lose}
		b.stop = func() { cancel(); stop() }
		return b
	}
	var reading sync.WaitGroup
	reading.Go(func() { b.lose(read(ctx, lab, add)) })
	b.stop = func() { cancel(); reading.Wait() }
	return b
}

// read passes Snapshots to add until the stream ends. It returns the error with which the stream has ended, if any.
func read(ctx context.Context, lab Source, add func(telemetry.Snapshot)) (last error) {
	for attempt := 1; ; attempt++ {
		opened := false
		for s, err := range lab.Snapshots(ctx) {
			last = err
			if err == nil {
				opened = true
				add(s)
			}
		}
		if opened || last == nil || attempt == openAttempts || stoppable.Sleep(ctx, openPause) != nil {
			return last
		}
	}
}

// Clock is the time of a lab.
type Clock interface {
	Now() time.Time
	// Wait lets time pass until the deadline, until wake is closed, or until ctx ends. It may return earlier. The zero
	// time means no deadline.
	Wait(ctx context.Context, deadline time.Time, wake <-chan struct{})
}

// RealTime is the Clock of a running lab.
type RealTime struct{}

// Now implements Clock.
func (RealTime) Now() time.Time { return time.Now() }

// Wait implements Clock.
func (RealTime) Wait(ctx context.Context, deadline time.Time, wake <-chan struct{}) {
	var due <-chan time.Time
	if !deadline.IsZero() {
		due = time.After(time.Until(deadline))
	}
	select {
	case <-wake:
	case <-due:
	case <-ctx.Done():
	}
}

// endedClock is the Clock of a recording. It is later than every deadline.
type endedClock struct{}

func (endedClock) Now() time.Time { return time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC) }

func (endedClock) Wait(context.Context, time.Time, <-chan struct{}) {}

// pulled is the Clock of a simulated Source. Waiting reads one Snapshot.
type pulled struct {
	now  func() time.Time
	next func() (telemetry.Snapshot, error, bool)
	add  func(telemetry.Snapshot)
	lose func(error)
}

func (p pulled) Now() time.Time { return p.now() }

func (p pulled) Wait(context.Context, time.Time, <-chan struct{}) {
	if s, err, ok := p.next(); ok && err == nil {
		p.add(s)
	} else {
		p.lose(err)
	}
}
