package experiment

import "slices"

// Best returns the names of the rows that no other row beats. Rows that are worse than the control, or lack a figure,
// are not ranked. It returns nil unless two rows are.
func (t Table) Best() (best []string) {
	var ranked []Trial
	for i, row := range t.Rows() {
		if row.isRanked(i == 0) {
			ranked = append(ranked, *row.Trial)
		}
	}
	if len(ranked) < 2 {
		return nil
	}

	for _, trial := range ranked {
		beats := func(other Trial) bool { return Rank(t.Experiment, t.Control(), other, trial).Standing == Beats }
		if !slices.ContainsFunc(ranked, beats) {
			best = append(best, trial.Row())
		}
	}
	return best
}

func (row Row) isRanked(isControl bool) bool {
	if isControl { // a healthy lab is no design
		return row.Trial != nil && !row.Trial.Spared
	}
	return slices.Contains([]Outcome{Unchanged, Improved, TradeOff}, row.Verdict.Outcome)
}
