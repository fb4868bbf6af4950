package experiment

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Table has the latest trial of each design of an experiment.
type Table struct {
	Experiment format.Experiment `json:"experiment"`
	Trials     []Trial           `json:"trials,omitempty"` // those of undeclared designs are in the order of their rows
}

// With returns the table with a trial in its row.
func (t Table) With(trial Trial) Table {
	t.Trials = slices.Clone(t.Trials)
	if i := t.index(trial.Row()); i >= 0 {
		t.Trials[i] = trial
	} else {
		t.Trials = append(t.Trials, trial)
	}
	return t
}

func (t Table) index(row string) int {
	return slices.IndexFunc(t.Trials, func(trial Trial) bool { return trial.Row() == row })
}

// Control returns the trial that the others are compared with. It is not valid if there has been none.
func (t Table) Control() Trial {
	if i := t.index(Designs(t.Experiment)[0].Label); i >= 0 {
		return t.Trials[i]
	}
	return Trial{}
}

// Row is one design of a table.
type Row struct {
	Label string
	Trial *Trial // nil if the design has not been tried
	// Verdict compares the trial with the control's. It is Unknown for the control itself.
	Verdict Verdict
	// Versus compares an edit with the design that it has started from, unless that is the control.
	Versus string
	// Confirmed is true if the design has done what the experiment declares.
	Confirmed bool
	// Why is the declared reason for the effect, and Worth says when its price is worth paying. Both are "" unless the
	// row is Confirmed.
	Why, Worth string
}

// Rows returns the declared designs, and then the others that were tried.
func (t Table) Rows() (rows []Row) {
	designs := Designs(t.Experiment)
	for _, trial := range t.Trials {
		if !slices.ContainsFunc(designs, func(d Design) bool { return d.Label == trial.Row() }) {
			designs = append(designs, Design{Label: trial.Row()})
		}
	}

	for i, d := range designs {
		row := Row{Label: d.Label}
		if at := t.index(d.Label); at >= 0 {
			row.Trial = &t.Trials[at]
		}
		if row.Trial != nil && i > 0 {
			t.weigh(&row, d)
		}
		rows = append(rows, row)
	}
	return rows
}

func (t Table) weigh(row *Row, d Design) {
	e, control, trial := t.Experiment, t.Control(), *row.Trial
	row.Verdict = Weigh(e, control, trial)

	if at := t.index(trial.Base); at >= 0 && trial.Base != control.Row() && row.Verdict.Outcome != Unknown {
		row.Versus = Rank(e, control, trial, t.Trials[at]).Against(trial.Base)
	}

	if row.Confirmed, _ = Confirms(e, d, control, trial); !row.Confirmed {
		return
	}
	row.Why = d.Why
	if e.Price != nil && d.Should == format.EffectHelp {
		row.Worth = e.Price.Worth
	}
}
