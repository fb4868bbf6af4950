package traffic

import (
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// change applies a valid change.
func (e *engine) change(c workload.Change) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.is == Ending || e.is == Ended || e.is == Failed {
		return ErrOver
	}
	spec := e.spec
	if c.Mix != nil {
		spec = c.WithMix(spec)
	}
	if c.Keys != nil {
		spec.Keys = c.Keys.WithDefaults()
	}
	if c.Values != nil {
		spec.Values = c.Values.WithDefaults()
	}
	spec = spec.WithDefaults()
	spec.Arrival = e.spec.Arrival // a rate of 0 is not a missing one here
	if c.Mix != nil || c.Keys != nil || c.Values != nil {
		p, err := newPlan(spec, e.targets, e.labels)
		if err != nil {
			return err
		}
		e.plan.Store(p)
	}
	if arrival, silent := ArrivalAfter(spec.Arrival, c); arrival != nil || silent {
		if arrival != nil {
			spec.Arrival = *arrival
		} else {
			spec.Arrival = steady(spec.Arrival, 0)
		}
		e.arrival, e.silenced = arrival, silent
	}
	e.spec = spec
	e.rate.Store(fixedRate(spec))
	e.changed.Store(true)
	e.collector.changed.Store(true)
	if c.Pause != nil && *c.Pause != e.paused.Load() {
		e.setPaused(*c.Pause)
	}
	if (e.silenced || e.paused.Load()) && e.scheduled.Load() > 0 {
		e.interrupted.Store(true)
	}
	if e.pacer != nil {
		e.pacer.wake()
	}
	return nil
}

// ArrivalAfter returns the arrival process that a change asks for. It returns nil if the change does not concern
// arrivals, and sets silent if no more requests become due.
func ArrivalAfter(now workload.Arrival, c workload.Change) (arrival *workload.Arrival, silent bool) {
	switch {
	case c.Arrival != nil:
		full := c.Arrival.WithDefaults()
		return &full, false
	case c.Rate == nil:
		return nil, false
	case *c.Rate == 0:
		return nil, true
	}
	return new(steady(now, *c.Rate)), false
}

// steady returns the arrivals with a fixed rate that replace the given ones.
func steady(now workload.Arrival, rate float64) workload.Arrival {
	if now.Process == workload.ProcessPoisson {
		return workload.Arrival{Process: workload.ProcessPoisson, Rate: rate}
	}
	return workload.Arrival{Process: workload.ProcessConstant, Rate: rate}
}

// setPaused stops or releases the workers of a closed loop. The dispatcher of an open loop reads paused itself. The
// caller holds the lock.
func (e *engine) setPaused(paused bool) {
	e.paused.Store(paused)
	if paused {
		e.resumed = make(chan struct{})
	} else {
		close(e.resumed)
	}
	switch {
	case paused && e.is == Running:
		e.is = Paused
	case !paused && e.is == Paused:
		e.is = Running
	}
}

func (e *engine) resume() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.paused.Load() {
		e.paused.Store(false)
		close(e.resumed)
	}
}

// held returns a channel that is closed while requests may be sent.
func (e *engine) held() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.resumed
}

// orders are the changes that concern the dispatcher.
type orders struct {
	arrival  *workload.Arrival // the new process, or nil if it is unchanged
	silenced bool
	paused   bool
}

// ordered returns the changes since the last call.
func (e *engine) ordered() orders {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.changed.Store(false)
	o := orders{arrival: e.arrival, silenced: e.silenced, paused: e.paused.Load()}
	e.arrival = nil
	e.silenced = false
	return o
}
