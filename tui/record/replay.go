package record

import (
	"context"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Wait waits for a duration, or returns an error if the context ends first.
type Wait func(ctx context.Context, d time.Duration) error

// Sleep is a Wait that uses the real clock.
func Sleep(ctx context.Context, d time.Duration) error { return stoppable.Sleep(ctx, d) }

// Replay returns recorded Snapshots with their original timing, multiplied by Speed.
type Replay struct {
	// Recorded has the Snapshots of a short recording. A long one has a Tape instead.
	Recorded []telemetry.Snapshot
	Tape     *Tape

	From  int           // the index of the first Snapshot to return
	For   time.Duration // of recorded time after the first one; 0 means to the end
	Speed float64       // 0 returns them without pauses
	Wait  Wait
}

// Snapshots returns the Snapshots, oldest first.
func (r Replay) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		var first, before time.Time
		for s := range r.all(ctx) {
			if first.IsZero() {
				first, before = s.Time, s.Time
			}
			if r.For > 0 && s.Time.Sub(first) > r.For {
				return
			}

			if gap := s.Time.Sub(before); gap > 0 && r.Speed > 0 {
				if err := r.Wait(ctx, time.Duration(float64(gap)/r.Speed)); err != nil {
					return
				}
			}
			before = s.Time
			if ctx.Err() != nil || !yield(s, nil) {
				return
			}
		}
	}
}

func (r Replay) all(ctx context.Context) iter.Seq[telemetry.Snapshot] {
	if r.Tape != nil {
		return r.Tape.From(ctx, r.From)
	}
	return slices.Values(r.Recorded[min(r.From, len(r.Recorded)):])
}
