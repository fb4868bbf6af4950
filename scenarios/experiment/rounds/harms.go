package rounds

import (
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// rankedHarm is a harm that the guardrails have found in some pairs of rounds.
type rankedHarm struct {
	experiment.Harm

	finding Finding
}

// rankHarms applies the guardrails to every pair of rounds, in both directions. A harm that each side does to the other
// by turns is chance. A harm is ranked once as it is, and once more with only the pairs in which it is grave.
func (p Plan) rankHarms(control, own Side) (ranked []rankedHarm) {
	type pair struct{ control, own int }
	done, suffered := map[pair][]experiment.Harm{}, map[pair][]experiment.Harm{}
	withoutFault := experiment.HarmsWithoutFault(p.Experiment, &control.Healthy.Trial, &own.Healthy.Trial)
	for i, a := range control.Rounds {
		for j, b := range own.Rounds {
			usual, t := a.Trial, b.Trial
			usual.Healthy, t.Healthy = nil, nil
			done[pair{i, j}] = append(experiment.HarmsOf(p.Experiment, usual, t), withoutFault...)

			usual.Replies = nil // only the control's show what is usual
			suffered[pair{i, j}] = experiment.HarmsOf(p.Experiment, t, usual)

			for _, h := range done[pair{i, j}] {
				isKnown := func(other rankedHarm) bool { return other.Kind == h.Kind && other.Grave == h.Grave }
				if !slices.ContainsFunc(ranked, isKnown) {
					ranked = append(ranked, rankedHarm{Harm: h})
				}
			}
		}
	}

	for at, h := range ranked {
		isLike := func(other experiment.Harm) bool { return other.Kind == h.Kind && (other.Grave || !h.Grave) }
		ranked[at].finding = rank(len(own.Rounds), func(i, j int) int {
			switch {
			case slices.ContainsFunc(done[pair{i, j}], isLike):
				return -1
			case slices.ContainsFunc(suffered[pair{i, j}], isLike):
				return 1
			}
			return 0
		})
	}
	return ranked
}
