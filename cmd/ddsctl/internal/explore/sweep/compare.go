package sweep

import (
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// HasJudged reports whether a fault at a call between two services has a verdict.
func (r Result) HasJudged() bool {
	return slices.ContainsFunc(r.Outcomes, func(o Outcome) bool {
		ofUser := slices.ContainsFunc(r.Actions, func(a Recording) bool { return slices.Contains(a.Requests, o.Call) })
		return o.Verdict != expect.Unknown && !ofUser
	})
}

// Has reports whether a result has a finding about the same invariant or rule at the call of a try. The kind of fault
// does not matter, because the budget decides which kinds are tried.
func (r Result) Has(t Try, v Violation) bool {
	sameCall := func(other Try) bool { return other.Action.Name == t.Action.Name && other.Call.isLike(t.Call) }
	return slices.ContainsFunc(r.Findings, func(f Finding) bool {
		return f.sameInvariant(v) && (sameCall(f.Try) || slices.ContainsFunc(f.Also, sameCall))
	})
}

// NewSince returns the findings that an earlier result does not have, one for each call.
func (r Result) NewSince(earlier Result) (all []Finding) {
	for _, f := range r.Findings {
		all = append(all, f.PerCall()...)
	}
	return slices.DeleteFunc(all, func(f Finding) bool { return earlier.Has(f.Try, f.Violation) })
}
