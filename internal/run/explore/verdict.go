package explore

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// This file turns the results of explorations into verdicts for CI: that of --fail-if-worse, and the cases of JUnit.

// NothingCompared explains a comparison of results that have no fault in common.
const NothingCompared = "no fault was measured both times, so nothing could be compared: " +
	"use the same lab, --only and --skip as for the earlier result"

// PassesGate reports whether the lab is known to be no worse than in the earlier result.
func PassesGate(r explore.Result, c explore.Comparison) bool {
	worse := slices.ContainsFunc(c.Changes, func(change explore.Change) bool { return change.Worse })
	return !worse && !Incomplete(r, c) && len(c.Compared) > 0
}

// Incomplete reports whether an invariant could not be measured after one of the compared faults.
func Incomplete(r explore.Result, c explore.Comparison) bool {
	return slices.ContainsFunc(c.Compared, func(t explore.Trial) bool { return len(unmeasured(r, t)) > 0 })
}

// Worse describes what has become worse about a fault.
func Worse(c explore.Comparison, t explore.Trial) []string {
	var texts []string
	for _, change := range c.Changes {
		if change.Worse && sameTrial(change.Trial, t) {
			texts = append(texts, fmt.Sprintf("%s: %s (before: %s)", change.About, change.Now, change.Was))
		}
	}
	return texts
}

// unmeasured returns the invariants that could not be measured after a fault. Those that another fault has broken
// were not checked either, but that is a finding of its own.
func unmeasured(r explore.Result, t explore.Trial) (names []string) {
	broken := map[string]bool{}
	for _, o := range r.Outcomes {
		for _, v := range o.Violations {
			broken[v.Invariant] = true
		}
		if sameTrial(o.Trial, t) {
			names = append(names, o.Unchecked...)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return broken[name] })
}

func sameTrial(a, b explore.Trial) bool { return a.Kind == b.Kind && a.Target == b.Target }
