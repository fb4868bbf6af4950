package period

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// window is a Snapshot in which all requests took the same time.
func window(requests uint64, seconds float64) telemetry.Snapshot {
	t := telemetry.Traffic{Workload: "shop", Succeeded: float64(requests), InFlight: int(requests),
		Latency:   telemetry.Latency{Count: requests, P50: seconds, P99: seconds},
		Histogram: []telemetry.Bucket{{UpTo: seconds, Count: requests}}}
	node := telemetry.Node{Name: "queue", Stats: map[string]float64{"items": float64(requests)}}
	return telemetry.Snapshot{Traffic: []telemetry.Traffic{t}, Nodes: []telemetry.Node{node}}
}

func TestEachKindOfMetricIsSummarizedInItsOwnWay(t *testing.T) {
	seen := []telemetry.Snapshot{window(90, 0.01), window(10, 2), window(20, 0.01)}
	for _, c := range []struct {
		query, unit string
		want        float64
	}{
		{"succeeded", "requests", 40},
		{"in_flight", "/s", 20},
		{"p99", "s", 2},
		{"p50", "s", 0.01},
		{"stat:items", "items", 20},
		{"stat:items", "items/s", 40},
		{"succeeded > 15", "", 1},
		{"succeeded - failures", "", 40},
	} {
		query, err := series.Parse(c.query)
		require.NoError(t, err)
		value, measured := SummaryValue(query.Sum, query.Kind(c.unit), seen)
		require.True(t, measured, c.query)
		require.InDelta(t, c.want, value, 1e-9, "%s in %q", c.query, c.unit)
	}
}

func TestAQuantileCoversAWindowWithoutRequests(t *testing.T) {
	query, err := series.Parse("p99")
	require.NoError(t, err)
	value, measured := SummaryValue(query.Sum, series.Quantile, []telemetry.Snapshot{window(1, 3), window(0, 0)})
	require.True(t, measured)
	require.InDelta(t, 3, value, 1e-9)
}
