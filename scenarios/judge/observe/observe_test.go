package observe

import (
	"context"
	"errors"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

var errEngine = errors.New("the engine is gone")

// ticking is a lab with one Snapshot per second.
type ticking struct {
	refusals int // streams that fail at their start
	count    int // Snapshots in a stream
	stalls   bool
}

func (l *ticking) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		l.refusals--
		for i := 0; l.refusals < 0 && i < l.count; i++ {
			if stoppable.Sleep(ctx, time.Second) != nil || !yield(telemetry.Snapshot{Time: time.Now()}, nil) {
				return
			}
		}
		if l.stalls {
			<-ctx.Done()
		}
		yield(telemetry.Snapshot{}, errEngine)
	}
}

// watching calls test in virtual time, with a Buffer and the time at which it was opened.
func watching(t *testing.T, lab *ticking, options Options, test func(t *testing.T, b *Buffer, start time.Time)) {
	synctest.Test(t, func(t *testing.T) {
		b := Watch(t.Context(), lab, options)
		defer b.Close()
		test(t, b, time.Now())
	})
}

func TestWaitingEndsWithItsReason(t *testing.T) {
	for name, c := range map[string]struct {
		lab  ticking
		want error
	}{
		"met":           {ticking{count: 99}, nil},
		"a late engine": {ticking{count: 99, refusals: 2}, nil},
		"no engine":     {ticking{count: 99, refusals: 99}, errEngine},
		"lost":          {ticking{count: 2}, ErrLost},
		"stalled":       {ticking{count: 2, stalls: true}, ErrTimeout},
	} {
		watching(t, &c.lab, Options{}, func(t *testing.T, b *Buffer, start time.Time) {
			fifth := func(s telemetry.Snapshot) bool { return s.Time.Sub(start) >= 5*time.Second }
			require.ErrorIs(t, b.Await(t.Context(), start, start.Add(time.Minute), fifth), c.want, name)
		})
	}
}

func TestASlowReaderSeesEachSnapshotUntilTheDeadline(t *testing.T) {
	watching(t, &ticking{count: 99}, Options{}, func(t *testing.T, b *Buffer, start time.Time) {
		var seconds []float64
		err := b.Await(t.Context(), start.Add(time.Second), start.Add(4*time.Second), func(s telemetry.Snapshot) bool {
			seconds = append(seconds, s.Time.Sub(start).Seconds())
			time.Sleep(10 * time.Second)
			return false
		})
		require.ErrorIs(t, err, ErrTimeout)
		require.Equal(t, []float64{2, 3, 4}, seconds)
	})
}

// settlesAfter is a claim whose requests end some time after its period.
type settlesAfter time.Duration

func (d settlesAfter) Settled(run expect.Run) bool {
	return run.Snapshots[len(run.Snapshots)-1].Time.Sub(run.End) >= time.Duration(d)
}

func TestAPeriodWaitsForItsRequestsButNotForEver(t *testing.T) {
	for late, waited := range map[time.Duration]time.Duration{0: 0, 3e9: 3e9, time.Hour: expect.SettleLimit} {
		watching(t, &ticking{count: 99}, Options{}, func(t *testing.T, b *Buffer, start time.Time) {
			end := start.Add(5 * time.Second)
			run, err := b.Settled(t.Context(), start, end, settlesAfter(late))
			require.NoError(t, err)
			require.Equal(t, end, run.End)
			require.Equal(t, waited, time.Since(end))
		})
	}
	watching(t, &ticking{count: 2, stalls: true}, Options{}, func(t *testing.T, b *Buffer, start time.Time) {
		_, err := b.Settled(t.Context(), start, start.Add(5*time.Second))
		require.ErrorIs(t, err, ErrSilent, "the beginning of a period does not stand for it")
	})
}

func TestOldSnapshotsAreDroppedWhileAReaderFollows(t *testing.T) {
	watching(t, &ticking{count: 20}, Options{Keep: 3 * time.Second}, func(t *testing.T, b *Buffer, _ time.Time) {
		read := 0
		for _, err := range b.Snapshots(t.Context()) {
			if err == nil {
				read++
			}
		}
		require.Equal(t, 20, read)
		require.Len(t, b.Since(time.Time{}), 3)
	})
}
