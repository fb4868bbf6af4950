package history_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

var start = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

func TestSeriesStayInStepWhenNodesComeAndGo(t *testing.T) {
	lab, h := synth.New(synth.ShardedRedis(), 1, start), history.New()
	for range 5 {
		h.Add(lab.Next())
	}
	lab.Vanish("redis-2")
	for range 3 {
		h.Add(lab.Next())
	}
	cpu := h.Nodes["redis-2"].CPU.Last(8)
	require.Len(t, cpu, 8)
	require.False(t, math.IsNaN(cpu[4]))
	require.True(t, math.IsNaN(cpu[5]), "a removed node has unknown values, not zeros")
}

func TestAFaultIsABandFromItsStartToItsEnd(t *testing.T) {
	lab, h := synth.New(synth.ShardedRedis(), 1, start), history.New()
	for range 4 {
		h.Add(lab.Next())
	}
	id := lab.Kill("redis-2")
	for range 3 {
		h.Add(lab.Next())
	}
	require.Equal(t, 7, h.Bands(100)[0].To)
	require.True(t, h.Bands(100)[0].Active)
	lab.Heal(id)
	for range 5 {
		h.Add(lab.Next())
	}
	bands := h.Bands(100)
	require.Len(t, bands, 1)
	require.Equal(t, 3, bands[0].From, "the Snapshot at the start of the fault")
	require.Equal(t, 7, bands[0].To)
	require.False(t, bands[0].Active)
	require.Empty(t, h.Bands(5), "it ended before the last five")
}

func TestMemoryIsBounded(t *testing.T) {
	lab, h := synth.New(synth.ShardedRedis(), 1, start), history.New()
	for range 5 * history.Keep {
		h.Add(lab.Next())
	}
	require.LessOrEqual(t, len(h.Times), 2*history.Keep)
	require.LessOrEqual(t, len(h.Workloads["kv"].Histograms), 2*history.Keep)
	require.Len(t, h.Nodes["client"].CPU.Last(history.Keep), history.Keep)
}

func TestTheLatencyIsThatOfEachInterval(t *testing.T) {
	h := history.New()
	repaired := telemetry.Traffic{Workload: "kv", Latency: telemetry.Latency{P99: 0.03}}
	repaired.Steady = &telemetry.Steady{Latency: telemetry.Latency{P99: 0.4}}
	h.Add(telemetry.Snapshot{Time: start, Traffic: []telemetry.Traffic{repaired}})
	require.Equal(t, []float64{0.03}, h.Workloads["kv"].P99.Last(1))
}

func TestAFaultThatOutlastsAGapIsStillActive(t *testing.T) {
	lab, h := synth.New(synth.ShardedRedis(), 1, start), history.New()
	lab.Kill("redis-2")
	h.Add(lab.Next())
	h.Add(telemetry.Snapshot{Time: lab.Next().Time})
	h.Add(lab.Next())
	require.True(t, h.Bands(3)[0].Active)
}

func TestUsersAreThoseOfTheWorkloadsThatCount(t *testing.T) {
	h := history.New()
	h.Add(telemetry.Snapshot{Time: start})
	h.Add(telemetry.Snapshot{Time: start.Add(time.Second), Traffic: []telemetry.Traffic{
		{Workload: "buyers", Achieved: 10, Succeeded: 8}, {Workload: "greedy", Achieved: 500},
		{Workload: "visitors", Achieved: 5, Succeeded: 5},
	}})

	users := h.Users(2, func(workload string) bool { return workload != "greedy" })
	require.True(t, math.IsNaN(users.Served[0]), "nothing was measured")
	require.Equal(t, []float64{13, 2}, []float64{users.Served[1], users.Failed[1]})
}
