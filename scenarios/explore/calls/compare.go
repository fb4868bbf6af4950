package calls

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// HasJudged reports whether a fault at a call between two services has a verdict.
func (r Result) HasJudged() bool {
	return slices.ContainsFunc(r.Outcomes, func(o Outcome) bool {
		ofUser := slices.ContainsFunc(r.Actions, func(a Recording) bool { return slices.Contains(a.Requests, o.Call) })
		return o.Verdict != expect.Unknown && !ofUser
	})
}

// comparison collects how a sweep differs from an earlier one.
type comparison struct{ gate.Comparison }

// Since compares a result with an earlier one, try by try.
func (r Result) Since(earlier Result) gate.Comparison {
	var c comparison
	e := earlier.alignedWith(r)
	for _, o := range r.Outcomes {
		c.addOutcome(e, o)
	}
	c.addMissingTries(e, r)
	c.addGaps(e, r)
	c.addMissingInvariants(e, r)

	if c.Passes() && !r.HasJudged() {
		c.Add(gate.Unjudged, "the sweep", "no fault at a call between two services has a verdict")
	}
	return c.Comparison
}

func (c *comparison) addOutcome(e earlierSweep, o Outcome) {
	was := e.expected(o.Try)
	switch {
	case was == nil && o.Verdict != expect.Fails:
	case was == nil && e.isNewCall(o.Try):
		c.Add(gate.AtNewTarget, o.Title(), o.Story())
	case was == nil:
		c.Add(gate.NewlyCovered, o.Title(), o.Story())
	case o.Verdict == expect.Unknown && !e.lacksEvidenceFor(o):
		c.Add(gate.Unjudged, o.Title(), o.Why)
	default:
		c.Compared = append(c.Compared, o.Title())
		added := slices.DeleteFunc(slices.Concat(o.Violations, e.overruledIn(*was, o)), func(v Violation) bool {
			return was.accepts(o, v)
		})
		regressed := slices.ContainsFunc(added, func(v Violation) bool { return e.rulesOut(*was, o, v) })
		if regressed || e.failsUser(*was, o) {
			c.Add(gate.Worse, o.Title(), fmt.Sprintf("%s (before: %s)", o.Story(), was.Story()))
		} else if len(added) > 0 {
			c.Add(gate.NewlyCovered, o.Title(), o.Story())
		} else if len(o.UnusualWrites) > 0 && !slices.Equal(o.UnusualWrites, was.UnusualWrites) {
			c.Add(gate.Remarkable, o.Title(), o.unusualWriteRemark())
		}
	}
}

// addMissingTries adds the tries that the earlier sweep has judged, and that were not made.
func (c *comparison) addMissingTries(e earlierSweep, r Result) {
	deselected := 0
	for _, was := range e.Outcomes {
		made := slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.is(was.Try) })
		untried := slices.IndexFunc(r.Untried, func(u Untried) bool { return u.is(was.Try) })
		switch now := r.recordingOf(was.Action); {
		case made, was.Verdict == expect.Unknown, now.Error != "": // addGaps reports the error
		case untried >= 0:
			c.Add(gate.Unjudged, was.Title(), r.Untried[untried].Why)
		case now.Action.Name == "":
			c.Add(gate.Unjudged, was.Action.Name, "no workload has this action")
		case slices.ContainsFunc(r.deselected, was.is):
			deselected++
		default:
			c.Add(gate.Unjudged, was.callTitle(), "the action no longer makes this call each time")
		}
	}

	if deselected > 0 {
		c.Add(gate.Uncompared, countTries(deselected), "left out by --only or --skip")
	}
}

// addGaps adds the actions that have stopped working, and the new calls without a verdict.
func (c *comparison) addGaps(e earlierSweep, r Result) {
	for _, a := range r.Actions {
		if before := e.recordingOf(a.Action).Error; a.Error != "" && (before == "" || before == OverBudget) {
			c.Add(gate.Unjudged, a.Action.Name, a.Error)
		}
		for _, call := range a.Calls {
			t := Try{Action: a.Action, Call: call}
			judged := func(o Outcome) bool { return o.sharesCall(t) && o.Verdict != expect.Unknown }
			if e.isNewCall(t) && !slices.ContainsFunc(r.Outcomes, judged) {
				c.Add(gate.Uncompared, t.callTitle(), "this call is new, and none of its tries was judged")
			}
		}
	}
}

// addMissingInvariants adds those that the earlier sweep has checked, and this one has not.
func (c *comparison) addMissingInvariants(e earlierSweep, r Result) {
	for _, name := range e.knownInvariants() {
		broken := slices.ContainsFunc(r.Uncounted, Violation{Invariant: name}.sameInvariant)
		switch {
		case slices.Contains(r.Invariants, name):
		case broken, slices.Contains(r.Unchecked, name):
			c.Add(gate.Unjudged, strconv.Quote(name), "this invariant is broken without a fault, or cannot be measured")
		default:
			c.Add(gate.Unjudged, strconv.Quote(name), "this invariant was removed or renamed")
		}
	}
}

// accepts reports whether an earlier outcome has a violation of a new one, in a form that is at least as bad.
func (o Outcome) accepts(now Outcome, v Violation) bool {
	if v.damagesData() && now.hidesErrorOf(o) {
		return false
	}
	return slices.ContainsFunc(o.Violations, func(known Violation) bool { return known.includes(v) })
}

// hidesErrorOf reports whether the user gets a success instead of the error of an earlier outcome. A kill races with
// the response, so it can have either.
func (o Outcome) hidesErrorOf(was Outcome) bool {
	return was.User.Failed() && !o.User.Failed() && !o.kind.Kills
}

// includes reports whether another violation is about the same rule, and about no further write.
func (v Violation) includes(other Violation) bool {
	if !v.sameInvariant(other) { // a repeated write breaks either rule, depending on what the response shows
		return v.repeatsWrite() && other.repeatsWrite()
	}
	return !slices.ContainsFunc(other.Writes, func(write string) bool { return !slices.Contains(v.Writes, write) })
}

// rulesOut reports whether the earlier sweep would have had a violation, if the system had been the same.
func (e earlierSweep) rulesOut(was, now Outcome, v Violation) bool {
	if e.lacksEvidenceFor(now) {
		return false
	}
	return e.couldFind(was, v) || now.hidesErrorOf(was)
}

// lacksEvidenceFor reports whether an outcome was revised because of a try that the earlier sweep has not judged.
func (e earlierSweep) lacksEvidenceFor(o Outcome) bool {
	return o.revealedBy != nil && e.judged(*o.revealedBy) == nil
}

// failsUser reports whether the user gets an error from a fault that the system used to survive. If the call had a
// finding or the try a remark, an honest error may be the fix.
func (e earlierSweep) failsUser(was, now Outcome) bool {
	hadFinding := slices.ContainsFunc(e.Outcomes, func(o Outcome) bool {
		return o.sharesCall(now.Try) && o.Verdict == expect.Fails
	})
	survived := was.User != nil && !was.User.Failed() && len(was.Remarks) == 0 && !hadFinding
	races := now.kind.Kills || now.Kind == wire.ActionDuplicate
	timeoutAdded := survived && was.User.Late && now.User.Failed() && now.User.Seconds < was.User.Seconds
	return survived && now.User.Failed() && !races && !timeoutAdded
}
