package observe

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// reportTimeout is how long after the end of a period the lab may take to report it.
const reportTimeout = 3 * time.Second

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

// SleepUntil waits until a time. It returns the cause of ctx if that ends first, or an ErrLost if the time of a
// simulation has stopped.
func (b *Buffer) SleepUntil(ctx context.Context, at time.Time) error {
	_, simulated := b.Clock.(pulled)
	for ctx.Err() == nil && b.Now().Before(at) {
		if err := b.Err(); err != nil && simulated {
			return err
		}
		b.Wait(ctx, at, nil)
	}
	return context.Cause(ctx)
}

// Settled waits until a period is over and the lab has reported it completely, and returns it. If the reports are too
// late, it returns what has arrived, or ErrSilent if that is nothing. Every verdict on a period starts here.
func (b *Buffer) Settled(ctx context.Context, from, to time.Time) (expect.Run, error) {
	err := b.Await(ctx, to.Add(-1), to.Add(reportTimeout), func(telemetry.Snapshot) bool { return true })
	run := b.Period(from, to)
	switch {
	case !errors.Is(err, ErrTimeout):
		return run, err
	case len(run.Snapshots) == 0:
		return run, ErrSilent
	}
	return run, nil
}

// Snapshots yields the latest Snapshot and then the new ones, so that several readers can share one stream.
func (b *Buffer) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		err := b.Await(ctx, b.Last().Time.Add(-1), time.Time{}, func(s telemetry.Snapshot) bool { return !yield(s, nil) })
		if errors.Is(err, ErrLost) {
			yield(telemetry.Snapshot{}, err)
		}
	}
}
