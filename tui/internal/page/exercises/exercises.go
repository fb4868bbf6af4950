// Package exercises is the page with the list of exercises and, below it, the whole text of the selected one.
package exercises

import (
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type exercises struct {
	page.Env

	at     int
	scroll pane.Scroll
	task   task
}

// task is the text of the selected exercise, formatted for the page.
type task struct {
	text   string
	guide  *pane.Guide
	scroll pane.Scroll
}

// minTaskHeight is the number of rows below which the exercises page shows only the list.
const minTaskHeight = 12

// New returns the page.
func New(env page.Env) page.Page { return &exercises{Env: env} }

// selected returns the selected exercise, or the zero value if there is none.
func (p *exercises) selected() pane.Exercise {
	all := p.Lab.Study.Exercises
	if len(all) == 0 {
		return pane.Exercise{}
	}
	p.at = min(max(p.at, 0), len(all)-1)
	return all[p.at]
}

func (p *exercises) Marked() page.Mark { return page.Mark{Text: p.selected().ID} }

func (p *exercises) Shortcuts() []keymap.Binding {
	open := keymap.On(keymap.Check, func() { p.Tabs.Open(page.Exercises) })
	return []keymap.Binding{open.If(len(p.Lab.Study.Exercises) > 0).Or(p.whyNone())}
}

// whyNone explains an empty list.
func (p *exercises) whyNone() string {
	if p.Lab.Feed.Session.Replay {
		return "exercises need a live lab, and this is a recording"
	}
	return "this lab has no exercises"
}

func (p *exercises) Keys() []keymap.Binding {
	exist := len(p.Lab.Study.Exercises) > 0
	return append(p.Motions(p.move),
		keymap.Run(keymap.Enter, p.check).If(exist).Or(p.whyNone()).Needs(keymap.Live),
		keymap.Run(keymap.Check, p.check).If(exist))
}

func (p *exercises) move(m keymap.Motion) {
	if m.Rows > 1 && !m.ToEdge() && p.task.text != "" {
		p.task.scroll.Move(m.By() / 2)
		return
	}
	p.moveBy(m.By())
}

func (p *exercises) moveBy(by int) { p.at = max(min(p.at+by, len(p.Lab.Study.Exercises)-1), 0) }

func (p *exercises) check() tea.Cmd {
	actions, chosen := p.Lab.Actions, p.selected()
	if chosen.Question {
		p.Palette(actions.Lines().Answer(chosen.ID))
		return nil
	}

	check := actions.Of(actions.Lines().Check(chosen.ID))
	return actions.Submit(&action.Job{Action: check, Output: action.InWindow, OnEnd: p.Lab.Restudy})
}

func (p *exercises) Status() page.Status {
	return page.Status{Hints: []keymap.Hint{keymap.Enter.As("answer or check"), keymap.Copy.As("copy"),
		keymap.Undo.As("undo")}}
}

func (p *exercises) Draw(r cell.Region) {
	if s := p.Lab.Feed.Session; s.Replay && len(p.Lab.Study.Exercises) == 0 {
		text := []string{"This is a recording, and exercises need a live lab."}
		if s.Guide != "" { // the lab is in the catalogue
			text = append(text, "", "`ddsctl exercise list "+s.Lab+"` lists them.")
		}
		panel.Paragraphs(p.Screen.Panel(r, "exercises", ""), text...)
		return
	}

	all, chosen, list := p.Lab.Study.Exercises, p.selected(), r
	if chosen.Text != "" && r.H >= minTaskHeight {
		list = r.Sub(0, 0, r.W, min(len(all)+3, r.H/2))
		p.drawTask(r.Sub(0, list.H, r.W, r.H-list.H), chosen)
	}

	keys := "enter: check"
	if chosen.Question {
		keys = "enter: answer"
	}
	box := p.Screen.Panel(list, "exercises", keys)
	pane.Exercises(box, all, p.at, &p.scroll)
	p.Screen.OnMouse(box, screen.Selects(func(_, y int) {
		if i := p.scroll.Back + y - 1; i >= 0 && i < len(all) {
			p.at = i
		}
	}), p.moveBy)
}

func (p *exercises) drawTask(r cell.Region, chosen pane.Exercise) {
	if chosen.Text != p.task.text {
		p.task = task{text: chosen.Text, guide: pane.NewGuide(chosen.Text)}
	}

	box := p.Screen.Panel(r, chosen.ID, "pgup pgdn: scroll")
	p.task.guide.Draw(box, &p.task.scroll)
	p.Screen.OnMouse(box, nil, screen.Scrolls(&p.task.scroll))
}
