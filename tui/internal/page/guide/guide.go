// Package guide is the page with the lab's guide, in which one of the visible commands is marked. A wide terminal has
// the lab beside it, so that a learner sees the effect of a step while reading.
package guide

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type guide struct {
	page.Env

	markdown string
	text     *pane.Guide
	scroll   pane.Scroll
	beside   *panel.Board
}

// New returns the page.
func New(env page.Env) page.Page { return &guide{Env: env, beside: panel.NewBoard(env)} }

// current returns the guide of the session, which can change with the lab's design.
func (p *guide) current() *pane.Guide {
	if markdown := p.Lab.Feed.Session.Guide; p.text == nil || markdown != p.markdown {
		// Enter must not run kubectl, because the user's current context can be any cluster.
		shown := guidetext.Without(markdown, guidetext.Cluster)
		p.markdown, p.text = markdown, pane.NewGuide(shown)
		p.text.Marks = true
	}
	return p.text
}

func (p *guide) Marked() page.Mark {
	marked := page.Mark{Text: p.current().Command()}
	if p.Screen.Wide() {
		marked.Node = p.Lab.Graph.Selected()
	}
	return marked
}

func (p *guide) Draw(r cell.Region) {
	if p.Screen.Wide() {
		p.beside.Arrange(r.Sub(screen.TextWidth, 0, r.W-screen.TextWidth, r.H), panel.Own{})
		r = r.Sub(0, 0, screen.TextWidth, r.H)
	}

	box := p.Screen.Panel(r, "guide", "")
	p.current().Draw(box, &p.scroll)
	p.Screen.OnMouse(box, nil, screen.Scrolls(&p.scroll))
}

func (p *guide) Keys() []keymap.Binding {
	line := p.current().Command()
	commands := strings.Count(p.markdown, "$ ")
	hasOthers := commands > 1 || (commands == 1 && line == "")
	next := func(by int) { p.current().Next(by, &p.scroll) }
	run := func() tea.Cmd {
		return p.Lab.Actions.Watch(&action.Job{Action: p.Lab.Actions.Of(act.Guided(line)), Output: action.InWindow})
	}

	keys := slices.Concat(
		[]keymap.Binding{
			keymap.Run(keymap.Enter, run).If(line != "").Or("no command is visible: n goes to the next one").
				Needs(keymap.Live),
			keymap.On(keymap.NextHit, func() { next(1) }).If(hasOthers),
			keymap.On(keymap.PrevHit, func() { next(-1) }).If(hasOthers),
		},
		p.Motions(func(m keymap.Motion) { p.scroll.Move(m.By()) }))
	if p.Screen.Wide() {
		keys = slices.Concat(keys, p.beside.Graph().Keys(), keymap.Both(keymap.Next, keymap.Previous, p.beside.Next))
	}
	return keys
}

func (p *guide) Status() page.Status {
	return page.Status{Hints: []keymap.Hint{keymap.Enter.As("run"), keymap.NextHit.As("next command"),
		keymap.Copy.As("copy"), keymap.Undo.As("undo")}}
}
