package work

import (
	"maps"
	"slices"
	"time"
)

// This file compares two labs that have gone through the same fault. Each is the yardstick of the other.

// Absence is a call that a lab has not made again after the fault.
type Absence struct {
	Call

	// IsDue is true if the lab was still making the call when the fault began, and may not do without it. Otherwise,
	// the two labs differ in this call even without the fault, or a declaration excuses it.
	IsDue bool
	// IsDropped is true for a link that the lab did not use even before the fault, although the other lab does, and
	// although the lab declares the link or still runs the idle service at its end.
	IsDropped bool
	// IsSuspect is true if the other lab has made the call once after the fault, and never before. It may be a rare one
	// that becomes due if the other lab repeats it.
	IsSuspect bool
	// Missed is on how many occasions the lab should have made the call since the fault, to judge by the other lab.
	Missed float64
	// IsPeriodic is true if the other lab makes the call at equal intervals, so that its absence is no chance.
	IsPeriodic bool
}

// Yardstick is what a lab is compared with.
type Yardstick struct {
	Use

	// MayBypass reports whether the lab may do without some services.
	MayBypass func(services ...string) bool
	// Regular are the calls that the other lab is known to make again and again. The lab may owe them even if it was
	// not seen to make them before the fault.
	Regular Pace
}

// Pace has the longest time between two occasions of each call.
type Pace map[Call]time.Duration

// Learn adds the calls that a lab has kept making after the fault, for longer than it was watched before the fault.
// That leaves out the calls with which it only catches up.
func (p Pace) Learn(u Use) {
	for c, h := range u.calls {
		if times := h.after.times; len(times) > 1 && times[len(times)-1].Sub(times[0]) > u.Fault.Sub(u.Healthy) {
			p[c] = max(p[c], h.after.longestGap())
		}
	}
}

// LearnRare adds the calls that both labs have made only after the fault. The time until then is part of their pace.
func (p Pace) LearnRare(u, other Use) {
	for c, h := range u.calls {
		if h.before.count > 0 || h.after.count == 0 || !other.MadeAgain(c) {
			continue
		}
		if silence := h.after.times[0].Sub(u.Recovered); silence > u.Fault.Sub(u.Healthy) {
			p[c] = max(p[c], silence)
		}
	}
}

// Absent returns the calls of either lab that u has not made again, in order. It leaves out those that were only made
// while the fault lasted.
func (u Use) Absent(other Yardstick) (absent []Absence) {
	calls := slices.AppendSeq(slices.Concat(u.Calls(), other.Calls()), maps.Keys(other.Regular))
	slices.SortFunc(calls, Call.Compare)

	for _, c := range slices.Compact(calls) {
		t := u.traitsOf(c)
		wasMade := u.MadeBefore(c) || other.MadeBefore(c) || other.MadeAgain(c) || other.Regular[c] > 0
		if !wasMade || u.MadeAgain(c) || u.hasCompleted(c.From) {
			continue
		}

		a := Absence{Call: c, Missed: u.missed(c, other.Use), IsPeriodic: other.of(c).after.isPeriodic()}
		targets := slices.Concat(t.targets, other.traitsOf(c).targets)
		isExcused := t.isExcused || other.MayBypass(targets...) || slices.ContainsFunc(targets, u.Optional)
		if !isExcused && !u.hasMoved(c) && (c.IsLink() || !u.isPartial) {
			a.IsDue = u.wasStillMaking(c, other.Use) || u.mayHaveMadeUnseen(c, other)
			a.IsSuspect = !a.IsDue && !other.MadeBefore(c) && len(other.of(c).after.times) == 1
			a.IsDropped = !a.IsDue && u.hasDropped(c, other.Use)
		}
		absent = append(absent, a)
	}
	return absent
}

// missed returns on how many occasions the other lab has made a call again, less if u made it less often before.
func (u Use) missed(c Call, other Use) float64 {
	if !other.MadeAgain(c) {
		return 0
	}

	missed := float64(len(other.of(c).after.times))
	if own, usual := len(u.of(c).before.times), len(other.of(c).before.times); 0 < own && own < usual {
		missed *= float64(own) / float64(usual)
	}
	return missed
}

// wasStillMaking reports whether u was making a call until the fault began. A single call says nothing about when the
// next one is due, unless the other lab, which was watched for as long, shows that this is the usual pace.
func (u Use) wasStillMaking(c Call, other Use) bool {
	own, usual := u.of(c).before, other.of(c).before
	switch len(own.times) {
	case 0:
		return u.MadeBefore(c) && len(usual.times) <= 1
	case 1:
		return len(usual.times) <= 2
	}

	const slack = 2 * moment
	silence := u.Fault.Sub(own.times[len(own.times)-1])
	return silence <= 2*max(own.longestGap(), usual.longestGap())+slack || len(own.times) >= len(usual.times)
}

// mayHaveMadeUnseen reports whether u may have made a regular call of the other lab before the fault, although none was
// seen: the call is too rare for that period, or it had no name. A new call on the same link may have taken its place.
func (u Use) mayHaveMadeUnseen(c Call, other Yardstick) bool {
	gap := other.Regular[c]
	if gap == 0 || u.of(c).before.count > 0 {
		return false
	}

	for instead, h := range u.calls {
		if instead.Link() == c.Link() && len(h.after.times) > 1 && other.calls[instead] == nil {
			return false
		}
	}

	hasEnds := len(other.traitsOf(c).targets) == 0 || slices.ContainsFunc(other.traitsOf(c).targets, u.has)
	isRare := gap > u.Fault.Sub(u.Healthy) && other.of(c).before.count == 0 && u.has(c.From) && hasEnds
	return isRare || u.mayHaveMadeUnnamed(c, other.Use)
}

// mayHaveMadeUnnamed reports whether a call may be among those that only got their names from the new connections after
// the fault. It is not if the link's traffic was lower by that call's share.
func (u Use) mayHaveMadeUnnamed(c Call, other Use) bool {
	if unnamed := u.traitsOf(c).unnamed; unnamed.before.count == 0 || unnamed.after.count > 0 {
		return false
	}

	const minShare = 0.1 // of the link's calls, from which their lack shows in its traffic
	share := float64(other.of(c).after.count) / float64(max(other.of(c.Link()).after.count, 1))
	own, usual := float64(u.of(c.Link()).before.count), float64(other.of(c.Link()).before.count)
	return share < minShare || usual-own <= max(usual*share/2, 1)
}

// hasMoved reports whether a call now goes to another service of the same kind, such as a standby.
func (u Use) hasMoved(c Call) bool {
	for other, h := range u.calls {
		isSibling := other.From == c.From && other.Name == c.Name && other.To != c.To
		isNew := h.before.count == 0 && len(h.after.times) > 1 && u.of(c).before.count > 0
		if isSibling && isNew && u.traitsOf(other).kind == u.traitsOf(c).kind {
			return true
		}
	}
	return false
}

func (u Use) hasDropped(link Call, other Use) bool {
	isIdle := func(name string) bool { return u.has(name) && !u.Exercised(name) }
	targets := other.traitsOf(link).targets
	isLeftIdle := slices.ContainsFunc(targets, isIdle) && !slices.ContainsFunc(targets, u.Exercised)
	return link.IsLink() && other.of(link).before.count > 0 && (u.traitsOf(link).isDeclared || isLeftIdle)
}

// Latest returns the link whose calls have resumed last, and when. It only looks at links that were silent for longer
// than before the fault, by more than a margin. The time is zero if there is none.
func (u Use) Latest(margin time.Duration) (link Call, resumed time.Time) {
	for _, c := range u.Calls() {
		h := u.of(c)
		if !c.IsLink() || u.traitsOf(c).isExcused || len(h.before.times) < 3 || h.after.count == 0 {
			continue
		}

		first := h.after.times[0]
		if first.Sub(u.Recovered) > h.before.longestGap()+margin && first.After(resumed) {
			link, resumed = c, first
		}
	}
	return link, resumed
}
