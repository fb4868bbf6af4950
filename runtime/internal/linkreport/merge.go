package linkreport

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// MaxNames limits the operations, the statuses and the topics of a Link. Further operations and statuses count as Other.
const (
	MaxNames = 64
	Other    = "other"
)

// Name returns the key under which a name is counted in a map that is limited to MaxNames.
func Name[V any](counts map[string]V, name string) string {
	if len(counts) >= MaxNames {
		if _, exists := counts[name]; !exists {
			return Other
		}
	}
	return name
}

// Then returns a report that covers r and the one after it. It does not change either of them.
func (r Report) Then(next Report) Report {
	r.Links = slices.Clone(r.Links)
	for i := range r.Links {
		l := &r.Links[i]
		l.Waiting, l.LongestWait, l.Connections = 0, 0, 0
		l.Open = nil
	}
	return r.with(next, next.Time, r.Period+next.Period)
}

// Beside returns a report that covers r and that of another reader for the same period. It does not change either.
func (r Report) Beside(other Report) Report {
	if r.Time.IsZero() {
		return other
	}
	return r.with(other, r.Time, r.Period)
}

func (r Report) with(other Report, end time.Time, period time.Duration) Report {
	sum := Report{Time: end, Period: period, Omitted: r.Omitted + other.Omitted, Ahead: other.Ahead}
	sum.Exchanges = slices.Concat(r.Exchanges, other.Exchanges)
	SortByEnd(sum.Exchanges)
	all := slices.Concat(r.Links, other.Links)
	slices.SortStableFunc(all, func(a, b Link) int { return a.Link.Compare(b.Link) })
	for _, l := range all {
		if last := len(sum.Links) - 1; last >= 0 && sum.Links[last].Link == l.Link {
			l, sum.Links = sum.Links[last].plus(l), sum.Links[:last]
		}
		l.Counts.Period = period
		sum.Links = append(sum.Links, l)
	}
	return sum
}

func (l Link) plus(m Link) Link {
	l.Protocol, l.Sampled = m.Protocol, cmp.Or(m.Sampled, l.Sampled)
	l.Counts = Sum(l.Counts, m.Counts)
	l.Seconds += m.Seconds
	l.Uncounted = l.Uncounted || m.Uncounted
	l.Ended = slices.Concat(l.Ended, m.Ended)
	l.Timed = slices.Concat(l.Timed, m.Timed)
	l.Open = slices.Concat(l.Open, m.Open)
	l.Waiting, l.LongestWait = l.Waiting+m.Waiting, max(l.LongestWait, m.LongestWait)
	l.Connections, l.Opened, l.Resets = l.Connections+m.Connections, l.Opened+m.Opened, l.Resets+m.Resets
	l.Statuses = add(l.Statuses, m.Statuses, func(a, b uint64) uint64 { return a + b })
	l.Operations = add(l.Operations, m.Operations, Operation.Plus)
	l.Topics = add(l.Topics, m.Topics, func(a, b Topic) Topic {
		return Topic{
			Publishes: a.Publishes || b.Publishes, Subscribes: a.Subscribes || b.Subscribes,
			Published: a.Published + b.Published, Received: a.Received + b.Received, Lag: b.Lag,
		}
	})
	return l
}

// Sum returns the counts of two consecutive periods together.
func Sum(a, b telemetry.Counts) telemetry.Counts {
	buckets := map[float64]uint64{}
	for _, bucket := range slices.Concat(a.Histogram, b.Histogram) {
		buckets[bucket.UpTo] += bucket.Count
	}
	return telemetry.Counts{
		Period: a.Period + b.Period, Sent: a.Sent + b.Sent, Ended: a.Ended + b.Ended, Failed: a.Failed + b.Failed,
		Unanswered: a.Unanswered + b.Unanswered, Histogram: Histogram(buckets),
	}
}

// SortByEnd sorts exchanges in the order in which they ended.
func SortByEnd(exchanges []telemetry.Exchange) {
	slices.SortStableFunc(exchanges, func(a, b telemetry.Exchange) int {
		return a.Time.Add(a.Duration).Compare(b.Time.Add(b.Duration))
	})
}

func add[V any](a, b map[string]V, plus func(V, V) V) map[string]V {
	if len(a) == 0 {
		return b
	}
	sum := maps.Clone(a)
	for name, value := range b {
		name = Name(sum, name)
		sum[name] = plus(sum[name], value)
	}
	return sum
}

// Histogram returns the buckets with the given limits and counts, in ascending order.
func Histogram(counts map[float64]uint64) []telemetry.Bucket {
	buckets := slices.Grow([]telemetry.Bucket(nil), len(counts))
	for limit, count := range counts {
		buckets = append(buckets, telemetry.Bucket{UpTo: limit, Count: count})
	}
	slices.SortFunc(buckets, func(a, b telemetry.Bucket) int { return cmp.Compare(a.UpTo, b.UpTo) })
	return buckets
}

const (
	// maxQuota limits the Exchanges of a Report, whatever its Tap allows.
	maxQuota = 10_000
	// few is the number of exchanges of each link, and again of its failed ones, that a Report prefers to its first ones.
	few = 3
)

// Quota returns the maximum number of Exchanges in a Report.
func (a Ask) Quota() int {
	if a.Tap == nil || a.Tap.Limit <= 0 {
		return maxQuota
	}
	return int(min(maxQuota, math.Ceil(float64(a.Tap.Limit)*max(a.Interval, time.Millisecond).Seconds())))
}

// Variety finds the exchanges that represent their links.
type Variety map[kind]int

type kind struct {
	link   wire.Link
	failed bool
}

// Needs reports whether an exchange is one of the first few of its link, or of the link's failed ones.
func (v Variety) Needs(e telemetry.Exchange) bool {
	k := kind{wire.Link{From: e.From, To: e.To, Port: e.Port}, e.Failed}
	if v[k] >= few {
		return false
	}
	v[k]++
	return true
}

// Limited returns the report with at most quota Exchanges: a few of each link and of the failed ones, and the first ones.
func (r Report) Limited(quota int) Report {
	if len(r.Exchanges) <= quota {
		return r
	}
	keep, left, variety := make([]bool, len(r.Exchanges)), quota, Variety{}
	for i, e := range r.Exchanges {
		if left > 0 && variety.Needs(e) {
			keep[i], left = true, left-1
		}
	}
	kept := make([]telemetry.Exchange, 0, quota)
	for i, e := range r.Exchanges {
		if !keep[i] && left > 0 {
			keep[i], left = true, left-1
		}
		if keep[i] {
			kept = append(kept, e)
		}
	}
	r.Omitted += uint64(len(r.Exchanges) - len(kept))
	r.Exchanges = kept
	return r
}
