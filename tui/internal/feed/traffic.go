package feed

import (
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// trafficOver returns the workloads with the figures of the last part of a time as their steady ones.
func trafficOver(all []telemetry.Traffic, seen []telemetry.Snapshot, length time.Duration) []telemetry.Traffic {
	inside := last(seen, length)
	before := seen[:len(seen)-len(inside)]

	all = slices.Clone(all)
	for i, t := range all {
		if !hasPeriod(t) {
			continue
		}
		steady := *t.Steady
		if windows := windowsOf(t.Workload, inside); !covers(steady.Period, length) && len(windows) > 0 {
			steady = sumOf(windows, steady)
			for _, previous := range windowsOf(t.Workload, before[max(len(before)-1, 0):]) {
				steady = withTotals(steady, previous, t)
			}
		}
		steady.Period = length
		all[i].Steady = &steady
	}
	return all
}

func windowsOf(workload string, seen []telemetry.Snapshot) (windows []telemetry.Traffic) {
	for i := range seen {
		for _, t := range seen[i].Traffic {
			if t.Workload == workload {
				windows = append(windows, t)
			}
		}
	}
	return windows
}

// sumOf returns the figures of some windows of a workload. own are those of its own period.
func sumOf(windows []telemetry.Traffic, own telemetry.Steady) telemetry.Steady {
	all, count := period.SummaryTraffic(windows), float64(len(windows))
	sum := telemetry.Steady{Asked: all.Asked, Achieved: all.Achieved, Succeeded: all.Succeeded,
		Errors: map[string]float64{}, Stats: map[string]float64{}}

	var highest float64
	weights := map[string]float64{}
	for _, t := range windows {
		highest = max(highest, t.Latency.Max)
		sum.Completed += t.Completed
		sum.Dropped += t.Dropped / count
		for kind, rate := range t.Errors {
			sum.Errors[kind] += rate / count
		}
		for name, share := range t.Stats {
			sum.Stats[name] += share * t.Achieved
			weights[name] += t.Achieved
		}
	}

	maps.DeleteFunc(sum.Stats, func(name string, _ float64) bool { return weights[name] == 0 })
	for name := range sum.Stats {
		sum.Stats[name] /= weights[name]
	}
	sum.Latency = latencyOf(all.Histogram, highest)
	sum.Targets = targetsOf(windows, own.Targets)
	return sum
}

// targetsOf returns some targets with their requests in the windows.
func targetsOf(windows []telemetry.Traffic, own []telemetry.TargetTraffic) (targets []telemetry.TargetTraffic) {
	for _, known := range own {
		sum := telemetry.TargetTraffic{Target: known.Target, P99: known.P99}
		for _, t := range windows {
			for _, part := range t.Targets {
				if part.Target == sum.Target {
					sum.Rate += part.Rate / float64(len(windows))
					sum.Completed += part.Completed
					sum.Failed += part.Failed
				}
			}
		}

		if sum.Completed > 0 {
			sum.ErrorRate = float64(sum.Failed) / float64(sum.Completed)
			targets = append(targets, sum)
		}
	}
	return targets
}

// withTotals takes the rates from the totals of two windows if the Snapshots between them lack requests. A recording
// keeps only every second window.
func withTotals(s telemetry.Steady, from, to telemetry.Traffic) telemetry.Steady {
	seconds := to.Since.Sub(from.Since).Seconds()
	restarted := to.TotalSucceeded < from.TotalSucceeded || to.TotalFailed < from.TotalFailed
	if from.Since.IsZero() || seconds <= 0 || restarted || arrivedInABurst(from, to) {
		return s
	}

	succeeded, failed := to.TotalSucceeded-from.TotalSucceeded, to.TotalFailed-from.TotalFailed
	if succeeded+failed == s.Completed {
		return s
	}

	s.Completed = succeeded + failed
	s.Achieved = float64(s.Completed) / seconds
	s.Succeeded = float64(succeeded) / seconds
	return s
}

// arrivedInABurst reports whether the client has made two reports much further apart than they have arrived. After
// ddsctl was suspended, the reports of that whole time arrive at once.
func arrivedInABurst(from, to telemetry.Traffic) bool {
	const maxJitter = 2 * time.Second
	if from.Due == nil || to.Due == nil {
		return false
	}

	made := time.Duration(to.Due.To-from.Due.To) * time.Millisecond
	return made > to.Since.Sub(from.Since)+maxJitter
}
