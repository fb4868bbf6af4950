package period

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file reduces the Snapshots of a period to the figures that the dashboard, views and result cards show. Verdicts
// have their own computation in period, because stored grades depend on it.

// SummaryValue returns the sum of a query over a period, as its kind requires: the mean of a rate, the last value of a
// gauge, and a quantile of all requests together. Except for a quantile, there is none unless the last Snapshot has
// one.
func SummaryValue(sum func(telemetry.Snapshot) (float64, bool), kind series.Kind, seen []telemetry.Snapshot) (
	value float64, measured bool,
) {
	switch {
	case len(seen) == 0:
		return 0, false
	case kind == series.Gauge:
		return sum(seen[len(seen)-1])
	case kind == series.Quantile:
		return sum(SummarySnapshot(seen))
	}

	total, count := 0.0, 0.0
	for _, s := range seen {
		if value, measured = sum(s); measured {
			total += value
			count++
		}
	}
	return total / max(count, 1), measured
}

// SummarySnapshot returns the last Snapshot of a period, in which the rates and the latencies of each workload cover
// the whole period. The period must not be empty.
func SummarySnapshot(seen []telemetry.Snapshot) telemetry.Snapshot {
	last := seen[len(seen)-1]
	last.Traffic = slices.Clone(last.Traffic)
	for i, t := range last.Traffic {
		same := func(other telemetry.Traffic) bool { return other.Workload == t.Workload }
		var windows []telemetry.Traffic
		for _, s := range seen {
			if at := slices.IndexFunc(s.Traffic, same); at >= 0 {
				windows = append(windows, s.Traffic[at])
			}
		}
		last.Traffic[i] = SummaryTraffic(windows)
	}
	return last
}

// SummaryTraffic returns the last of a workload's windows, with the mean of Asked, Achieved and Succeeded, and with the
// count, P50 and P99 of all their latencies. There must be a window.
func SummaryTraffic(windows []telemetry.Traffic) telemetry.Traffic {
	all := windows[len(windows)-1]
	all.Asked, all.Achieved, all.Succeeded = 0, 0, 0
	all.Latency, all.Histogram, all.Steady = telemetry.Latency{}, nil, nil

	for _, t := range windows {
		all.Asked += t.Asked / float64(len(windows))
		all.Achieved += t.Achieved / float64(len(windows))
		all.Succeeded += t.Succeeded / float64(len(windows))
		all.Histogram = append(all.Histogram, t.Histogram...)
		all.Latency.Count += t.Latency.Count
		all.Latency.P50 = max(all.Latency.P50, t.Latency.P50)
		all.Latency.P99 = max(all.Latency.P99, t.Latency.P99)
	}

	// A bucket's limit and the highest quantile of a window are both upper bounds.
	if limit, ok := Percentile(all.Histogram, 0.5); ok {
		all.Latency.P50 = min(all.Latency.P50, limit)
	}
	if limit, ok := Percentile(all.Histogram, 0.99); ok {
		all.Latency.P99 = min(all.Latency.P99, limit)
	}
	return all
}
