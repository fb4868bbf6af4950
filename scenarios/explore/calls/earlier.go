package calls

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// currentRules is the revision of the rules in Result.Rules. Raise it if unchanged code can get a new finding, and tell
// earlierSweep.couldFind about it.
const currentRules = 1

// earlierSweep is the result with which a sweep is compared. The zero value has no tries.
type earlierSweep struct {
	Result
	hold time.Duration
}

// alignedWith returns an earlier result whose calls have the names that a new one uses.
func (r Result) alignedWith(now Result) earlierSweep {
	r.Outcomes = slices.Clone(r.Outcomes)
	for i, o := range r.Outcomes {
		r.Outcomes[i] = o.migrated()
		calls := now.recordingOf(o.Action).allCalls()
		if at := slices.IndexFunc(calls, o.Call.isUnnamed); at >= 0 && !slices.ContainsFunc(calls, o.Call.is) {
			r.Outcomes[i].Call = calls[at]
		}
	}
	return earlierSweep{r, now.hold}
}

// isUnnamed reports whether a call is another one without its table or key, as early versions have saved it.
func (c Call) isUnnamed(named Call) bool {
	return c.Name == "" && c.Link() == named.Link() && c.Operation == named.Operation && c.Number == named.ordinal
}

// recordingOf returns the zero value if a result has no action with that name.
func (r Result) recordingOf(a Action) Recording {
	for _, recording := range r.Actions {
		if recording.Action.Name == a.Name {
			return recording
		}
	}
	return Recording{}
}

func (r Recording) allCalls() []Call { return slices.Concat(r.Requests, r.Calls) }

// is reports whether two tries are the same, even if they come from different sweeps.
func (t Try) is(other Try) bool { return t.Kind == other.Kind && t.sharesCall(other) }

func (t Try) sharesCall(other Try) bool {
	return t.Action.Name == other.Action.Name && t.Call.is(other.Call)
}

// judged returns the outcome of a try, or nil if it has no verdict.
func (r Result) judged(t Try) *Outcome {
	for i, o := range r.Outcomes {
		if o.is(t) && o.Verdict != expect.Unknown {
			return &r.Outcomes[i]
		}
	}
	return nil
}

// expected is like judged, but a hang that was left out has the outcome of the late response that showed the timeout.
func (e earlierSweep) expected(t Try) *Outcome {
	if o := e.judged(t); o != nil || t.Kind != hang {
		return o
	}

	t.Kind = wire.ActionHoldResponse
	if o := e.judged(t); o != nil && (knowledge{held: o.User}).gaveUpWithin(e.hold) {
		return o
	}
	return nil
}

// isNewCall reports whether the call of a try is known not to have happened in the earlier sweep.
func (e earlierSweep) isNewCall(t Try) bool {
	was := e.recordingOf(t.Action)
	recorded := slices.ContainsFunc(was.allCalls(), func(c Call) bool { return c.is(t.Call) || c.isUnnamed(t.Call) })
	return was.Error == "" && !recorded && !slices.Contains(was.Irregular, t.Call.Words())
}

// knownInvariants returns the names of those that the earlier sweep has checked. The first version with sweeps has
// saved only those that broke.
func (e earlierSweep) knownInvariants() []string {
	names := slices.Clone(e.Invariants)
	for _, o := range e.Outcomes {
		for _, v := range o.Violations {
			if !v.isRule() && !slices.Contains(names, v.Invariant) {
				names = append(names, v.Invariant)
			}
		}
	}
	return names
}

// mayHaveChecked reports whether an earlier try was judged by an invariant, or is too old to show that.
func (e earlierSweep) mayHaveChecked(was Outcome, invariant string) bool {
	return slices.Contains(e.Invariants, invariant) || (len(e.Invariants) == 0 && was.User == nil)
}

// overruledIn returns the violations of the rules for writes that an outcome would have with only the invariants of
// the earlier try. A new invariant that breaks takes their place, and must not hide a regression that way.
func (e earlierSweep) overruledIn(was, now Outcome) (all []Violation) {
	isNew := func(v Violation) bool { return !v.isRule() && !e.mayHaveChecked(was, v.Invariant) }
	if !slices.ContainsFunc(now.Violations, isNew) {
		return nil
	}

	seen := now.evidence
	seen.run.violations = slices.DeleteFunc(slices.Clone(seen.run.violations), isNew)
	seen.checks = slices.DeleteFunc(slices.Clone(seen.checks), func(c dataCheck) bool {
		return !e.mayHaveChecked(was, c.invariant)
	})
	for _, f := range verdictOf(seen).flaws {
		if f.isAboutWrites() {
			all = append(all, f.Violation)
		}
	}
	return all
}

// couldFind reports whether an earlier try was looking for a violation, by its invariants and its version's rules.
func (e earlierSweep) couldFind(was Outcome, v Violation) bool {
	switch {
	case !v.isRule():
		return e.mayHaveChecked(was, v.Invariant)
	case e.Rules >= currentRules:
		return true
	case was.User == nil:
		return false
	case v.Invariant == NotCached:
		return was.User.Difference == ""
	case v.isAboutWrites():
		return len(e.Invariants) == 0
	}
	return true
}

// triesAmong returns those of some tries that the earlier sweep has judged. They keep its order, because a verdict can
// depend on the tries before it.
func (e earlierSweep) triesAmong(possible []Try) (tries []Try) {
	for _, o := range e.Outcomes {
		if at := slices.IndexFunc(possible, o.is); at >= 0 && o.Verdict != expect.Unknown {
			tries = append(tries, possible[at])
		}
	}
	for _, t := range possible {
		if e.judged(t) == nil && e.expected(t) != nil {
			tries = append(tries, t)
		}
	}
	return tries
}

// earlierFirst puts the tries of the earlier sweep before the planned ones, and then those at new calls.
func (s *sweeper) earlierFirst(planned, possible []Try) []Try {
	s.earlier = s.options.Earlier.alignedWith(s.result)
	first := s.earlier.triesAmong(possible)
	s.result.Untried = slices.DeleteFunc(s.result.Untried, func(u Untried) bool {
		return slices.ContainsFunc(first, u.is)
	})

	var atNewCalls, others []Try
	for _, t := range planned {
		switch {
		case slices.ContainsFunc(first, t.is):
		case s.earlier.isNewCall(t):
			t.leads = true
			atNewCalls = append(atNewCalls, t)
		default:
			others = append(others, t)
		}
	}
	return slices.Concat(first, atNewCalls, others)
}

// needsConfirmation reports whether an outcome fails the comparison in a way that a busy machine can cause, too.
func (e earlierSweep) needsConfirmation(o Outcome) bool {
	was := e.expected(o.Try)
	if was == nil || o.Verdict == expect.Fails {
		return false
	}
	return o.Verdict == expect.Unknown || e.failsUser(*was, o)
}
