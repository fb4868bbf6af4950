package experiment

import (
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/judge/impact"
	"github.com/ddsctl/ddsctl/labs/format"
)

// minChange is the part of the larger figure by which two trials must differ, whatever their noise. Each is a single
// run, and what a failure hits depends on its instant.
const minChange = 0.3

// Compare returns the effect of a design, or "" unless both trials are valid.
func Compare(e format.Experiment, control, t Trial) format.Effect {
	if !control.Valid() || !t.Valid() {
		return ""
	}

	change, larger := t.Value-control.Value, max(math.Abs(t.Value), math.Abs(control.Value))
	switch {
	case math.Abs(change) <= max(minChange*larger, math.Hypot(control.Noise, t.Noise)):
		return format.EffectNone
	case (change > 0) == (e.Better == "higher"):
		return format.EffectHelp
	}
	return format.EffectHarm
}

// Words returns how an effect is shown.
func Words(effect format.Effect) string {
	return map[format.Effect]string{
		format.EffectHelp: "better", format.EffectNone: "no clear difference", format.EffectHarm: "worse",
	}[effect]
}

// Text returns a value of an experiment's figure with its unit.
func Text(e format.Experiment, value float64) string { return figure.WithUnit(value, unitOf(e)) }

// Title returns the name of the figure, with the time that it covers.
func Title(e format.Experiment) string {
	window := figure.Duration(Window(e))
	switch {
	case e.Command != nil:
		return e.Figure
	case strings.HasPrefix(e.Value, "last("):
		return e.Figure + " after " + window
	}
	return e.Figure + " in " + window
}

// Table has the latest trial of each design of an experiment.
type Table struct {
	Experiment format.Experiment `json:"experiment"`
	Trials     []Trial           `json:"trials,omitempty"` // in the order in which they were first run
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
	// Effect is "" for the control, and unless the trial can be compared with it.
	Effect format.Effect
	// Why is the declared reason for the effect. It is "" if the design has had another effect than it should.
	Why string
	// Caveat is what the figure hides: a design may only look better because its requests fail.
	Caveat string
}

// Rows returns the declared designs, and then the others that were tried.
func (t Table) Rows() (rows []Row) {
	designs := Designs(t.Experiment)
	for _, trial := range t.Trials {
		if !slices.ContainsFunc(designs, func(d Design) bool { return d.Label == trial.Row() }) {
			designs = append(designs, Design{Candidate: format.Candidate{Label: trial.Row()}})
		}
	}

	for i, d := range designs {
		row := Row{Label: d.Label}
		if at := t.index(d.Label); at >= 0 {
			row.Trial = &t.Trials[at]
		}
		if row.Trial != nil && i > 0 {
			row.Effect = Compare(t.Experiment, t.Control(), *row.Trial)
		}
		if row.Effect != "" && row.Effect == d.Should {
			row.Why = d.Why
		}
		isOfStatuses := strings.HasPrefix(t.Experiment.Value, "status{") // then an error can be the right response
		if row.Effect == format.EffectHelp && !isOfStatuses {
			row.Caveat = moreFailures(t.Control(), *row.Trial)
		}
		rows = append(rows, row)
	}
	return rows
}

// moreFailures describes the failed requests of a trial if they are clearly more than the control's.
func moreFailures(control, t Trial) string {
	const minShare = 0.05
	share := func(t Trial) float64 { return float64(t.Failed) / float64(max(t.Requests, 1)) }

	more := control.Requests > 0 && share(t) > share(control)+minShare
	if more && impact.FailuresDiffer(share(t), float64(t.Requests), share(control), float64(control.Requests)) {
		return figure.Percent(share(t)) + " fail"
	}
	return ""
}
