package expect

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestReducedSnapshotsGiveTheSameValues(t *testing.T) {
	file, err := os.Open("../../runtime/telemetry/testdata/sharded-redis.jsonl")
	require.NoError(t, err)
	defer file.Close()
	var run Run
	for s, err := range telemetry.Read(file) {
		require.NoError(t, err)
		run.Snapshots, run.End = append(run.Snapshots, s), s.Time
	}
	run.Start = run.Snapshots[0].Time
	for _, text := range []string{"errors", "p99{workload=shop}", "sent", "cpu{node=redis-1}", "memory{service=twemproxy}",
		"max(nodes_down)", "stat:keys{node=redis-3}", "link_packets{to=redis-1}", "max(faults)"} {
		v, err := CompileValue(text)
		require.NoError(t, err)
		reduced := Run{Start: run.Start, End: run.End}
		for _, s := range run.Snapshots {
			reduced.Snapshots = append(reduced.Snapshots, v.Reduce(s))
		}
		want, _ := v.Measure(run)
		got, _ := v.Measure(reduced)
		require.Positive(t, want, text)
		require.InDelta(t, want, got, 0, text)
	}
}
