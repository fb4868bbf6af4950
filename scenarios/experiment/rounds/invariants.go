package rounds

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// proofRounds is the number of rounds in which only the change must break an invariant for that to be proof. An
// invariant is an exact check, so it needs no test against the spread between the rounds.
const proofRounds = 2

// breaking returns the harm of a broken invariant.
func breaking(i format.Invariant) string { return `it breaks "` + i.Name + `"` }

// provenHarms returns the harms of the invariants that the change has broken repeatedly, and the control never.
func (p Plan) provenHarms(control, own Side) (harms []string) {
	for k, i := range p.Invariants {
		breaks := func(r Round) bool { return r.breaks(k) }
		isChecked := func(r Round) bool { return r.whyUnchecked(k) == "" }
		breaksInControl := slices.ContainsFunc(slices.Concat(control.Rounds, control.SetAside), breaks)
		if own.count(breaks) >= proofRounds && !breaksInControl && control.count(isChecked) >= proofRounds {
			harms = append(harms, breaking(i))
		}
	}
	return harms
}

// breaks reports whether the Plan's invariant with an index was broken after the round.
func (r Round) breaks(k int) bool { return r.whyUnchecked(k) == "" && r.Invariants[k].Excess > 0 }

// whyUnchecked returns why an invariant has no reading, or "".
func (r Round) whyUnchecked(k int) string {
	switch {
	case k >= len(r.Invariants):
		return "it was not measured"
	case r.Invariants[k].Err != nil:
		return r.Invariants[k].Err.Error()
	}
	return ""
}

// checksData reports whether an invariant looks into the project. One about a figure cannot see what is stored.
func (p Plan) checksData() bool {
	return slices.ContainsFunc(p.Invariants, func(i format.Invariant) bool { return i.Command != nil })
}

// invariantNotes reports the invariants that have not held in every round. A change only passes if all of them have,
// also if the control is no better: its violation could hide a worse one.
func (p Plan) invariantNotes(control, own Side) (notes []Note) {
	for k, i := range p.Invariants {
		breaks := func(r Round) bool { return r.breaks(k) }
		violation := func(s Side, at int) string {
			return fmt.Sprintf(`The invariant "%s" was broken in %d of %d rounds of %s. Round %d measured: %s.`,
				i.Name, s.count(breaks), len(s.Rounds), s.Label, at+1, s.Rounds[at].Invariants[k].Measured)
		}

		if at := slices.IndexFunc(own.Rounds, breaks); at >= 0 {
			notes = append(notes, Note{Text: violation(own, at), doubt: `both sides break "` + i.Name + `"`})
		}
		if at := slices.IndexFunc(control.Rounds, breaks); at >= 0 {
			notes = append(notes, Note{Text: violation(control, at)})
		}

		for at, r := range own.SetAside {
			if r.breaks(k) && !control.SetAside[at].breaks(k) {
				notes = append(notes, Note{doubt: breaking(i) + " in a round that did not count", Text: fmt.Sprintf(
					`Only %s broke the invariant "%s" in a round that was disturbed (not-counted-%d). It measured: %s.`,
					own.Label, i.Name, at+1, r.Invariants[k].Measured)})
			}
		}

		if at := slices.IndexFunc(own.Rounds, func(r Round) bool { return r.whyUnchecked(k) != "" }); at >= 0 {
			notes = append(notes, Note{doubt: `"` + i.Name + `" was not checked`, Text: fmt.Sprintf(
				`The invariant "%s" could not be checked in round %d of %s: %s.`,
				i.Name, at+1, own.Label, own.Rounds[at].whyUnchecked(k))})
		}
	}
	return notes
}
