package rounds

import "slices"

const (
	// Min is the number of rounds from which a difference can be clear. If a figure jumps between two levels by chance,
	// four rounds put one side at each level once in 128 runs, which is too often for three figures.
	Min = 5
	// Max is the number of rounds after which an experiment ends in any case.
	Max = 12

	// maxChance is how often chance may explain a clear gain. It is low, because the rule is applied to several
	// figures after every round. A side that wins every pair does not need it.
	maxChance = 0.002
	// maxFalseBlame is the same for a clear harm, which the guardrails look for in many more ways. A harm prevents a
	// pass long before it is clear, so this only decides whether the change is also called worse.
	maxFalseBlame = 0.0005
	// maxOversight is how often one look at the rounds may rule out a large harm that is real.
	maxOversight = 0.1
	// minLead is the share of the pairs by which a side must lead for more rounds to be worth their time.
	minLead = 0.4
)

// Finding is what the rounds say about one figure or one harm.
type Finding int

// The findings, from the worst to the best.
const (
	ClearlyWorse Finding = iota - 2
	PerhapsWorse
	Level
	PerhapsBetter
	ClearlyBetter
)

// rank compares each round of the working tree with each round of the control, as the Mann-Whitney test does. score
// returns 1 if the working tree's round is better, -1 if it is worse, and 0 if they hardly differ.
func rank(rounds int, score func(control, own int) int) Finding {
	lead := 0
	for control := range rounds {
		for own := range rounds {
			lead += score(control, own)
		}
	}

	if lead < 0 {
		return -findingOf(rounds, -lead, maxFalseBlame)
	}
	return findingOf(rounds, lead, maxChance)
}

func findingOf(rounds, lead int, chance float64) Finding {
	switch {
	case rounds >= Min && lead > 0 && lead >= clearLead(rounds, chance):
		return ClearlyBetter
	case lead > 0 && float64(lead) >= minLead*float64(rounds*rounds):
		return PerhapsBetter
	}
	return Level
}

// clearLead returns the lowest lead that one of two equal sides only gets with a small chance.
func clearLead(rounds int, small float64) int {
	return rounds*rounds - 2*toleratedLosses(rounds, small)
}

// rulesOut is a test of non-inferiority. If a change did a harm of some size, half of the pairs of rounds would show at
// least that much. It reports whether clearly fewer do.
func rulesOut(rounds int, shows func(control, own int) bool) bool {
	pairs := 0
	for control := range rounds {
		for own := range rounds {
			if shows(control, own) {
				pairs++
			}
		}
	}
	return pairs <= toleratedLosses(rounds, maxOversight)
}

// toleratedLosses returns the number of lost pairs up to which one of two equal sides only gets with a small chance.
func toleratedLosses(rounds int, small float64) int {
	ways, total := orders(rounds), 0.0
	for _, count := range ways {
		total += count
	}

	chance := 0.0
	tooLikely := slices.IndexFunc(ways, func(count float64) bool {
		chance += count / total
		return chance > small
	})
	return max(tooLikely-1, 0)
}

// orders counts the ways to order the rounds of two sides, by the number of pairs that one side loses. These are the
// coefficients of a Gaussian binomial.
func orders(rounds int) []float64 {
	ways := make([]float64, rounds*rounds+1)
	ways[0] = 1

	for k := 1; k <= rounds; k++ {
		for lost := len(ways) - 1; lost >= rounds+k; lost-- {
			ways[lost] -= ways[lost-rounds-k]
		}
		for lost := k; lost < len(ways); lost++ {
			ways[lost] += ways[lost-k]
		}
	}
	return ways
}
