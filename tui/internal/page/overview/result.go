package overview

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// textRows returns the height of the open panel on a page, with its frame. Only an error makes it grow, because its
// reason matters more than the picture.
func (t *tryList) textRows(page cell.Region) int {
	const least, most = 9, 11
	if !t.open() {
		return 0
	}

	rows := min(max(page.H/3, least), most, page.H/2)
	if t.shown != nil && t.shown.Err != nil {
		rows = max(rows, min(len(t.panelText(page.W-listWidth, rows-frame).rows)+frame, page.H/2))
	}
	return rows
}

// frame is the number of rows or columns that the border of a panel takes.
const frame = 2

// drawText draws the open panel.
func (t *tryList) drawText(r cell.Region) {
	box := r.Panel("", "", false)
	text := t.panelText(box.W-frame, box.H)
	if text.title.Text != "" {
		r.Text(2, 0, " "+text.title.Text+" ", text.title.Style(), r.W-2*frame)
	}
	for y, row := range text.rows[:min(len(text.rows), max(box.H, 0))] {
		row.Draw(box.Sub(1, y, box.W-frame, 1))
	}

	edge, used := r.Sub(2, r.H-1, r.W-2*frame, 1), 0
	if more := text.omitted + max(len(text.rows)-box.H, 0); more > 0 {
		used = edge.Right(edge.W, 0, " o: "+plural.Count(more, "more line")+" ", cell.In(cell.Accent), edge.W)
	}
	if text.note != "" {
		edge.Text(0, 0, " "+text.note+" ", cell.In(cell.Accent), edge.W-used)
	}
}

// panelText is what the open panel shows.
type panelText struct {
	title   styled.Piece
	rows    []styled.Row
	omitted int    // lines that are not in rows
	note    string // for the bottom edge
}

// panelText describes the last action, or else the entry under the cursor.
func (t *tryList) panelText(width, height int) panelText {
	j := t.shown
	if e, found := t.tableOnDisplay(); found {
		return t.tableText(e, width, height)
	}
	if j == nil {
		rows := t.preview(t.current(), width)
		return panelText{title: styled.Bold(t.current().Label, cell.Title), rows: rows[:min(len(rows), height)]}
	}

	text := panelText{title: styled.Text("✓ "+j.Command(), cell.Title)}
	result := j.Result()
	var notes []styled.Row
	if all := result.Notes; len(all) > 0 {
		text.note = all[len(all)-1]
		notes = styled.Wrapped(cell.Warn, width, all[:len(all)-1]...)
	}

	switch {
	case !j.Done:
		text.title = styled.Text(string(t.Screen.Spinner())+" "+j.Command(), cell.Accent)
		progress := slices.Concat([]string{j.Entry.About}, screen.KeepLast(j.Lines, height), []string{j.Status})
		text.rows = screen.KeepLast(styled.Wrapped(cell.Dim, width, progress...), height)
		if j.Redesigns() {
			text.note = "switching: the figures are disturbed while nodes restart"
		}
	case j.Err != nil:
		text.title = styled.Text("✗ "+j.Command(), cell.Bad)
		if !j.Redesigns() {
			text.rows = styled.Wrapped(cell.Plain, width, screen.KeepLast(j.Lines, height)...)
			text.omitted = max(len(j.Lines)-height, 0)
		}
		text.rows = slices.Concat(text.rows, styled.Wrapped(cell.Bad, width, action.ErrorLines(j.Err)...), notes)
	case result.NoEffect != "":
		text.rows = styled.Wrapped(cell.Warn, width, "Your edit has no effect: "+result.NoEffect+".")
		text.note = ""
	case j.Redesigns():
		text.rows = notes
		if e, found := t.testOf(j); found && (text.note == "" || j.Entry.Label != "") {
			text.note = `"` + e.Label + `" tests this design`
		}
		lines, omitted := diffRows(result.Diff, width, height-len(text.rows))
		text.rows, text.omitted = append(text.rows, lines...), omitted
	case j.Changes():
		if _, isSwitch := t.Lab.Actions.State(j.Entry); j.Entry.Undo != "" && !isSwitch {
			text.note = "u undoes it"
		}
		printed := j.Lines
		if _, injects := j.Action.(action.Inject); injects { // the top line names its faults
			printed = nil
		}
		text.rows = slices.Concat(styled.Wrapped(cell.Plain, width, printed...),
			styled.Wrapped(cell.Dim, width, j.Entry.About))
	default:
		text.rows = outputRows(j, width, height)
	}
	return text
}

// testOf returns the experiment that would test the design of a switch or an edit, and false if there is none.
func (t *tryList) testOf(j *action.Job) (format.Experiment, bool) {
	if t.choosing() && t.current().hasRole {
		return t.current().role.Experiment, j.Undoable()
	}
	return t.Lab.Trials.Latest()
}

// tableOnDisplay returns the experiment whose table the panel shows: that of the last action if it is a trial or,
// without one, that of the entry under the cursor if it has a row.
func (t *tryList) tableOnDisplay() (format.Experiment, bool) {
	latest, found := t.Lab.Trials.Latest()
	switch {
	case t.shown != nil:
		return latest, found && t.shown.IsTrial()
	case t.playsTrial() || !t.choosing():
		return latest, t.playsTrial()
	}

	e := t.current()
	return e.role.Experiment, e.hasRole && len(t.Lab.Trials.Log(e.role.Experiment)) > 0
}

func (t *tryList) preview(e entry, width int) []styled.Row {
	command := e.Run
	state, isSwitch := t.state(e)
	switch on := state == action.On; {
	case e.isFailure() || (e.hasRole && t.Lab.Trials.Recorded()):
		measures := "an experiment that compares: " + experiment.Title(e.role.Experiment)
		return slices.Concat(styled.Wrapped(cell.Plain, width, e.About), styled.Wrapped(cell.Dim, width, measures))
	case e.hasRole && on:
		command = t.Lab.Design.SwitchCommand(e.role.Experiment.Designs[0].Variant)
	case e.hasRole:
		command = t.Lab.Design.SwitchCommand(e.Variant)
	case e.Variant != "" && on:
		command = t.Lab.Design.SwitchCommand("")
	case e.Variant != "":
		command = t.Lab.Design.SwitchCommand(e.Variant)
	case e.Undo != "" && on:
		command = e.Undo
	}

	rows := slices.Concat(styled.Wrapped(cell.Plain, width, e.About), styled.Wrapped(cell.Dim, width, "$ "+command))
	if e.Undo != "" && !isSwitch {
		rows = append(rows, styled.Wrapped(cell.Dim, width, "to undo it: "+e.Undo)...)
	}
	return rows
}

// outputRows returns what a command has printed, and its explanation if there is room.
func outputRows(j *action.Job, width, height int) []styled.Row {
	rows := styled.Wrapped(cell.Title, width, j.Lines...)
	if len(rows) == 0 {
		rows = []styled.Row{styled.Line("no output", cell.Dim)}
	}
	if about := styled.Wrapped(cell.Dim, width, j.Entry.About); len(rows)+len(about) <= height {
		rows = append(rows, about...)
	}
	return rows
}
