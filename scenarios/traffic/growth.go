package traffic

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// growth lets the connections of a target follow the demand of an open loop. Otherwise a server with long response times
// would get fewer requests than it could answer, and the client's own queue would look like the server's latency.
type growth struct {
	limit   int          // connections
	minimum int64        // workers that are never parked
	active  atomic.Int64 // workers that are not parked; changed with mu held
	refused atomic.Bool  // the last connection could not be opened, so more attempts would not help

	// The most requests that were open at once, in the current period and in the one before it.
	peak, earlierPeak atomic.Int64
	periodEnd         time.Duration // only the dispatcher uses it

	mu     sync.Mutex
	parked int
	wake   chan struct{} // an element wakes one parked worker; closed when no more requests become due
}

func newGrowth(spec workload.Spec) *growth {
	g := &growth{limit: spec.ConnectionLimit(), minimum: int64(spec.Connections * spec.Streams)}
	g.wake = make(chan struct{}, g.limit*spec.Streams)
	g.active.Store(g.minimum)
	return g
}

// park blocks a worker without a connection for as long as the other workers are enough. So requests use the
// connections that are open, and a server that handles one connection at a time does not get a second one.
func (g *growth) park(busy *atomic.Int64) {
	g.mu.Lock()
	// active is lowered before busy is read, and occupy does the opposite, so one of them sees the other's change.
	if others := g.active.Add(-1); others < g.minimum || others < busy.Load() {
		g.active.Add(1)
		g.mu.Unlock()
		return
	}
	g.parked++
	g.mu.Unlock()
	<-g.wake
}

// note records that this many requests are open at the time now. Demand is remembered for one to two periods.
func (g *growth) note(busy int64, now, period time.Duration) {
	if now >= g.periodEnd {
		g.earlierPeak.Store(g.peak.Swap(busy))
		g.periodEnd = now + period
	} else if busy > g.peak.Load() {
		g.peak.Store(busy)
	}
}

// hasSurplus reports whether far more connections are open than were needed lately. They are closed, because a server
// with a thread for each connection would otherwise never recover from a stall.
func (g *growth) hasSurplus() bool {
	return g.active.Load() > g.minimum+2*max(g.peak.Load(), g.earlierPeak.Load())
}

// occupy counts a due request to the target. If it would have to wait for a connection, occupy wakes a parked worker or
// adds a link. Only the dispatcher calls it.
func (e *engine) occupy(t *target, due time.Duration) {
	e.inFlight.Add(1)
	busy, g := t.busy.Add(1), t.growth
	if busy > t.capacity {
		e.queued.Add(1)
	}
	if g == nil {
		return
	}
	g.note(busy, due, e.timeout)
	if busy <= g.active.Load() {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case t.busy.Load() <= g.active.Load():
	case g.parked > 0:
		g.parked--
		g.active.Add(1)
		g.wake <- struct{}{}
	case len(t.links) < g.limit && !g.refused.Load():
		g.active.Add(int64(e.options.Workload.Streams))
		e.work(t, t.add(e.options.Workload))
	}
}

// leave counts the end of a request that occupy has counted.
func (e *engine) leave(t *target) {
	e.inFlight.Add(-1)
	t.busy.Add(-1)
}

// work creates the workers of a link, and starts them if the run has started.
func (e *engine) work(t *target, l *link) {
	for range e.options.Workload.Streams {
		w := &worker{engine: e, target: t, link: l, part: e.parts, recorder: e.recorders[e.parts%e.shared]}
		e.parts++
		if e.employ == nil {
			e.workers = append(e.workers, w)
		} else {
			e.employ(w)
		}
	}
}
