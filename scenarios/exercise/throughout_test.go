package exercise

import (
	"context"
	"iter"
	"testing"
	"testing/fstest"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// countingLab is a sandbox whose workload has totals from before the attempt.
type countingLab struct {
	sandbox
	succeeded, failed uint64
	interrupted       bool
}

func (l *countingLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range l.sandbox.Snapshots(ctx) {
			s.Traffic[0].TotalSucceeded, s.Traffic[0].TotalFailed = l.succeeded, l.failed
			s.Traffic[0].Interrupted = l.interrupted
			if !yield(s, err) {
				return
			}
		}
	}
}

// migration is a task whose reset adds keys to a sandbox that grows.
func migration(workload, node string) format.Exercise {
	reset := []format.Step{{Run: &format.Command{Node: node, Run: []string{"import"}}}}
	return format.Exercise{ID: "move", Edit: &format.Edit{All: true, Checks: []format.Check{
		{Text: "unnoticed", Throughout: &format.Throughout{Workload: workload, Failed: 2, Reset: reset}},
		{Text: "healthy now", Expect: "errors < 5%"},
	}}}
}

func TestThroughoutCountsTheErrorsBeforeTheCheck(t *testing.T) {
	for _, c := range []struct {
		workload          string
		succeeded, failed uint64
		want              expect.Verdict
		why               string
	}{
		{"shop", 900, 2, expect.Holds, "^$"},
		{"shop", 900, 3, expect.Fails, "^3 of the 903 requests of shop failed, so the task starts again$"},
		{"shop", 0, 0, expect.Fails, "no successful request"},
		{"stopped", 900, 0, expect.Unknown, "no report of stopped"},
	} {
		synctest.Test(t, func(t *testing.T) {
			lab := &countingLab{grows: true, succeeded: c.succeeded, failed: c.failed}
			ex := migration(c.workload, "redis-1")
			evidence, err := Collect(t.Context(), lab, ex, "", Options{Folder: fstest.MapFS{}})
			require.NoError(t, err)
			result := Grade(ex, evidence)
			require.Equal(t, c.want, result.Verdict)
			require.Regexp(t, c.why, result.Checks[0].Why)
			if c.want == expect.Fails {
				require.Positive(t, lab.keys, "the work is undone")
				require.Equal(t, []string{"heal", "rate 0", "restore"}, lab.said)
			} else {
				require.Zero(t, lab.keys, "the work stays")
				require.Equal(t, []string{"heal"}, lab.said, "the count goes on")
			}
		})
	}
}

func TestUsersWhoWerePausedProveNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab, ex := &countingLab{succeeded: 900, interrupted: true}, migration("shop", "redis-1")
		evidence, err := Collect(t.Context(), lab, ex, "", Options{Folder: fstest.MapFS{}})
		require.NoError(t, err)
		result := Grade(ex, evidence)
		require.Equal(t, expect.Fails, result.Verdict)
		require.Contains(t, result.Checks[0].Why, "shop was paused")
	})
}

func TestTheErrorsStayCountedIfTheWorkCannotBeUndone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := &countingLab{failed: 9}
		_, err := Collect(t.Context(), lab, migration("shop", "gone"), "", Options{Folder: fstest.MapFS{}})
		require.ErrorContains(t, err, "start the task again")
		require.NotContains(t, lab.said, "restore")
	})
}
