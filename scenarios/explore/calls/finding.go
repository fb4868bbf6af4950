package calls

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// Finding is an invariant or a rule that breaks if a call of one action on one link goes wrong. Its Try is the most
// dangerous case.
type Finding struct {
	Text string `json:"text"`
	Try
	Violation
	// Repeated is false if the try could not be repeated, for example because the invariant stayed broken.
	Repeated bool `json:"repeated"`
	// Also are the other tries on the same link that have broken the same invariant. Those among them that were not
	// repeated are in Unconfirmed, too.
	Also        []Try `json:"also,omitempty"`
	Unconfirmed []Try `json:"unconfirmed,omitempty"`
	// Exchanges are the calls of the try. Diagram shows those that explain the finding.
	Exchanges []telemetry.Exchange `json:"exchanges"`
	Diagram   sequence.Diagram     `json:"-"`

	otherCalls []Finding // the first one of each further call in Also

	evidence   evidence
	invariants []format.Invariant
	timing     timing
	times      int // how often the fault must happen
	quiet      time.Duration
	aftermath  time.Duration // from the last step until the last call
	recovery   time.Duration // also the time of invariants without the key within
}

// finding returns the finding for a flaw. times is how often its try was repeated.
func (s *sweeper) finding(e evidence, seen flaw, repeated bool, times int) Finding {
	t, r := e.try, e.runBehind(seen.Violation)
	situation := t.Situation()
	switch {
	case seen.Invariant != WorksAgain || t.kind.lasting || t.Call.Cold:
		times = 1
	case times > 1:
		situation += fmt.Sprintf(" %d times", times)
	case repeated: // otherwise, earlier faults may have played a part
		situation += " just once"
	}
	return Finding{
		Text: fmt.Sprintf("%s: if %s, %s", t.Action.Name, situation, seen.effect),
		Try:  t, Violation: seen.Violation, Repeated: repeated,
		Exchanges: r.exchanges, Diagram: s.diagram(t, seen.Violation, r),
		evidence: e, invariants: s.invariants, timing: s.timingOf(t, hitTimeout), quiet: s.quiet, times: times,
		aftermath: r.active.Sub(r.stepsEnd), recovery: s.options.Recovery,
	}
}

// addFinding adds a finding to the result, or to an earlier one about the same invariant, action and link.
func (s *sweeper) addFinding(f Finding) {
	at := slices.IndexFunc(s.result.Findings, func(other Finding) bool {
		return other.sameInvariant(f.Violation) && other.Action == f.Action && other.Call.Link() == f.Call.Link()
	})
	if at < 0 {
		s.result.Findings = append(s.result.Findings, f)
		return
	}
	first := &s.result.Findings[at]
	same := func(t Try) bool { return t.place() == f.place() }
	if same(first.Try) || slices.ContainsFunc(first.Also, same) {
		return
	}
	if f.isHidden() && !first.isHidden() {
		f = first.replaceLead(f)
	}

	first.Also = append(first.Also, f.Try)
	if !f.Repeated {
		first.Unconfirmed = append(first.Unconfirmed, f.Try)
	}
	sameCall := func(other Finding) bool { return other.sharesCall(f.Try) }
	if !slices.ContainsFunc(first.PerCall(), sameCall) {
		first.otherCalls = append(first.otherCalls, f)
	}
}

// isHidden reports whether a finding is confirmed damage to the data of a user who has seen nothing but a success.
func (f Finding) isHidden() bool {
	return f.Repeated && f.damagesData() && !f.kind.lasting && !f.evidence.run.replies[0].Failed()
}

// replaceLead lets another case lead a finding, and returns the former one.
func (f *Finding) replaceLead(lead Finding) Finding {
	former := *f
	lead.Also = former.Also
	lead.Unconfirmed = former.Unconfirmed
	lead.otherCalls = slices.DeleteFunc(former.otherCalls, func(c Finding) bool { return c.sharesCall(lead.Try) })
	*f = lead

	former.Also = nil
	former.Unconfirmed = nil
	former.otherCalls = nil
	return former
}

// PerCall returns the finding, and one for each further call that has the same flaw. To fix one call does not fix the
// others, so each needs a scenario.
func (f Finding) PerCall() []Finding { return append([]Finding{f}, f.otherCalls...) }

// Name returns a name for the finding's scenario. It is the same in each sweep.
func (f Finding) Name() string { return explore.ScenarioName(f.Invariant + " " + f.Words()) }
