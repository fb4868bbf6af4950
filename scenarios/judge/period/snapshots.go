package period

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// Step is the usual time between Snapshots.
const Step = 500 * time.Millisecond

// Guess is an assumption about how open requests end. Their latency is at least their age.
type Guess struct {
	due.Outcome
	Latency time.Duration
	Dropped bool // it also applies to the requests that were dropped
}

// Snapshots divides the Period into equal parts of about the given length. It returns a Snapshot for the end of each,
// whose Traffic describes the requests that were due in it. All links are one workload. If guess is nil, open requests
// are left out.
func (p *Period) Snapshots(step time.Duration, guess *Guess) []telemetry.Snapshot {
	length := p.To.Sub(p.From)
	all := make([]telemetry.Snapshot, max(1, (length+step/2)/step))
	for i := range all {
		all[i].Window = length / time.Duration(len(all))
		all[i].Time = p.To.Add(-all[i].Window * time.Duration(len(all)-1-i))
	}
	spread := func(parts []part, count func(t *telemetry.Traffic, g due.Group, seconds float64)) {
		for _, g := range parts {
			first := g.start.Add(time.Duration(g.First) * time.Millisecond)
			i := sort.Search(len(all)-1, func(i int) bool { return all[i].Time.After(first) })
			for counted := uint64(0); counted < g.between(p.From, p.To); i++ {
				share := g.Group
				if share.Count = g.between(p.From, all[i].Time) - counted; share.Count > 0 {
					count(workloadIn(&all[i], g.workload), share, all[i].Window.Seconds())
				}
				counted += share.Count
			}
		}
	}
	spread(p.ended, countEnded)
	spread(p.timed, countTimed)
	if guess != nil {
		unknown := p.open
		if guess.Dropped {
			unknown = slices.Concat(unknown, p.dropped)
		}
		spread(unknown, func(t *telemetry.Traffic, g due.Group, seconds float64) {
			g.Outcome = guess.Outcome
			g.Latency = max(g.Latency, guess.Latency.Seconds())
			countEnded(t, g, seconds)
			countTimed(t, g, seconds)
		})
	}
	for _, s := range all {
		for i := range s.Traffic {
			summarize(&s.Traffic[i])
		}
	}
	return all
}

func workloadIn(s *telemetry.Snapshot, name string) *telemetry.Traffic {
	i := slices.IndexFunc(s.Traffic, func(t telemetry.Traffic) bool { return t.Workload == name })
	if i < 0 {
		i = len(s.Traffic)
		s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: name, Errors: map[string]float64{},
			Statuses: map[string]uint64{}})
	}
	return &s.Traffic[i]
}

func countEnded(t *telemetry.Traffic, g due.Group, seconds float64) {
	failed := uint64(0)
	if g.Error != "" {
		failed = g.Count
		t.Errors[g.Error] += float64(g.Count) / seconds
	}
	t.Completed += g.Count
	t.Failed += failed
	if g.Status > 0 {
		t.Statuses[strconv.Itoa(g.Status)] += g.Count
	}
	if g.By != "" {
		t.Targets = append(t.Targets, telemetry.TargetTraffic{Target: g.By, Completed: g.Count, Failed: failed})
	}
}

func countTimed(t *telemetry.Traffic, g due.Group, _ float64) {
	t.Histogram = append(t.Histogram, telemetry.Bucket{UpTo: g.Latency, Count: g.Count})
	l := &t.Latency
	l.Count += g.Count
	l.Mean += (g.Mean() - l.Mean) * float64(g.Count) / float64(l.Count)
}

// summarize sets the percentiles from the histogram.
func summarize(t *telemetry.Traffic) {
	slices.SortFunc(t.Histogram, ascending)
	l := &t.Latency
	figures := map[float64]*float64{0: &l.Min, 0.5: &l.P50, 0.9: &l.P90, 0.95: &l.P95, 0.99: &l.P99, 0.999: &l.P999,
		1: &l.Max}
	for q, figure := range figures {
		*figure, _ = Percentile(t.Histogram, q)
	}
}

func ascending(a, b telemetry.Bucket) int { return cmp.Compare(a.UpTo, b.UpTo) }

// Percentile returns the upper bound of the bucket with the percentile q, from 0 to 1. The buckets may be in any order.
// It returns false if they are empty.
func Percentile(buckets []telemetry.Bucket, q float64) (float64, bool) {
	var total, seen uint64
	for _, b := range buckets {
		total += b.Count
	}
	if !slices.IsSortedFunc(buckets, ascending) {
		buckets = slices.SortedFunc(slices.Values(buckets), ascending)
	}
	rank := max(1, uint64(math.Ceil(q*float64(total))))
	for _, b := range buckets {
		seen += b.Count
		if seen >= rank {
			return b.UpTo, true
		}
	}
	return 0, false
}

// Waits returns how long users have waited for any response, including errors and timeouts. A request that is still
// open counts with its age.
func (p *Period) Waits() (buckets []telemetry.Bucket) {
	for _, g := range slices.Concat(p.timed, p.errored, p.open) {
		if count := g.between(p.From, p.To); count > 0 {
			buckets = append(buckets, telemetry.Bucket{UpTo: g.Latency, Count: count})
		}
	}
	return buckets
}

// Chart returns Snapshots for a chart of errors or latencies between two times. They show each request at the time it
// was due. If the given Snapshots do not contain these times, it returns them.
func Chart(snapshots []telemetry.Snapshot, from, to time.Time) []telemetry.Snapshot {
	p, ok := Of(snapshots, Workloads(""), Span{From: from, To: to, Loose: true})
	if !ok {
		return snapshots
	}
	return p.Snapshots(Step, nil)
}

// Until returns the Snapshots up to a time, without the later ones that only show how requests have ended.
func Until(snapshots []telemetry.Snapshot, end time.Time) []telemetry.Snapshot {
	return snapshots[:sort.Search(len(snapshots), func(i int) bool { return snapshots[i].Time.After(end) })]
}
