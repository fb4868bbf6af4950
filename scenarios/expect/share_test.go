package expect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// experiment returns a run with two seconds. The first one has 300 requests, a third of them answered by v2, and the
// second one has 100, all answered by v1. Every other request to v2 fails. One request in ten of the first second has
// no response.
func experiment() Run {
	at := func(n int) time.Time { return start.Add(time.Duration(n) * time.Second) }
	return Run{Start: start, End: at(2), Snapshots: []telemetry.Snapshot{
		{Time: at(1), Window: time.Second, Traffic: []telemetry.Traffic{{Workload: "all", Achieved: 330, Succeeded: 250,
			Targets: []telemetry.TargetTraffic{{Target: "v1", Rate: 200}, {Target: "v2", Rate: 100, ErrorRate: 0.5}}}}},
		{Time: at(2), Window: time.Second, Traffic: []telemetry.Traffic{{Workload: "all", Achieved: 100, Succeeded: 100,
			Targets: []telemetry.TargetTraffic{{Target: "v1", Rate: 100}}}}},
	}}
}

func TestWhoAnsweredIsToldApart(t *testing.T) {
	for _, tc := range []struct {
		text     string
		verdict  Verdict
		measured string
	}{
		{"share{workload=all,by=v2} < 30%", Holds, "25%"},
		{"share{by=v1} > 70%", Holds, "75%"},
		{"last(share{by=v2}) == 0", Holds, "0%"},
		{"max(share{by=v2}) < 30%", Fails, "33.33%"},
		{"share{by=v3} == 0", Holds, "0%"},
		{"share{workload=other,by=v2} == 0", Unknown, ""},
		{"errors{by=v2} == 50%", Holds, "50%"},
		{"errors{by=v1} == 0", Holds, "0%"},
		{"errors{by=v3} == 0", Unknown, ""},
		{"errors < 20%", Holds, "18.6%"},
	} {
		t.Run(tc.text, func(t *testing.T) {
			e, err := Compile(tc.text)
			require.NoError(t, err)
			result := e.Judge(experiment())
			require.Equal(t, tc.verdict, result.Verdict, "%+v", result)
			require.Equal(t, tc.measured, result.Measured)
		})
	}
}

func TestMissesAreOnlyKnownForReadsOfKeys(t *testing.T) {
	misses, err := CompileValue("misses")
	require.NoError(t, err)

	run := experiment()
	_, known := misses.Measure(run)
	require.False(t, known)

	for _, s := range run.Snapshots {
		for i := range s.Traffic {
			s.Traffic[i].Stats = map[string]float64{"hit_rate": 0.8}
		}
	}
	got, known := misses.Measure(run)
	require.True(t, known)
	require.InDelta(t, 0.2, got, 0.001)
}
