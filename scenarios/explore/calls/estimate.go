package calls

import "time"

// What a try takes besides its users and its waits.
const (
	faultCost     = 500 * time.Millisecond // to inject and to heal
	invariantCost = time.Second
	restartCost   = 8 * time.Second
)

// estimate returns how long some tries take if they find nothing.
func (s *sweeper) estimate(tries []Try) (total time.Duration) {
	for _, t := range tries {
		if skips, _ := s.skipsHang(t); skips {
			continue
		}
		c := s.controls[t.Action]
		user, quiet := c.usual.Typical(), s.quietAfter(*c)
		round := min(roundReaders*user, roundLength+user)
		total += faultCost + user + round + 2*quiet
		if t.Action.preparing > 0 {
			total += 2*c.preparation + quiet
		}
		if len(s.invariants) > 0 {
			total += invariantCost
		}
		hasData := len(s.invariants) > 0 || len(c.usualWrites) > 0
		if hasData && t.hasOneRequest() && !t.kind.onlyDelays() { // the user may try again
			total += user + 2*quiet
		}
		switch {
		case t.Call.Cold:
			total += restartCost + 2*t.Call.startup
		case t.kind.Kills:
			total += restartCost
		case t.kind.endless:
			total += usualTimeout
		case t.kind.holds():
			total += s.options.Hold
		case t.kind.lasting:
			total += 2 * outageUsers * (user + c.preparation)
		}
	}
	return total
}

// runsOutOfTime reports whether the budget has no room for the next of some tries besides all those that lead.
func (s *sweeper) runsOutOfTime(tries []Try) bool {
	if s.options.Budget == 0 || tries[0].leads || s.overBudget() {
		return false
	}
	needed := s.estimate(tries[:1])
	for i, t := range tries {
		if t.leads {
			needed += s.estimate(tries[i : i+1])
		}
	}
	return s.seen.Now().Add(needed).Sub(s.result.Start) >= s.options.Budget
}
