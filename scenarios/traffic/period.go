package traffic

import (
	"context"
	"slices"
	"time"
)

// period collects the results of some consecutive windows. The collector's lock protects it.
type period struct {
	tally  *tally        // nil until its first window begins
	from   time.Duration // since the start of the run
	before totals        // at that time
	length time.Duration // the minimum
	full   chan struct{} // receives a value when it is long enough
}

// add counts a window that has just ended. The first one is left out, because it began before the period.
func (p *period) add(window *tally, now time.Duration, so totals, last bool) {
	if p.tally == nil {
		p.tally, p.from, p.before = newTally(window.shape), now, so
	} else {
		p.tally.merge(window)
	}
	if now-p.from >= p.length || last {
		select {
		case p.full <- struct{}{}:
		default:
		}
	}
}

// Measure waits for about the given time, or until the run ends, and returns a report of that time only. It does not affect
// the run or its totals. It returns ErrOver if the run is neither running nor paused.
func (r *Run) Measure(ctx context.Context, length time.Duration) (Report, error) {
	c := r.engine.collector
	p := &period{length: max(1, length-r.engine.options.Window/2), full: make(chan struct{}, 1)}
	c.mu.Lock()
	c.periods = append(c.periods, p)
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.periods = slices.DeleteFunc(c.periods, func(other *period) bool { return other == p })
	}()
	// Checked after the period was added, so that it cannot miss the last window.
	if state := r.State(); state != Running && state != Paused {
		return Report{}, ErrOver
	}
	select {
	case <-p.full:
		return r.engine.reportOf(p), nil
	case <-ctx.Done():
		return Report{}, ctx.Err()
	}
}
