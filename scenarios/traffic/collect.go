package traffic

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// collector gathers the results of the recorders, window by window, and keeps the totals and the series.
type collector struct {
	engine    *engine
	gathering sync.Mutex // serializes the ends of windows; locked before mu
	over      bool       // the last window has ended
	window    *tally     // results of the last window
	second    *tally     // results of the current second so far
	book      due.Book

	mu       sync.Mutex
	whole    *tally
	periods  []*period // those that are being measured
	series   []Point
	latest   telemetry.Traffic
	steadier telemetry.Steadier
	changed  atomic.Bool   // the workload was changed in this window
	seen     totals        // at the end of the last window
	started  totals        // at the start of the current second
	secondAt time.Duration // start of the current second
	until    time.Duration // end of the last window
}

// totals are counts since the start.
type totals struct{ scheduled, dropped, queued uint64 }

func newCollector(e *engine, s shape) *collector {
	return &collector{engine: e, window: newTally(s), second: newTally(s), whole: newTally(s), latest: e.emptyTraffic()}
}

// run gathers every window until ctx ends, and then gathers the rest.
func (c *collector) run(ctx context.Context) {
	var ticks <-chan time.Time
	if !c.engine.options.OnDemand {
		tick := time.NewTicker(c.engine.options.Window)
		defer tick.Stop()
		ticks = tick.C
	}
	for {
		select {
		case <-ticks:
			c.gather(false)
		case <-ctx.Done():
			c.gather(true)
			return
		}
	}
}

func (e *engine) totals() totals {
	return totals{scheduled: e.scheduled.Load(), dropped: e.dropped.Load(), queued: e.queued.Load()}
}

// gather ends a window.
func (c *collector) gather(last bool) {
	c.gathering.Lock()
	defer c.gathering.Unlock()
	if c.over {
		return
	}
	c.over = last
	e := c.engine
	c.window.reset()
	now, so := e.clock.now(), e.totals()
	e.expire(now)
	for _, r := range e.recorders { // the dispatcher's is the last, so no request ends before it has begun
		r.take(c.window, &c.book)
	}
	c.mu.Lock()
	c.whole.merge(c.window)
	c.second.merge(c.window)
	for _, p := range c.periods {
		p.add(c.window, now, so, last)
	}
	c.latest = c.describe(now-c.until, so)
	c.latest.Due = c.book.Report(e.clock.start, now)
	if e.options.OnDemand {
		c.steady(now - c.until)
	}
	c.seen, c.until = so, now
	if now-c.secondAt >= time.Second-e.options.Window/2 || last {
		c.closeSecond(now, so)
	}
	latest := c.latest
	c.mu.Unlock()
	if e.options.Observe != nil {
		e.options.Observe(latest)
	}
}

// steady adds the figures of a longer period to the window that has just ended. The caller holds the lock.
func (c *collector) steady(took time.Duration) {
	latencies := map[string][]telemetry.Bucket{}
	for _, part := range c.window.splits(c.engine.targets) {
		latencies[part.name] = bars(part.latency)
	}
	latencies[""] = bars(c.window.latency)
	c.latest.Steady = c.steadier.Add(c.latest, took, latencies)
	if c.changed.Swap(false) {
		c.steadier.Changed(0)
	}
}

// closeSecond appends the current second to the series. The caller holds the lock.
func (c *collector) closeSecond(now time.Duration, so totals) {
	took := now - c.secondAt
	if took <= 0 {
		return
	}
	t := c.second
	point := Point{
		At: c.secondAt, Seconds: took.Seconds(), Scheduled: so.scheduled - c.started.scheduled, Dropped: so.dropped - c.started.dropped,
		Sent: t.sent, Succeeded: t.succeeded, Failed: t.failed, InFlight: int(c.engine.inFlight.Load()), Latency: latencyOf(t.latency), Errors: kindCounts(t.errors),
	}
	if len(c.series) >= c.engine.options.Seconds {
		c.series = append(c.series[:0], c.series[1:]...)
	}
	c.series = append(c.series, point)
	c.secondAt, c.started = now, so
	t.reset()
}

func (c *collector) last() telemetry.Traffic {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.latest
}
