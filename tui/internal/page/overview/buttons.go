package overview

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

const (
	minTryHeight  = 16 // of the terminal
	minResultRows = 4
	entryWidth    = 26 // the longest label with its cursor and its symbol
)

// draw draws the panel at the bottom of a region, and returns the rest.
func (t *tryList) draw(r cell.Region) cell.Region {
	if !t.open() && (len(t.Lab.Entries()) == 0 || t.Screen.Height < screen.LiveHeight) {
		return r
	}

	const frame = 2
	t.columns = max((r.W-frame)/entryWidth, 1)
	places, listRows := arrange(t.groups(), t.columns)
	var text panelText
	textRows := 0
	if t.open() {
		textRows = max(minResultRows, r.H/6)
		text = t.panelText(r.W-2*frame, textRows, max(textRows, r.H/3))
		if t.shown != nil && t.shown.Err != nil { // the reason matters more than the picture
			text.least = len(text.rows)
		}
		textRows = max(textRows, min(text.least, r.H/3))
	}

	height := min(frame+listRows+textRows, r.H)
	area := r.Sub(0, r.H-height, r.W, height)
	box := area.Panel("", "", t.choosing())
	title := cmp.Or(text.title, styled.Bold(t.Lab.Design.About, cell.Title))
	area.Text(1, 0, " "+title.Text+" ", title.Style(), area.W-frame)
	for i, at := range places {
		t.drawButton(box.Sub(at.column*entryWidth, at.row, min(entryWidth, box.W), 1), i)
	}
	for y, row := range text.rows[:min(len(text.rows), textRows)] {
		row.Draw(box.Sub(1, listRows+y, box.W-frame, 1))
	}

	edge, used := area.Sub(1, height-1, area.W-frame, 1), 0
	if more := text.omitted + max(len(text.rows)-textRows, 0); more > 0 {
		used = edge.Right(edge.W, 0, " o: "+plural.Count(more, "more line")+" ", cell.In(cell.Accent), edge.W)
	}
	if text.note != "" {
		edge.Text(0, 0, " "+text.note+" ", cell.In(cell.Warn), edge.W-used)
	}
	return r.Sub(0, 0, r.W, r.H-height)
}

// groups returns the number of entries of each experiment, and then that of the others. With fewer than two
// experiments, all entries are one group.
func (t *tryList) groups() (sizes []int) {
	others := len(t.Lab.Entries())
	if experiments := t.Lab.Design.Experiments; len(experiments) > 1 && others > 0 {
		for _, e := range experiments {
			sizes = append(sizes, len(trylist.OfExperiment(e)))
			others -= len(trylist.OfExperiment(e))
		}
	}
	return append(sizes, others)
}

// branchOf returns the line that ties a design to its experiment, or "" if the lab has only one.
func (t *tryList) branchOf(e entry) string {
	switch {
	case e.role.Design == 0 || len(t.Lab.Design.Experiments) == 1:
		return ""
	case e.role.Design == len(e.role.Experiment.Designs)-1:
		return "└"
	}
	return "├"
}

// drawButton draws an entry as a button. A switch shows whether it is on.
func (t *tryList) drawButton(r cell.Region, i int) {
	e := t.entry(i)
	symbol, ink := '$', cell.Dim
	switch state, isSwitch := t.state(e); {
	case (t.Lab.Actions.Switching(e.Try) && !t.Lab.Feed.Paused()) || (t.early && i == t.at):
		symbol, ink = t.Screen.Spinner(), cell.Accent
	case state == action.On:
		symbol, ink = '●', cell.Warn
	case state == action.Off:
		symbol = '○'
	case isSwitch:
		symbol = '?'
	case e.Run == "":
		symbol = '▶'
	}

	paper, label := cell.Plain, cell.In(cell.Accent)
	if t.choosing() && i == t.at {
		paper, label = cell.Chosen, cell.In(cell.Title).With(cell.Bold)
		r.Fill(0, 0, r.W, 1, paper)
		r.Set(0, 0, '▸', cell.In(cell.Focus).On(paper))
	}
	branch := t.branchOf(e)
	indent := cell.Width(branch)
	r.Text(1, 0, branch, cell.In(cell.Dim).On(paper), indent)
	r.Set(1+indent, 0, symbol, cell.In(ink).On(paper))
	r.Text(3+indent, 0, e.Label, label.On(paper), r.W-4)

	t.Screen.OnMouse(r, func(int, int) tea.Cmd {
		t.focused, t.early, t.at = true, false, i
		return t.run(e)
	}, nil)
}
