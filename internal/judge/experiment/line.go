package experiment

import (
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/card"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs/format"
)

// Heading returns the title of an experiment's table. recorded is set if all of its rows come from a recording.
func Heading(e format.Experiment, recorded bool) string {
	heading := e.Label + ": " + Title(e)
	if recorded {
		return "recorded: " + heading
	}
	return heading
}

// Drawn returns the table as it is shown at a time, with one row highlighted.
func (t Table) Drawn(marked string, now time.Time) (drawn card.Table) {
	for i, row := range t.Rows() {
		line := row.drawn(t.Experiment, i == 0, now)
		line.Marked = row.Label == marked
		drawn = append(drawn, line)
	}
	return drawn
}

var effectInks = map[format.Effect]cell.Ink{
	format.EffectHelp: cell.Good, format.EffectNone: cell.Warn, format.EffectHarm: cell.Bad, "": cell.First,
}

func (row Row) drawn(e format.Experiment, isControl bool, now time.Time) card.Row {
	line, trial := card.Row{Label: row.Label, Ink: cell.Dim}, row.Trial
	show := func(value float64) { line.Value, line.Text = value, Text(e, value) }

	switch {
	case trial == nil:
		line.Remark = "not tried yet"
	case !trial.Done():
		line.Remark, line.Ink = progressOf(*trial, now), cell.Accent
		if n := len(trial.Counts); n > 0 {
			show(trial.Counts[n-1].Value)
		}
	case trial.Problem != "":
		line.Remark, line.Ink = "no result: "+trial.Problem, cell.Warn
	case row.Caveat != "":
		show(trial.Value)
		line.Remark, line.Ink = "but "+row.Caveat, cell.Warn
	default:
		show(trial.Value)
		line.Remark, line.Ink = Words(row.Effect), effectInks[row.Effect]
		if isControl {
			line.Remark = "the control"
		}
	}
	return line
}

func progressOf(t Trial, now time.Time) string {
	switch {
	case t.Began.IsZero():
		return "waiting for the lab to settle"
	case t.From.IsZero() || now.Before(t.From):
		return "the measurement is about to start"
	case now.Before(t.To):
		return figure.Duration(t.To.Sub(now).Truncate(time.Second)+time.Second) + " left"
	}
	return "finishing"
}
