package telemetry_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestOnlyWorkloadsThatTheClientHoldsBackAreNamed(t *testing.T) {
	var snapshots []telemetry.Snapshot
	for range 10 {
		snapshots = append(snapshots, telemetry.Snapshot{Traffic: []telemetry.Traffic{
			{Workload: "pool", Asked: 100, Queued: 50}, {Workload: "flood", Asked: 100, Dropped: 20},
			{Workload: "failing", Asked: 100, Errors: map[string]float64{"timeout": 100}},
			{Workload: "once", Asked: 100}, {Workload: "silent"},
		}})
	}
	snapshots[3].Traffic[3].Queued = 2

	limited := telemetry.AtClientLimit(snapshots)
	require.Equal(t, []string{"flood", "pool"}, limited)
	require.Contains(t, telemetry.ClientLimitWarning(limited), "latency of flood, pool arose in ddsctl's client")
	require.Empty(t, telemetry.ClientLimitWarning(nil))
}

func TestTheLimitIsShownAsLongAsTheFiguresIncludeIt(t *testing.T) {
	var steadier telemetry.Steadier
	report := telemetry.Traffic{Asked: 10, Achieved: 10, Succeeded: 10, Completed: 5, Queued: 10}
	steadier.Add(report, time.Second/2, nil)
	report.Queued = 0
	report.Steady = steadier.Add(report, time.Second/2, nil)
	require.False(t, report.AtClientLimit())
	require.True(t, report.Steadied().AtClientLimit())
}
