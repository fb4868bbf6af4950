// Package observe keeps the Snapshots of a lab, and waits for what they show. It also decides when a lab is at rest.
//
//	seen := observe.Watch(ctx, lab, observe.Options{})
//	defer seen.Close()
//	run, err := seen.Settled(ctx, from, to) // the period, once the lab has reported it completely
//	result := expectation.Judge(run)
//
// All waiting goes through the Clock of a Buffer, so the same code works on a running lab and in a simulation.
package observe

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Reasons why waiting ends.
var (
	ErrTimeout = errors.New("the condition was not met in time")
	ErrLost    = errors.New("the lab can no longer be observed")
	ErrSilent  = errors.New("no Snapshot arrived from the lab")
)

// Buffer contains the Snapshots of a lab, oldest first. It is safe for concurrent use if its Clock is. The slices that
// it returns are shared, and must not be changed.
type Buffer struct {
	Clock
	keep time.Duration
	stop func()

	mu        sync.Mutex
	snapshots []telemetry.Snapshot
	dropped   int           // number of Snapshots before the first one that is kept
	lost      error         // why no more Snapshots arrive
	changed   chan struct{} // closed and replaced after each change
}

// New returns an empty Buffer, which the caller fills with Add.
func New(clock Clock) *Buffer {
	return &Buffer{Clock: clock, stop: func() {}, changed: make(chan struct{})}
}

// Recorded returns a Buffer with the Snapshots of a run that is over. Waiting for more ends at once, as after a
// timeout.
func Recorded(snapshots []telemetry.Snapshot) *Buffer {
	b := New(endedClock{})
	b.snapshots = snapshots
	return b
}

// Close ends the stream that Watch has opened, and waits until the lab is no longer used. The Snapshots remain.
func (b *Buffer) Close() { b.stop() }

// Add appends a Snapshot.
func (b *Buffer) Add(s telemetry.Snapshot) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.snapshots = append(b.snapshots, s)
	if b.keep > 0 {
		old := firstAfter(b.snapshots, s.Time.Add(-b.keep))
		b.snapshots = b.snapshots[old:]
		b.dropped += old
	}
	b.wake()
}

// lose notes that no more Snapshots arrive. cause may be nil.
func (b *Buffer) lose(cause error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.lost = lostError{cause}
	b.wake()
}

func (b *Buffer) wake() {
	close(b.changed)
	b.changed = make(chan struct{})
}

// lostError is an ErrLost with the text of its cause, if it has one.
type lostError struct{ cause error }

func (e lostError) Is(target error) bool { return target == ErrLost }
func (e lostError) Unwrap() error        { return e.cause }

func (e lostError) Error() string {
	if e.cause == nil {
		return ErrLost.Error()
	}
	return e.cause.Error()
}

// Err returns an ErrLost if no more Snapshots arrive, and nil otherwise.
func (b *Buffer) Err() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.lost
}

// Since returns the Snapshots that are later than from. The zero time selects all.
func (b *Buffer) Since(from time.Time) []telemetry.Snapshot {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clip(b.snapshots[firstAfter(b.snapshots, from):])
}

// Between returns the Snapshots that are later than from, but not later than to.
func (b *Buffer) Between(from, to time.Time) []telemetry.Snapshot {
	since := b.Since(from)
	return slices.Clip(since[:firstAfter(since, to)])
}

// Last returns the latest Snapshot, or the zero value if none has arrived.
func (b *Buffer) Last() telemetry.Snapshot {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.snapshots) == 0 {
		return telemetry.Snapshot{}
	}
	return b.snapshots[len(b.snapshots)-1]
}

// Period returns what is known about a period now. It includes later Snapshots, which may report requests that were
// due in the period. For a verdict, use Settled.
func (b *Buffer) Period(from, to time.Time) expect.Run {
	return expect.Run{Start: from, End: to, Snapshots: b.Since(from)}
}

// firstAfter returns the index of the first Snapshot that is later than t.
func firstAfter(snapshots []telemetry.Snapshot, t time.Time) int {
	return len(period.Until(snapshots, t))
}
