package moment

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Averaged returns the last Snapshot of a scene, in which the workloads and the links cover the moment's period. On the
// live lab, each of them has a period of its own.
func (s Scene) Averaged() telemetry.Snapshot {
	window, _ := s.Found.windowOf(s.Seen)
	length := (s.Found.Averaging() + jitter).Round(time.Second / 2)
	type linkName struct {
		from, to string
		port     uint16
	}
	workloads, links := map[string][]telemetry.Traffic{}, map[linkName][]telemetry.Requests{}
	for _, seen := range window {
		for _, t := range seen.Traffic {
			workloads[t.Workload] = append(workloads[t.Workload], t)
		}
		for _, l := range seen.Links {
			if name := (linkName{l.From, l.To, l.Port}); l.Requests != nil {
				links[name] = append(links[name], *l.Requests)
			}
		}
	}
	last := window[len(window)-1]
	last.Traffic, last.Links = slices.Clone(last.Traffic), slices.Clone(last.Links)
	for i, t := range last.Traffic {
		last.Traffic[i].Steady = averageTraffic(workloads[t.Workload], length)
		if earlier := len(s.Seen) - len(window) - 1; earlier >= 0 {
			correctByTotals(last.Traffic[i], s.Seen[earlier], last.Time)
		}
	}
	for i, l := range last.Links {
		if l.Requests != nil {
			last.Links[i].Requests = averageRequests(links[linkName{l.From, l.To, l.Port}], length)
		}
	}
	return last
}

func averageTraffic(reports []telemetry.Traffic, length time.Duration) *telemetry.Steady {
	last, n := reports[len(reports)-1].Steadied(), float64(len(reports))
	mean := telemetry.Steady{Period: length, Errors: map[string]float64{}, Targets: last.Targets, Stats: last.Stats}
	var buckets []telemetry.Bucket
	var highest telemetry.Latency
	for _, t := range reports {
		mean.Completed += t.Completed
		mean.Asked += t.Asked / n
		mean.Achieved += t.Achieved / n
		mean.Succeeded += t.Succeeded / n
		mean.Dropped += t.Dropped / n
		for kind, rate := range t.Errors {
			mean.Errors[kind] += rate / n
		}
		buckets = append(buckets, t.Histogram...)
		highest.P50, highest.P99 = max(highest.P50, t.Latency.P50), max(highest.P99, t.Latency.P99)
	}
	// The limit of a bucket is too high, and a percentile of the whole is never above those of all its parts.
	mean.Latency = withPercentiles(last.Latency, buckets)
	mean.Latency.P50, mean.Latency.P99 = min(mean.Latency.P50, highest.P50), min(mean.Latency.P99, highest.P99)
	return &mean
}

// correctByTotals replaces the rates in t.Steady if the workload's totals since an earlier Snapshot contradict them. A
// recording has only every second report, so it can miss requests that end in bursts.
func correctByTotals(t telemetry.Traffic, earlier telemetry.Snapshot, now time.Time) {
	const noise = 0.25
	for _, then := range earlier.Traffic {
		restarted := then.TotalSucceeded > t.TotalSucceeded || then.TotalFailed > t.TotalFailed
		if then.Workload != t.Workload || restarted {
			continue
		}
		seconds := now.Sub(earlier.Time).Seconds()
		succeeded := float64(t.TotalSucceeded-then.TotalSucceeded) / seconds
		achieved := succeeded + float64(t.TotalFailed-then.TotalFailed)/seconds
		if t.Steady.Achieved < (1-noise)*achieved {
			t.Steady.Achieved, t.Steady.Succeeded = achieved, succeeded
		}
	}
}

func averageRequests(reports []telemetry.Requests, length time.Duration) *telemetry.Requests {
	var sum telemetry.Counts
	for _, r := range reports {
		sum.Period += r.Latest.Period
		sum.Sent += r.Latest.Sent
		sum.Ended += r.Latest.Ended
		sum.Failed += r.Latest.Failed
		sum.Unanswered += r.Latest.Unanswered
		sum.Histogram = append(sum.Histogram, r.Latest.Histogram...)
	}
	mean := reports[len(reports)-1]
	if sum.Period == 0 { // an older recording
		return &mean
	}
	mean.Period, mean.Latency = length, withPercentiles(mean.Latency, sum.Histogram)
	mean.Rate = float64(sum.Sent) / sum.Period.Seconds()
	mean.Unanswered = float64(sum.Unanswered) / sum.Period.Seconds()
	if readable := mean.ErrorRate != nil || sum.Failed > 0; readable && sum.Ended > 0 {
		mean.ErrorRate = new(float64(sum.Failed) / float64(sum.Ended))
	}
	return &mean
}

// withPercentiles replaces the percentiles that a topology shows, if there are buckets.
func withPercentiles(l telemetry.Latency, buckets []telemetry.Bucket) telemetry.Latency {
	if median, ok := period.Percentile(buckets, 0.5); ok {
		l.P50 = median
		l.P99, _ = period.Percentile(buckets, 0.99)
	}
	return l
}
