package rounds

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// gravity is how bad a harm is.
type gravity int

const (
	tolerable gravity = iota // a gain can be worth it
	grave                    // no gain makes up for it, if it is clear
	severe                   // a single round with it must not be overlooked
)

// harm is something that is worse in one round than in a round of the other side.
type harm struct {
	experiment.Harm

	gravity gravity
}

func (h harm) includes(other harm) bool { return h.Kind == other.Kind && h.gravity >= other.gravity }

// harmsOf compares two rounds: by the invariants, the recovery, and the guardrails with the fault and without it.
func (p Plan) harmsOf(usual, r Round) (harms []harm) {
	addSevere := func(text string) {
		harms = append(harms, harm{experiment.Harm{Text: text, Kind: text, Grave: true}, severe})
	}
	for k, i := range p.Invariants {
		if r.breaks(k) && !usual.breaks(k) {
			addSevere(breaking(i))
		}
	}
	if r.isBroken() && !usual.isBroken() {
		addSevere("it stays broken")
	}
	for _, a := range r.absent {
		if isMissed(a) && !usual.lacks(a.Call) {
			harms = append(harms, harmOfMissing(a))
		}
	}

	usual.Trial.Healthy, r.Trial.Healthy = &usual.Healthy.Trial, &r.Healthy.Trial
	for _, h := range experiment.HarmsOf(p.Experiment, usual.Trial, r.Trial) {
		switch {
		case h.IsSevere():
			harms = append(harms, harm{h, severe})
		case h.Grave:
			harms = append(harms, harm{h, grave})
		default:
			harms = append(harms, harm{h, tolerable})
		}
	}
	return harms
}

// harmOfMissing returns the harm of a call that only the other side has made again. If chance can explain that in one
// round, it only counts once it recurs.
func harmOfMissing(a work.Absence) harm {
	text := silenceOf(a.Call)
	h := harm{experiment.Harm{Text: text, Kind: text, Grave: true}, grave}
	if hasStopped(a) {
		h.gravity = severe
	}
	return h
}

// withoutReplies returns a round that is no yardstick for the content of responses.
func (r Round) withoutReplies() Round {
	healthy := *r.Healthy
	r.Trial.Replies, healthy.Trial.Replies, r.Healthy = nil, nil, &healthy
	return r
}

// rankedHarm is a harm that some pairs of rounds show. Its text says how often it came.
type rankedHarm struct {
	harm

	finding Finding
	rounds  []int // of the change, in which it stands out from a good part of the control's rounds
}

// pairs has the harms for each round of the control, and each round of the change.
type pairs [][][]harm

func (p pairs) show(h harm, control, own int) bool {
	return slices.ContainsFunc(p[control][own], func(other harm) bool { return other.includes(h) })
}

// rankHarms compares every pair of rounds in both directions, because a harm that each side does to the other by turns
// is chance. It ranks a harm once for each gravity in which it occurs, and returns the gravest ones first.
func (p Plan) rankHarms(control, own Side) (ranked []rankedHarm) {
	done, suffered := make(pairs, len(control.Rounds)), make(pairs, len(control.Rounds))
	for i, usual := range control.Rounds {
		for _, r := range own.Rounds {
			done[i] = append(done[i], p.harmsOf(usual, r))
			suffered[i] = append(suffered[i], p.harmsOf(r.withoutReplies(), usual))
		}
	}

	for _, h := range slices.Concat(slices.Concat(done...)...) {
		isKnown := func(other rankedHarm) bool { return other.Kind == h.Kind && other.gravity == h.gravity }
		if !slices.ContainsFunc(ranked, isKnown) {
			ranked = append(ranked, rankHarm(h, done, suffered))
		}
	}
	for i, h := range ranked {
		if slices.Contains(p.provenHarms(control, own), h.Kind) {
			ranked[i].finding = ClearlyWorse
		}
	}

	slices.SortStableFunc(ranked, func(a, b rankedHarm) int { return cmp.Compare(b.gravity, a.gravity) })
	return ranked
}

// rankHarm needs less evidence for a severe harm that the control has never shown. One such round is a suspicion that
// further good rounds do not clear. Min of them are proof, unless the control has done that harm to any round of the
// change: then the rounds vary so much that one side may have the worst few by chance.
func rankHarm(h harm, done, suffered pairs) rankedHarm {
	rounds, ranked := len(done), rankedHarm{harm: h}
	ranked.finding = rank(rounds, func(i, j int) (score int) {
		if done.show(h, i, j) {
			score--
		}
		if suffered.show(h, i, j) {
			score++
		}
		return score
	})

	unmatched, isOneSided := 0, true
	for j := range rounds {
		lost := 0
		for i := range rounds {
			if done.show(h, i, j) {
				lost++
			}
			isOneSided = isOneSided && !suffered.show(h, i, j)
		}

		if float64(lost) >= minLead*float64(rounds) {
			ranked.rounds = append(ranked.rounds, j)
		}
		if lost == rounds && h.gravity == severe {
			unmatched++
		}
	}

	if unmatched >= Min && isOneSided {
		ranked.finding = ClearlyWorse
	} else if unmatched > 0 {
		ranked.finding = min(ranked.finding, PerhapsWorse)
	}
	ranked.Text += fmt.Sprintf(" in %d of %d rounds", len(ranked.rounds), rounds)
	return ranked
}
