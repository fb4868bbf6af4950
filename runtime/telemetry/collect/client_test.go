package collect_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// reportsSeen returns the numbers of the reports in ten Snapshots. Report n arrives at n*500ms + lateBy(n). It also
// checks that no request is lost between two Snapshots.
func reportsSeen(t *testing.T, interval time.Duration, lateBy func(n uint64) time.Duration) (seen []uint64) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		l, o := newLab(t), options()
		numbered := control.Stream(func(ctx context.Context, _ struct{}, emit func(any) error) error {
			var book due.Book
			for n := uint64(0); ; n++ {
				select {
				case <-ctx.Done():
					return ctx.Err()
				case <-time.After(time.Until(l.since.Add(time.Duration(n)*500*time.Millisecond + lateBy(n)))):
				}
				book.End(time.Duration(n)*500*time.Millisecond, due.Outcome{})
				report := book.Report(l.since, time.Duration(n)*500*time.Millisecond+time.Millisecond)
				if err := emit([]telemetry.Traffic{{Workload: "redis", TotalSent: n, Due: report}}); err != nil {
					return err
				}
			}
		})
		l.reports, o.Interval = &numbered, interval
		for s, err := range collect.Watch(t.Context(), l, o) {
			require.NoError(t, err)
			require.Len(t, s.Traffic, 1)
			if last := len(seen) - 1; last >= 0 && seen[last] != s.Traffic[0].TotalSent {
				require.Len(t, s.Traffic[0].Due.Ended, int(s.Traffic[0].TotalSent-seen[last]))
			}
			if seen = append(seen, s.Traffic[0].TotalSent); len(seen) == 10 {
				break
			}
		}
		l.sessions.Wait()
	})
	return seen
}

func TestReportsThatArriveAroundTheSnapshotsAreAllSeen(t *testing.T) {
	seen := reportsSeen(t, collect.DefaultInterval, func(n uint64) time.Duration {
		return []time.Duration{-100 * time.Millisecond, 100 * time.Millisecond}[n%2]
	})
	require.Equal(t, []uint64{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}, slices.Compact(seen))
}

func TestRareSnapshotsHaveRecentReports(t *testing.T) {
	seen := reportsSeen(t, 2*time.Second, func(uint64) time.Duration { return 100 * time.Millisecond })
	require.Equal(t, []uint64{3, 7, 11, 15, 19, 23, 27, 31, 35, 39}, seen)
}
