package hostload

import "math"

// Kind is what has gone wrong in a Failure.
type Kind int

// The kinds of failures.
const (
	// Wrong is a result that no delay can cause: a lost write, a second owner, a wrong sum, or a lab in which nothing
	// has worked.
	Wrong Kind = iota
	// Unclear is an error that an expired timeout can have caused, but also a bug.
	Unclear
	// Late is a missed time limit, or work that a slow lab has not finished or has turned away.
	Late
	// Narrow is Late, for so few requests that chance can have caused it.
	Narrow
)

// Failure is something that did not hold.
type Failure struct {
	Kind Kind
	// Waits are those of ddsctl's own client and wire in the meantime.
	Waits Disturbance
	// Control is the same measurement without its faults. It may be nil.
	Control *Control

	withinWaits bool // a figure has missed its bound by no more than the waits can have changed it
}

// Control is the result of a measurement without faults. Failure is only read if the Outcome is Failed.
type Control struct {
	Outcome Outcome
	Failure Failure
}

// Weigh decides whether a busy machine excuses a failure. The first rule that applies counts.
func Weigh(f Failure) Outcome {
	switch {
	case f.Kind == Unclear && f.Waits.ExplainsFailure(): // a pass in another try could hide a bug
		return Doubtful
	case !f.late():
		return Failed
	case f.Waits.starved(), f.withinWaits: // ddsctl's own client was too slow as well
		return Excused
	case f.Control.tooSlow():
		return Excused
	case f.Waits.noticed(), f.Kind == Narrow: // one short wait can set off retries that overload a right solution
		return Missed
	}
	return Failed
}

// ExcusesLateness reports whether waits excuse any missed time limit.
func ExcusesLateness(waits Disturbance) bool {
	return Weigh(Failure{Kind: Late, Waits: waits}) == Excused
}

func (f Failure) late() bool { return f.Kind == Late || f.Kind == Narrow }

// tooSlow reports whether the machine has not shown that it can meet the time limit without any fault. On an idle
// machine, a control that fails is the fault of the learner's work.
func (c *Control) tooSlow() bool {
	if c == nil || c.Outcome == Held {
		return false
	}
	return c.Outcome != Failed || c.Failure.late() && c.Failure.Waits.noticed()
}

// Starving is a Disturbance that excuses whatever waits can excuse.
var Starving = Disturbance{Typical: starved, Longest: starved}

// Quantity is a kind of figure, by the way in which waiting changes it.
type Quantity int

// The quantities.
const (
	Other       Quantity = iota // it may change a little in either direction
	Latency                     // a median or mean in seconds, which rises
	TailLatency                 // a high percentile in seconds, which rises more
	Throughput                  // a rate, which falls
	SlowShare                   // a fraction of the requests, which rises
	FailedShare                 // a fraction of the requests, which rises if they time out or are turned away
)

// nearly is the part of its bound by which a figure of an unknown kind may be off for lack of time.
const nearly = 0.25

// Miss returns the failure of a figure that is on the wrong side of a bound.
func Miss(q Quantity, measured, bound float64, waits Disturbance) Failure {
	f, off := Failure{Waits: waits}, math.Abs(measured-bound)
	if isLate(q, measured, bound, waits.Backlog) {
		f.Kind = Late
	}
	switch q {
	case Latency, TailLatency:
		f.withinWaits = off < waits.Delay(q)
	case SlowShare, FailedShare:
		f.withinWaits = off < waits.lost()
	default:
		f.withinWaits = off < waits.lost()*math.Abs(bound)
	}
	return f
}

// Behind returns the failure of work that has reached only a fraction of the necessary speed. Another try sees the same
// work again, and cannot confirm the miss. So any noticeable waits excuse half of the speed, and long ones all of it.
func Behind(speed float64, waits Disturbance) Failure {
	f := Miss(Throughput, speed, 1, waits)
	f.withinWaits = (waits.noticed() && speed >= 0.5) || waits.Typical >= starving || waits.Longest >= stall
	return f
}

// isLate reports whether a slow lab misses a bound in this way. If no request has succeeded, the lab is broken and not
// slow, unless the requests have piled up.
func isLate(q Quantity, measured, bound float64, piledUp bool) bool {
	switch q {
	case Throughput:
		return measured <= bound && (measured > 0 || piledUp)
	case FailedShare:
		return measured >= bound && (measured < 1 || piledUp)
	case Other: // a bound of 0 or 1 asks whether something happens at all
		return bound > 1 && math.Abs(measured-bound) <= nearly*bound
	}
	return measured >= bound
}

// Explains reports whether the verdict on a figure is in doubt: its Miss is excused, or a latency has only reached a
// lower bound through the waits. holds gives the verdict on any figure.
func (d Disturbance) Explains(q Quantity, measured, bound float64, holds func(float64) bool) bool {
	if !holds(measured) {
		return Weigh(Miss(q, measured, bound, d)) == Excused
	}
	isLatency := q == Latency || q == TailLatency
	return isLatency && !holds(max(0, measured-d.Typical))
}
