package telemetry

import (
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/steady"
)

// Steadier calculates Traffic.Steady from the consecutive reports of one workload. The zero value is ready to use. It
// is not safe for concurrent use.
type Steadier struct{ window steady.Window }

// Changed records that the workload or its lab was changed this long ago. The period starts over at that time.
func (s *Steadier) Changed(ago time.Duration) { s.window.Announce(ago) }

// Add adds a report that covers the given period. latencies contains the histogram of each target, and that of all
// requests under "".
func (s *Steadier) Add(t Traffic, period time.Duration, latencies map[string][]Bucket) *Steady {
	const errors, asked, dropped, completed, failed, stat, weight = "errors", "asked", "dropped", "completed", "failed", "stat", "weight"
	const queued = "queued"
	key := func(kind, name string) steady.Key { return steady.Key{Kind: kind, Name: name} }
	histogram := func(name string) (h steady.Histogram) {
		for _, b := range latencies[name] {
			h.Add(b.UpTo, b.Count)
		}
		return h
	}
	n := float64(t.Completed)
	slot := steady.Slot{Period: period, Requests: n, Ended: n, Failed: float64(t.Failed), Latency: histogram(""),
		Counts: map[steady.Key]float64{key(asked, ""): t.Asked * period.Seconds(), key(dropped, ""): t.Dropped * period.Seconds()},
		Parts:  map[string]steady.Histogram{}}
	slot.Counts[key(queued, "")] = t.Queued * period.Seconds()
	slot.Latency.Seconds = t.Latency.Mean * float64(t.Latency.Count)
	for kind, rate := range t.Errors {
		slot.Counts[key(errors, kind)] = rate * period.Seconds()
	}
	for _, part := range t.Targets {
		slot.Counts[key(completed, part.Target)], slot.Counts[key(failed, part.Target)] = float64(part.Completed), float64(part.Failed)
		slot.Parts[part.Target] = histogram(part.Target)
	}
	for name, share := range t.Stats {
		slot.Counts[key(stat, name)], slot.Counts[key(weight, name)] = share*n, n
	}
	s.window.Add(slot)

	sum := s.window.Sum()
	count := func(kind, name string) float64 { return sum.Counts[key(kind, name)] }
	result := &Steady{Period: sum.Period, Completed: uint64(sum.Ended), Achieved: sum.Rate(sum.Ended), Succeeded: sum.Rate(sum.Ended - sum.Failed),
		Asked: sum.Rate(count(asked, "")), Dropped: sum.Rate(count(dropped, "")), Latency: Latency(sum.Latency()),
		Errors: sum.Rates(errors), Stats: sum.Rates(weight), Queued: sum.Rate(count(queued, ""))}
	for name := range result.Stats {
		result.Stats[name] = count(stat, name) / count(weight, name)
	}
	for _, name := range slices.Sorted(maps.Keys(sum.Rates(completed))) {
		all, wrong := count(completed, name), count(failed, name)
		result.Targets = append(result.Targets, TargetTraffic{Target: name, Rate: sum.Rate(all), ErrorRate: wrong / all,
			Completed: uint64(all), Failed: uint64(wrong), P99: sum.Part(name).P99})
	}
	return result
}
