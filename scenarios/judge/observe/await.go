package observe

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Await calls done with each Snapshot that is later than from, in order, until done returns true. Otherwise it returns
// ErrTimeout at the deadline, an ErrLost, or the cause of ctx. The zero time means no deadline. done may wait, too.
func (b *Buffer) Await(ctx context.Context, from, deadline time.Time, done func(telemetry.Snapshot) bool) error {
	b.mu.Lock()
	next := b.dropped + firstAfter(b.snapshots, from)
	b.mu.Unlock()
	for {
		b.mu.Lock()
		fresh := b.snapshots[max(next-b.dropped, 0):]
		next = b.dropped + len(b.snapshots)
		lost, changed := b.lost, b.changed
		b.mu.Unlock()
		for _, s := range fresh {
			if !deadline.IsZero() && s.Time.After(deadline) {
				return ErrTimeout
			}
			if s.Time.After(from) && done(s) {
				return nil
			}
		}
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case len(fresh) > 0: // more may have arrived while done was running
		case lost != nil:
			return lost
		case !deadline.IsZero() && !b.Now().Before(deadline):
			return ErrTimeout
		default:
			b.Wait(ctx, deadline, changed)
		}
	}
}

// Simulated reports whether the lab's time only passes while the Buffer waits.
func (b *Buffer) Simulated() bool {
	_, simulated := b.Clock.(pulled)
	return simulated
}

// SleepUntil waits until a time. It returns the cause of ctx if that ends first, or an ErrLost if the time of a
// simulation has stopped.
func (b *Buffer) SleepUntil(ctx context.Context, at time.Time) error {
	for ctx.Err() == nil && b.Now().Before(at) {
		if err := b.Err(); err != nil && b.Simulated() {
			return err
		}
		b.Wait(ctx, at, nil)
	}
	return context.Cause(ctx)
}

// Repeat calls try until it returns true, with a pause in between. It returns ErrTimeout if a try that ends after the
// deadline returns false, and otherwise the errors of SleepUntil.
func (b *Buffer) Repeat(ctx context.Context, deadline time.Time, pause time.Duration, try func() bool) error {
	for !try() {
		if !b.Now().Before(deadline) {
			return ErrTimeout
		}
		if err := b.SleepUntil(ctx, b.Now().Add(pause)); err != nil {
			return err
		}
	}
	return nil
}

// Claim is an expectation or a value.
type Claim interface {
	// Settled reports whether later Snapshots can no longer change the result.
	Settled(run expect.Run) bool
}

// Settled waits until a period is over and the requests that were due in it have ended, and returns the period. With
// claims, it only waits for the requests that they read. Every verdict on a period starts here.
//
// After expect.SettleLimit, it returns the period with its open requests, or ErrSilent if no Snapshot covers its end.
func (b *Buffer) Settled(ctx context.Context, from, to time.Time, claims ...Claim) (expect.Run, error) {
	covered := false
	err := b.Await(ctx, to.Add(-1), to.Add(expect.SettleLimit), func(telemetry.Snapshot) bool {
		covered = true
		run := b.Period(from, to)
		if len(claims) == 0 {
			return run.Settled()
		}
		return !slices.ContainsFunc(claims, func(c Claim) bool { return !c.Settled(run) })
	})
	if errors.Is(err, ErrTimeout) {
		err = nil
		if !covered {
			err = ErrSilent
		}
	}
	return b.Period(from, to), err
}

// Snapshots yields the latest Snapshot and then the new ones, so that several readers can share one stream.
func (b *Buffer) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		from := b.Last().Time.Add(-1)
		err := b.Await(ctx, from, time.Time{}, func(s telemetry.Snapshot) bool { return !yield(s, nil) })
		if errors.Is(err, ErrLost) {
			yield(telemetry.Snapshot{}, err)
		}
	}
}
