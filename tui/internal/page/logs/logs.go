// Package logs is the page with the logs of all nodes, or of one.
package logs

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type logs struct {
	panel.Journal[pane.LogLine]

	node string // "" for all
}

// New returns the page.
func New(env page.Env) page.Page {
	p := &logs{}
	p.Journal = panel.Journal[pane.LogLine]{
		Env: env,
		All: func() []pane.LogLine { return pane.FilterLogs(env.Lab.Feed.Lines, p.node, "") },
		Matching: func(lines []pane.LogLine, word string) []pane.LogLine {
			return pane.FilterLogs(lines, p.node, word)
		},
		Text: func(l pane.LogLine) string { return l.Text },
	}
	env.Lab.Feed.HoldLines(&p.Scroll, p.Filtered)
	return p
}

func (p *logs) Marked() page.Mark { return page.Mark{Node: p.node, Text: p.Line()} }

func (p *logs) Shortcuts() []keymap.Binding {
	return []keymap.Binding{keymap.On(keymap.Logs, func() {
		p.node = p.Tabs.Marked().Node
		p.Tabs.Open(page.Logs)
	})}
}

func (p *logs) Keys() []keymap.Binding {
	sideways := func(by int) { p.Side = max(p.Side+panel.SideColumns*by, 0) }
	all := keymap.On(keymap.Back, func() { p.node = "" }).If(p.node != "")
	return slices.Concat(keymap.Both(keymap.Right, keymap.Left, sideways), p.Journal.Keys(), []keymap.Binding{all})
}

func (p *logs) Status() page.Status {
	status := p.Journal.Status()
	status.ShowsLogs = true
	return status
}

func (p *logs) Draw(r cell.Region) {
	title, state := "logs", p.State(p.Lab.Feed)
	if p.node != "" {
		title = "logs of " + p.node
	}
	if p.Found != "" {
		state = "n N: next " + p.Found
	}
	box := p.Screen.Panel(r, title, state)
	if p.Lab.Feed.Session.Logs == nil && !p.Lab.Absent {
		box.Text(1, 0, "a recording has no logs", cell.In(cell.Dim), box.W-2)
		return
	}

	shown := p.Shown()
	p.Mark = cmp.Or(p.Filter, p.Found)
	pane.Logs(box, shown, &p.Scroll)
	p.OnMouse(p.Screen, box, len(shown))
}
