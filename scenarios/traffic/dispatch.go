package traffic

import (
	"context"
	"math"
	"runtime"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/internal/generate"
)

// dispatcher decides when the requests of an open loop become due.
type dispatcher struct {
	engine   *engine
	schedule *generate.Schedule // nil while no requests become due
	base     time.Duration      // start of the schedule; every pause moves it back
	due      time.Duration      // time of the next request
	gap      time.Duration      // time between the next request and the previous one
	turn     int
	oversee  time.Duration // how late the pacer wakes up, on average
	paused   bool
	since    time.Duration // start of the pause
}

func newDispatcher(e *engine) *dispatcher {
	spec := e.workload()
	return &dispatcher{engine: e, schedule: generate.NewSchedule(spec.Arrival, spec.Seed),
		oversee: 50 * time.Microsecond}
}

// run dispatches requests as they become due, until the duration has passed, the schedule ends, or ctx ends.
func (d *dispatcher) run(ctx context.Context) {
	e := d.engine
	more := d.advance()
	for ctx.Err() == nil {
		now := e.clock.now()
		more = d.obey(now, more)
		switch end := e.duration; {
		case e.enough():
			e.nextDue = d.due // the last request has as much time as the others, so that the rate is right
			return
		case d.paused || d.schedule == nil || !more && end != math.MaxInt64 || d.due >= end:
			if now >= end {
				return
			}
			e.pacer.wait(end - now) // or until a change
		case !more:
			return // the end of a trace
		case d.due > now:
			d.sleep(now)
		default: // also after the end: requests that were due before it are sent, even if this machine is late
			e.dispatched.begin(d.due, now)
			d.offer()
			more = d.advance()
		}
	}
}

// advance finds the time of the next request.
func (d *dispatcher) advance() bool {
	if d.schedule == nil {
		return false
	}
	at, ok := d.schedule.Next()
	if ok {
		before := d.due
		d.due = d.base + at
		d.gap = d.due - before
	}
	return ok
}

// obey applies changes.
func (d *dispatcher) obey(now time.Duration, more bool) bool {
	if !d.engine.changed.Load() {
		return more
	}
	orders := d.engine.ordered()
	if orders.paused != d.paused {
		d.paused = orders.paused
		if d.paused {
			d.since = now
		} else { // the schedule continues where it stopped
			d.base += now - d.since
			d.due += now - d.since
		}
	}
	switch {
	case orders.silenced:
		d.schedule = nil
		return false
	case orders.arrival != nil:
		d.schedule = generate.NewSchedule(*orders.arrival, d.engine.workload().Seed)
		d.base, d.due, d.since = now, now, now
		return d.advance()
	}
	return more
}

// quantum is the minimum sleep of the dispatcher. If requests are due more often, it sends several at a time, each at
// most this late, instead of keeping a processor busy with falling asleep.
const quantum = 50 * time.Microsecond

// sleep waits for the next request. The pacer wakes up a little late, so sleep asks it to wake up that much earlier and
// polls the clock for the rest. Polling takes at most a sixteenth of the time between two requests, to leave the
// processor to the workers.
func (d *dispatcher) sleep(now time.Duration) {
	const share = 16
	if d.gap < quantum {
		d.engine.pacer.wait(max(d.due-now, quantum))
		return
	}
	early := max(min(d.oversee+d.oversee/2, d.gap/share), 0)
	until := d.due - early
	if until > now {
		d.engine.pacer.wait(until - now)
		woke := d.engine.clock.now()
		if late := woke - until; late >= 0 {
			d.oversee += (min(late, 200*time.Microsecond) - d.oversee) / 16
		}
		return // this may be a change: check again
	}
	for d.engine.clock.now() < d.due {
		runtime.Gosched()
	}
}

// offer hands a due request to the next target, or drops it if too many are in flight.
func (d *dispatcher) offer() {
	e := d.engine
	e.scheduled.Add(1)
	if e.inFlight.Load() >= int64(e.options.Workload.MaxInFlight) {
		e.dropped.Add(1)
		e.dispatched.drop(d.due)
		return
	}
	t := e.targets[d.turn]
	e.occupy(t, d.due)
	d.turn++
	if d.turn == len(e.targets) {
		d.turn = 0
	}
	t.queue.put(d.due)
}
