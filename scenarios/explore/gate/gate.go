// Package gate decides whether an exploration is no worse than an earlier one, its baseline. The exploration of nodes
// and links and the sweep of calls both report their differences to it. A comparison passes only what it has compared.
package gate

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Kind is a way in which an exploration differs from its baseline.
type Kind int

// The kinds of changes.
const (
	Worse        Kind = iota // a fault has a worse outcome
	Unjudged                 // a fault, a workload or an invariant of the baseline can no longer be judged
	AtNewTarget              // a node, a link or a call that is new has a finding
	NewlyCovered             // an old one has a finding that the baseline did not look for
	Remarkable               // something has changed that may be intended
	Uncompared               // the user has left something out, or the baseline does not have it
)

// Fails reports whether such a change fails the comparison.
func (k Kind) Fails() bool { return k != NewlyCovered && k != Remarkable && k != Uncompared }

// Change is a difference from the baseline.
type Change struct {
	Kind Kind
	// Subject names a fault, a workload, a call or an invariant.
	Subject string
	Detail  string
}

// Comparison is how an exploration differs from its baseline. It leaves out what has become better.
type Comparison struct {
	Changes []Change
	// Compared are the subjects of the faults that have a verdict in both.
	Compared []string
}

// Add notes a change, unless it is known already.
func (c *Comparison) Add(kind Kind, subject, detail string) {
	if change := (Change{kind, subject, detail}); !slices.Contains(c.Changes, change) {
		c.Changes = append(c.Changes, change)
	}
}

// Failures returns the changes that fail the comparison. To have compared nothing is one of them.
func (c Comparison) Failures() []Change {
	failures := slices.DeleteFunc(slices.Clone(c.Changes), func(change Change) bool { return !change.Kind.Fails() })
	if len(failures) == 0 && len(c.Compared) == 0 {
		return []Change{{Unjudged, "all faults", "nothing could be compared; use the same lab, --only and --skip"}}
	}
	return failures
}

// Passes reports whether the system is known to be no worse.
func (c Comparison) Passes() bool { return len(c.Failures()) == 0 }

// Cases returns a result for each subject that was compared or fails. They all hold exactly if the comparison passes.
func (c Comparison) Cases() (cases []expect.Result) {
	caseOf := func(subject string) *expect.Result {
		at := slices.IndexFunc(cases, func(r expect.Result) bool { return r.Text == subject })
		if at < 0 {
			at = len(cases)
			cases = append(cases, expect.Result{Text: subject, Verdict: expect.Holds, Expected: "no regression"})
		}
		return &cases[at]
	}
	join := func(a, b string) string { return strings.TrimPrefix(a+"; "+b, "; ") }

	for _, subject := range c.Compared {
		caseOf(subject)
	}
	for _, change := range c.Failures() {
		switch r := caseOf(change.Subject); {
		case change.Kind != Unjudged:
			r.Verdict, r.Measured = expect.Fails, join(r.Measured, change.Detail)
		case r.Verdict == expect.Holds:
			r.Verdict, r.Why = expect.Unknown, change.Detail
		default:
			r.Why = join(r.Why, change.Detail)
		}
	}
	return cases
}
