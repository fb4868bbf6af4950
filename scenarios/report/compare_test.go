package report

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

func TestAPageTellsAColleagueHowTheRunWasMade(t *testing.T) {
	r := shardLoss("", 0.33)
	for i := range r.Snapshots {
		r.Snapshots[i].Waited = 0.03
	}
	r.Command, r.Script = "ddsctl scenario run shard-loss --seed 7", "title: A shard is lost"
	r.SetTraffic([]workload.Spec{{Name: "shop", Target: workload.Targets{"redis://lab:secret@twemproxy:22121"}, Connections: 32,
		Arrival: workload.Arrival{Process: workload.ProcessPoisson, Rate: 200}}})
	var out bytes.Buffer
	require.NoError(t, HTML(&out, r))
	for _, want := range []string{"waited up to 30ms",
		"poisson, 200/s", "32 to 1000, timeout 2s", "9 × read, 1 × write", r.Command, r.Script} {
		require.Contains(t, out.String(), want)
	}
	require.NotContains(t, out.String(), "secret")
}

func TestComparedRunsHaveNamesAndDifferences(t *testing.T) {
	one, two := shardLoss("", 0.33), shardLoss("eject", 0.02)
	require.Equal(t, []string{"1 · sharded-redis", "2 · sharded-redis (eject)"}, Names([]record.Record{one, two}))
	later := one
	later.Start = one.Start.Add(time.Hour)
	require.Equal(t, "2 · sharded-redis, "+later.Start.Format(time.DateTime), Names([]record.Record{one, later})[1])
	other := one
	other.Scenario, other.Title = "slow-replica", "A slow replica"
	require.Equal(t, "2 · slow-replica", Names([]record.Record{one, other})[1])
	require.Equal(t, "A shard is lost / A slow replica", titleOf([]record.Record{one, other}))

	rows := Compare([]record.Record{one, two})
	last := rows[len(rows)-1]
	require.Equal(t, "errors", last.Name)
	require.Equal(t, []string{"", "-10.3 points"}, last.Differences)
	var out bytes.Buffer
	require.NoError(t, HTML(&out, one, two))
	require.Contains(t, out.String(), "-10.3 points")
	for want, values := range map[string][2]float64{"same": {2, 2}, "+5.0 %": {100, 105}, "-50 %": {2, 1}, "20 times": {1, 20}, "": {0, 1}} {
		require.Equal(t, want, Difference(values[0], values[1]))
	}
}

func TestAPageOfTrafficAloneHasNoEmptyParts(t *testing.T) {
	run := shardLoss("", 0)
	run.Project, run.Phases, run.Steps, run.Faults, run.Expectations, run.Histories = "", nil, nil, nil, nil, nil
	run.Report, run.Totals = "12 sent twice", []telemetry.Traffic{{Achieved: 123, Completed: 1}}
	for i := range run.Snapshots {
		run.Snapshots[i].Nodes, run.Snapshots[i].Links = nil, nil
	}
	// A last window that is too short for a rate.
	last := run.Snapshots[len(run.Snapshots)-1]
	last.Time, last.Window, last.Traffic = last.Time.Add(time.Millisecond), time.Millisecond, []telemetry.Traffic{{Achieved: 1e9}}
	run.Snapshots = append(run.Snapshots, last)
	require.Less(t, throughput(run)[1].largest(), 1000.0)

	var out bytes.Buffer
	require.NoError(t, HTML(&out, run))
	for _, missing := range []string{"nothing was measured", "<h2>Faults", "<h2>Steps", "<h2>Expectations", `class="badge`, "project"} {
		require.NotContains(t, out.String(), missing)
	}
	for _, want := range []string{"12 sent twice", "123/s", "Throughput"} {
		require.Contains(t, out.String(), want)
	}
}

func TestALegendNamesEveryLine(t *testing.T) {
	names := []string{"client → balancer", "balancer → dictionary-1", "balancer → dictionary-2", "balancer → dictionary-3", "balancer → dictionary-4"}
	places := legendPlaces("Links (both directions)", names)
	require.Len(t, places, len(names))
	for i, p := range places {
		require.LessOrEqual(t, p.X+legendWidth(names[i]), chartWidth+1)
	}
	require.Greater(t, places[4].Y, places[0].Y)
	var out bytes.Buffer
	r := shardLoss("", 0.33)
	require.NoError(t, timeChart("Links (both directions)", r, linkRates(r), perSecond, false, 0).SVG(&out))
	for _, name := range []string{"client → twemproxy", "twemproxy → redis-1", "twemproxy → redis-2", "twemproxy → redis-3"} {
		require.Contains(t, out.String(), name)
	}
}

func TestANodeHasOneColour(t *testing.T) {
	r := shardLoss("", 0.33)
	colors := map[string]int{}
	for _, lines := range [][]series{nodeFigures(r, cpu), nodeFigures(r, memory), linkRates(r)} {
		for _, l := range lines {
			_, node, link := strings.Cut(l.name, "→ ")
			if !link {
				node = l.name
			}
			if known := colors[node]; known > 0 {
				require.Equal(t, known, l.color, node)
			}
			colors[node] = l.color
		}
	}
	require.GreaterOrEqual(t, len(colors), 4)
}
