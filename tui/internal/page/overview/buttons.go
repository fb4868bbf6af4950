package overview

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/action"
)

const (
	minTryHeight = 16 // of the terminal
	listWidth    = 28 // the longest label with its cursor and its symbol, and the frame
)

// symbolLegend explains the symbols of the entries, below a list that has rows to spare.
var symbolLegend = []string{"▶ experiment  $ command", "○ switch, off  ● on"}

// drawList draws the entries in a column. If they do not all fit, it scrolls with the cursor.
func (t *tryList) drawList(r cell.Region) {
	count, rows := len(t.Lab.Entries()), r.H
	if count > rows {
		rows = max(rows-1, 1) // the last one counts the others
	}
	t.at = min(t.at, count-1)
	t.first = min(max(t.first, t.at-rows+1), t.at, max(count-rows, 0))

	for y := range min(rows, count) {
		t.drawButton(r.Sub(0, y, r.W, 1), t.first+y)
	}
	if count > rows {
		r.Text(3, rows, fmt.Sprintf("%d more", count-rows), cell.In(cell.Dim), r.W-3)
	}
	if top := r.H - len(symbolLegend); top > count {
		for y, line := range symbolLegend {
			r.Text(1, top+y, line, cell.In(cell.Dim), r.W-1)
		}
	}
}

// branchOf returns the line that ties a design to its experiment, or "" for any other entry.
func (t *tryList) branchOf(e entry) string {
	switch {
	case e.role.Design == 0:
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
		symbol, ink = '●', cell.Title
	case state == action.Off:
		symbol = '○'
	case isSwitch:
		symbol = '?'
	case e.Run == "":
		symbol = '▶'
	}

	paper, label := cell.Plain, cell.In(cell.Plain)
	if t.choosing() && i == t.at {
		paper, label = cell.Chosen, cell.In(cell.Title).With(cell.Bold)
		r.Fill(0, 0, r.W, 1, paper)
		r.Set(0, 0, '▸', cell.In(cell.Focus).On(paper))
	}
	branch := t.branchOf(e)
	indent := cell.Width(branch)
	r.Text(1, 0, branch, cell.In(cell.Dim).On(paper), indent)
	r.Set(1+indent, 0, symbol, cell.In(ink).On(paper))
	r.Text(3+indent, 0, e.Label, label.On(paper), r.W-3-indent)

	t.Screen.OnMouse(r, func(int, int) tea.Cmd {
		t.focused, t.early, t.at = true, false, i
		return t.run(e)
	}, nil)
}
