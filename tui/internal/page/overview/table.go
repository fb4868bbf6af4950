package overview

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// tableText returns the results of an experiment, and below them why the latest design has its result, or what was
// changed for it.
func (t *tryList) tableText(e format.Experiment, latest string, width, height int) panelText {
	table := t.Lab.Trials.Table(e)
	rows := table.Rows()
	text := panelText{title: styled.Bold(experiment.Heading(e, t.Lab.Trials.Recorded()), cell.Title)}
	for _, line := range table.Drawn(latest, t.Lab.Feed.Snapshot.Time).Lines(width) {
		var row styled.Row
		for _, span := range line {
			row = append(row, styled.Piece(span))
		}
		text.rows = append(text.rows, row)
	}

	at := slices.IndexFunc(rows, func(r experiment.Row) bool { return r.Label == latest })
	if at < 0 || rows[at].Trial == nil {
		return text
	}
	least := len(text.rows) + 1
	text.rows = append(text.rows, styled.Wrapped(cell.Plain, width, rows[at].Why, rows[at].Worth)...)

	diff, room := t.Lab.Trials.Diff(), max(height, least)-len(text.rows)
	if at > 0 && len(diff) > 0 && room > 0 {
		lines, _ := diffRows(diff, width, room)
		text.rows = append(text.rows, lines...)
	}

	text.least = len(text.rows)
	text.note = t.nextStep(table, *rows[at].Trial)
	return text
}

// nextStep says what a trial waits for, or what the user can do after it.
func (t *tryList) nextStep(table experiment.Table, latest experiment.Trial) string {
	e, trials := table.Experiment, t.Lab.Trials
	untried := slices.IndexFunc(table.Rows(), func(r experiment.Row) bool { return r.Trial == nil })

	switch {
	case !latest.Done() && slices.ContainsFunc(t.Lab.Actions.Unfinished(), (*action.Job).Redesigns):
		return "the design changes when this trial has ended"
	case !latest.Done():
		return ""
	case latest.Problem != "":
		return `"` + e.Label + `" repeats the trial`
	case !table.Control().Valid() && t.Lab.Design.Copy != "":
		return "to compare, run the original files: ddsctl lab apply " + t.Lab.Feed.Session.Lab
	case !table.Control().Valid():
		return `to compare, run "` + e.Label + `" again`
	case untried > 0 && e.Designs != nil:
		return `now try "` + e.Designs[untried].Label + `"`
	case trials.Recorded():
		return "with Docker, you can edit the design and get your own row"
	case trials.UnderWay():
		return "e edits the design, and gives it a row of its own"
	}
	return ""
}
