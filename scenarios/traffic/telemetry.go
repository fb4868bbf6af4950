package traffic

import (
	"math"
	"slices"
	"sort"
	"strconv"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// about returns what is known about a workload's traffic before the first window.
func about(spec workload.Spec, client string) telemetry.Traffic {
	target := spec.Target[0]
	protocol := ""
	if parsed, err := workload.ParseTarget(target); err == nil {
		target, protocol = parsed.Redacted(), string(parsed.Protocol)
	}
	return telemetry.Traffic{Workload: spec.Name, Client: client, Target: target, OtherTargets: len(spec.Target) - 1,
		Protocol: protocol, Loop: string(spec.Loop)}
}

func (e *engine) emptyTraffic() telemetry.Traffic {
	t := about(e.options.Workload, e.options.Client)
	t.Interrupted = e.interrupted.Load()
	t.Setting = &telemetry.Setting{Rate: e.rate.Load(), Paused: e.paused.Load()}
	return t
}

// fixedRate returns the rate of a workload, or nil if it has none that stays the same.
func fixedRate(spec workload.Spec) *float64 {
	fixed := spec.Arrival.Process == workload.ProcessConstant || spec.Arrival.Process == workload.ProcessPoisson
	if spec.Loop != workload.LoopOpen || !fixed {
		return nil
	}
	return new(spec.Arrival.Rate)
}

// describe converts the window into telemetry. The caller holds the collector's lock.
func (c *collector) describe(took time.Duration, so totals) telemetry.Traffic {
	t := c.engine.emptyTraffic()
	t.InFlight = int(c.engine.inFlight.Load())
	due := totals{scheduled: so.scheduled - c.seen.scheduled, dropped: so.dropped - c.seen.dropped,
		queued: so.queued - c.seen.queued}
	c.window.describe(&t, took, due, c.engine.targets, c.engine.options.Exact)
	t.Late = latencyOf(c.window.lateness).Max
	t.TotalSent, t.TotalSucceeded, t.TotalFailed = c.whole.sent, c.whole.succeeded, c.whole.failed
	return t
}

// describe returns the telemetry of a window of the given length, in which the given number of requests became due.
func (t *tally) describe(told *telemetry.Traffic, took time.Duration, due totals, targets []*target, exact bool) {
	seconds := math.Max(took.Seconds(), 1e-9)
	rate := func(n uint64) float64 { return float64(n) / seconds }
	if told.Loop == string(workload.LoopOpen) {
		told.Asked = rate(due.scheduled)
	}
	told.Completed, told.Failed = t.succeeded+t.failed, t.failed
	told.Statuses = t.responses()
	told.Achieved, told.Succeeded = rate(t.succeeded+t.failed), rate(t.succeeded)
	told.Dropped, told.Queued = rate(due.dropped), rate(due.queued)
	told.Latency, told.Service = latencyOf(t.latency), latencyOf(t.service)
	for kind, f := range t.errors {
		if f.count == 0 {
			continue
		}
		if told.Errors == nil {
			told.Errors = map[string]float64{}
		}
		told.Errors[kind] = rate(f.count)
	}
	for _, part := range t.splits(targets) {
		told.Targets = append(told.Targets, telemetry.TargetTraffic{
			Target: part.name, Rate: rate(part.count), ErrorRate: share(part.failed, part.count), P99: quantile(part.latency, 99),
			Completed: part.count, Failed: part.failed,
		})
	}
	told.Histogram = buckets(t.latency)
	if exact {
		told.Histogram = bars(t.latency)
	}
	if found := t.hits + t.misses; found > 0 {
		told.Stats = map[string]float64{"hit_rate": share(t.hits, found)}
	}
}

// namedSplit is a split with its name.
type namedSplit struct {
	name string
	*split
}

// splits returns the parts by answering server if the workload asks for it, or else by target. They are sorted by name,
// without those that had no requests.
func (t *tally) splits(targets []*target) []namedSplit {
	var parts []namedSplit
	for name, s := range t.answerers {
		if s.count > 0 {
			parts = append(parts, namedSplit{name, s})
		}
	}
	if t.answerers == nil {
		for i, s := range t.targets {
			if s.count > 0 {
				parts = append(parts, namedSplit{targets[i].name, s})
			}
		}
	}
	slices.SortFunc(parts, func(a, b namedSplit) int {
		if a.name < b.name {
			return -1
		}
		return 1
	})
	return parts
}

// byOperation returns the parts by operation, in the order of the mix and without those that had no requests.
func (t *tally) byOperation(names []string) []namedSplit {
	var parts []namedSplit
	for i, s := range t.operations {
		if s == nil || s.count == 0 {
			continue
		}
		name := others
		if i < maxSplits && i > 0 && i <= len(names) {
			name = names[i-1]
		}
		parts = append(parts, namedSplit{name, s})
	}
	return parts
}

// responses counts the responses by HTTP status. It returns nil if there are none.
func (t *tally) responses() map[string]uint64 {
	var counts map[string]uint64
	for status, count := range t.statuses {
		if count == 0 {
			continue
		}
		if counts == nil {
			counts = map[string]uint64{}
		}
		counts[strconv.Itoa(status)] = count
	}
	return counts
}

func share(part, whole uint64) float64 {
	if whole == 0 {
		return 0
	}
	return float64(part) / float64(whole)
}

// quantile returns a percentile in seconds.
func quantile(h *hdrhistogram.Histogram, percent float64) float64 {
	return inSeconds(h.ValueAtQuantile(percent))
}

func inSeconds(nanoseconds int64) float64 { return float64(nanoseconds) / 1e9 }

// latencyOf summarizes a histogram. It returns zeros for nil.
func latencyOf(h *hdrhistogram.Histogram) telemetry.Latency {
	if h == nil || h.TotalCount() == 0 {
		return telemetry.Latency{}
	}
	at := h.ValueAtPercentilesSlice([]float64{50, 90, 95, 99, 99.9})
	return telemetry.Latency{
		Count: uint64(h.TotalCount()), Mean: h.Mean() / 1e9, Min: inSeconds(h.Min()),
		P50: inSeconds(at[0]), P90: inSeconds(at[1]), P95: inSeconds(at[2]), P99: inSeconds(at[3]), P999: inSeconds(at[4]), Max: inSeconds(h.Max()),
	}
}

// All windows use the same bucket bounds, so the buckets of several windows can be added. There are 40 buckets per
// power of ten, so a percentile read from them is at most 6 % too high (plus the 512 ns resolution of latencies).
const (
	bucketsPerDecade = 40
	firstBucket      = 1e-6 // seconds
	bucketDecades    = 10   // up to 10,000 s
)

// bucketBound returns the upper bound of bucket i in seconds, with four significant digits.
func bucketBound(i int) float64 {
	bound := firstBucket * math.Pow(10, float64(i)/bucketsPerDecade)
	unit := math.Pow(10, math.Floor(math.Log10(bound))-3)
	return math.Round(bound/unit) * unit
}

var bucketBounds = func() []float64 {
	bounds := make([]float64, bucketsPerDecade*bucketDecades+1)
	for i := range bounds {
		bounds[i] = bucketBound(i)
	}
	return bounds
}()

// bars returns the histogram's counts unchanged.
func bars(h *hdrhistogram.Histogram) []telemetry.Bucket {
	var all []telemetry.Bucket
	for _, bar := range h.Distribution() {
		if bar.Count > 0 {
			all = append(all, telemetry.Bucket{UpTo: inSeconds(bar.To), Count: uint64(bar.Count)})
		}
	}
	return all
}

// buckets returns the histogram's counts by these bounds, without empty buckets.
func buckets(h *hdrhistogram.Histogram) []telemetry.Bucket {
	if h.TotalCount() == 0 {
		return nil
	}
	var all []telemetry.Bucket
	for _, bar := range h.Distribution() {
		if bar.Count == 0 {
			continue
		}
		i := min(sort.SearchFloat64s(bucketBounds, inSeconds(bar.To)), len(bucketBounds)-1)
		if last := len(all) - 1; last >= 0 && all[last].UpTo == bucketBounds[i] {
			all[last].Count += uint64(bar.Count)
			continue
		}
		all = append(all, telemetry.Bucket{UpTo: bucketBounds[i], Count: uint64(bar.Count)})
	}
	return all
}

// BucketBelow returns the lower bound, in seconds, of the bucket with the given upper bound.
func BucketBelow(bound float64) float64 {
	i := sort.SearchFloat64s(bucketBounds, bound)
	if i == 0 {
		return 0
	}
	return bucketBounds[i-1]
}
