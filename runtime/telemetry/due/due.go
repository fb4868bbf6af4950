// Package due counts requests by the time at which they were due. A request that times out ends seconds later, so
// counts by the time of the end would make a frozen server look healthy at first, and a healed one broken.
//
// The traffic client, the simulation and the wire each keep a Book, and put a Report into every Snapshot. Package
// scenarios/judge/period reads them.
package due

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"
)

// Slot is the longest time between the requests of a Group of outcomes. Groups of latencies span a whole Report,
// because there are many more of them. A period that ends inside a Group gets its share of the requests.
const Slot = 100 * time.Millisecond

// The values of Outcome.Error for requests that neither succeeded nor failed.
const (
	Dropped   = "dropped"   // it was never sent, because too many were in flight
	Abandoned = "abandoned" // its workload was stopped first, so its result is unknown
)

// Outcome is how a request ended.
type Outcome struct {
	Error  string `json:"error,omitempty"`  // its kind; "" for a success
	Status int    `json:"status,omitempty"` // of an HTTP response
	By     string `json:"by,omitempty"`     // the server that answered, if it is known
}

// Group counts similar requests. Its times are in milliseconds since the Start of its Report.
type Group struct {
	First int64  `json:"first_ms"` // when the first request was due
	Last  int64  `json:"last_ms"`
	Count uint64 `json:"count"`
	Outcome
	// Latency is the highest one, in seconds. The others are at most 6 % lower.
	Latency float64 `json:"latency,omitempty"`
	// Spread is how far the mean latency is below Latency, in microseconds.
	Spread float64 `json:"spread_us,omitempty"`
}

// Mean returns the mean latency in seconds.
func (g Group) Mean() float64 { return g.Latency - g.Spread/1e6 }

// Before returns how many of the requests were due before a time, assuming that they were evenly spaced.
func (g Group) Before(ms int64) uint64 {
	switch {
	case ms <= g.First:
		return 0
	case ms > g.Last:
		return g.Count
	}
	return uint64(math.Ceil(float64(ms-g.First) * float64(g.Count-1) / float64(g.Last-g.First)))
}

// Report describes the requests of a workload or a link that ended between From and To, and those that were open at To.
type Report struct {
	// Start is the origin of all other times, by the clock of the Snapshots. From is 0 in the first Report. In the
	// others, it equals To of the previous one.
	Start time.Time `json:"start"`
	From  int64     `json:"from_ms"`
	To    int64     `json:"to_ms"`
	// Ended groups the requests by Outcome, and Timed groups those with a latency by latency.
	Ended []Group `json:"ended,omitempty"`
	Timed []Group `json:"timed,omitempty"`
	Open  []Group `json:"open,omitempty"`
	// Errored groups the failed requests that Timed leaves out by the time until their error. Only the traffic client
	// reports them.
	Errored []Group `json:"errored,omitempty"`
}

// At converts one of the Report's times.
func (r *Report) At(ms int64) time.Time { return r.Start.Add(time.Duration(ms) * time.Millisecond) }

// Then returns a Report that covers r and the next one. It returns next if that does not continue r.
func (r *Report) Then(next *Report) *Report {
	if r == nil || next == nil || r.To != next.From {
		return next
	}
	both := *next
	both.From = r.From
	both.Ended = slices.Concat(r.Ended, next.Ended)
	both.Timed = slices.Concat(r.Timed, next.Timed)
	both.Errored = slices.Concat(r.Errored, next.Errored)
	return &both
}

// Counter merges requests into Groups. The zero value is ready to use.
type Counter struct {
	index  map[similar]int
	groups []Group
}

// similar is what the requests of a Group have in common.
type similar struct {
	slot    int64
	latency uint32
	Outcome
}

// Add counts requests.
func (c *Counter) Add(g Group) {
	const ignoredBits = 19 // leaves 16 classes of latency per power of two
	key := similar{latency: math.Float32bits(float32(g.Latency)) >> ignoredBits, Outcome: g.Outcome}
	if g.Latency == 0 {
		key.slot = g.slot()
	}
	i, known := c.index[key]
	if !known {
		if c.index == nil {
			c.index = map[similar]int{}
		}
		c.index[key] = len(c.groups)
		c.groups = append(c.groups, g)
		return
	}
	sum := &c.groups[i]
	sum.First = min(sum.First, g.First)
	sum.Last = max(sum.Last, g.Last)
	sum.Count += g.Count
	mean := sum.Mean() + (g.Mean()-sum.Mean())*float64(g.Count)/float64(sum.Count)
	sum.Latency = max(sum.Latency, g.Latency)
	sum.Spread = (sum.Latency - mean) * 1e6
}

func (g Group) slot() int64 { return g.First / Slot.Milliseconds() }

// Take returns the Groups and empties the Counter.
func (c *Counter) Take() []Group {
	groups := c.groups
	for i := range groups {
		groups[i].Spread = math.Abs(math.Round(groups[i].Spread))
	}
	c.groups = nil
	clear(c.index)
	return groups
}

// One returns the Group of a single request.
func One(at time.Duration) Group {
	return Group{First: at.Milliseconds(), Last: at.Milliseconds(), Count: 1}
}

// Book counts the requests for the next Report. The zero value is ready to use. It is not safe for concurrent use.
type Book struct {
	begun, ended, timed, errored Counter
	open                         map[int64]Group // by slot
	reported                     int64
}

// Begin counts a request that has become due.
func (b *Book) Begin(at time.Duration) { b.begun.Add(One(at)) }

// End counts the end of a request that was due at the given time.
func (b *Book) End(at time.Duration, o Outcome) {
	g := One(at)
	g.Outcome = o
	b.ended.Add(g)
}

// Time counts the latency of a request that has ended.
func (b *Book) Time(at, latency time.Duration) { b.timed.Add(lasting(at, latency)) }

// TimeError counts the time until the error of a request that has no latency.
func (b *Book) TimeError(at, waited time.Duration) { b.errored.Add(lasting(at, waited)) }

func lasting(at, latency time.Duration) Group {
	g := One(at)
	g.Latency = float64(max(latency.Microseconds(), 1)) / 1e6
	return g
}

// Move moves the counts of another Book into b.
func (b *Book) Move(from *Book) {
	for _, pair := range [][2]*Counter{
		{&b.begun, &from.begun}, {&b.ended, &from.ended}, {&b.timed, &from.timed}, {&b.errored, &from.errored},
	} {
		for _, g := range pair[1].Take() {
			pair[0].Add(g)
		}
	}
}

// Report returns what was counted since the previous Report. The times of its Open groups are those of all requests in
// their slots. A request is open only if Begin has counted it.
func (b *Book) Report(start time.Time, now time.Duration) *Report {
	r := &Report{Start: start, From: b.reported, To: now.Milliseconds(), Ended: b.ended.Take(), Timed: b.timed.Take()}
	r.Errored = b.errored.Take()
	b.reported = r.To
	if b.open == nil {
		b.open = map[int64]Group{}
	}
	for _, g := range b.begun.Take() {
		if earlier, known := b.open[g.slot()]; known {
			g.First = min(g.First, earlier.First)
			g.Last = max(g.Last, earlier.Last)
			g.Count += earlier.Count
		}
		b.open[g.slot()] = g
	}
	for _, g := range r.Ended {
		slot := g.slot()
		left := b.open[slot]
		left.Count -= min(left.Count, g.Count)
		b.open[slot] = left
		if left.Count == 0 {
			delete(b.open, slot)
		}
	}
	r.Open = slices.SortedFunc(maps.Values(b.open), func(x, y Group) int { return cmp.Compare(x.First, y.First) })
	return r
}
