// Package overview is the first page: the board with the topology and the timeline, and the lab's try list.
package overview

import (
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

type overview struct {
	page.Env

	board *panel.Board
	try   *tryList
}

// New returns the page.
func New(env page.Env) page.Page {
	p := &overview{Env: env, board: panel.NewBoard(env), try: &tryList{Env: env}}
	env.Lab.Actions.OnStart(p.started)
	return p
}

func (p *overview) started(j *action.Job) {
	p.board.Detail = p.board.Detail && !j.Redesigns()
	p.try.started(j)
}

func (p *overview) Open(from string, _ page.Mark) {
	p.board.Open(from, page.Overview)
	p.try.early = false
}

func (p *overview) Duplicate() func(page.Page) {
	table, detail, filter, order := p.board.Table, p.board.Detail, p.board.Filter, p.board.Order
	return func(other page.Page) {
		b := other.(*overview).board
		b.Table, b.Detail, b.Filter, b.Order = table, detail, filter, order
	}
}

func (p *overview) Follow() tea.Cmd { return p.try.runEarly(p.choosing()) }

func (p *overview) Marked() page.Mark {
	marked := p.board.Marked()
	ask := marked.AskForNode
	marked.AskForNode = func() {
		p.try.focused = false // so that the arrow keys select one
		ask()
	}
	return marked
}

// hasList reports whether the page has a place for the try list.
func (p *overview) hasList() bool { return !p.board.Detail && p.Screen.Height >= minTryHeight }

// choosing reports whether the arrow keys and enter belong to the list.
func (p *overview) choosing() bool { return p.hasList() && p.try.choosing() }

// listOpen reports whether the list has rows for a description or a result.
func (p *overview) listOpen() bool { return p.hasList() && p.try.open() }

// enterFocuses reports whether enter goes to the list, because it has no node to open.
func (p *overview) enterFocuses() bool {
	return p.hasList() && p.Lab.Graph.Selected() == "" && len(p.Lab.Entries()) > 0
}

func (p *overview) Draw(r cell.Region) {
	switch result := p.Lab.Recorded.Result; {
	case p.board.Detail:
		p.board.DrawDetail(r)
	case result != nil:
		p.drawResult(r, result)
	default:
		p.drawBoard(r)
	}
}

func (p *overview) drawBoard(r cell.Region) {
	var own panel.Own
	if p.hasList() {
		own.TextRows = p.try.textRows(r)
	}
	entries, wide := len(p.Lab.Entries()), p.Screen.Tier() == screen.Graph
	if p.hasList() && entries > 0 && (wide || p.choosing()) {
		own.ListWidth, own.ListRows = min(listWidth, r.W), entries
	}

	p.board.Unfocused = p.choosing()
	list, text := p.board.Arrange(r, own)
	if own.ListRows > 0 {
		p.try.drawList(p.board.Section(list, "try", "", p.choosing()))
	}
	if own.TextRows > 0 {
		p.try.drawText(text)
	}
}

// drawResult draws the result card of a recorded step, below the topology if there is room. That has no figures,
// because they would cover other seconds than those of the card.
func (p *overview) drawResult(r cell.Region, result *card.Card) {
	_, rows := result.Canvas(r.W, r.H).Size()
	_, wished := p.Lab.Graph.Wishes()
	if above := r.H - rows; above >= wished {
		above = min(above, wished+frame)
		panel.Graph{Env: p.Env, Bare: true}.Draw(r.Sub(0, 0, r.W, above))
		r = r.Sub(0, above, r.W, r.H-above)
	}
	result.Draw(r)
}

func (p *overview) Shortcuts() []keymap.Binding {
	tooShort := "the list of things to try needs a terminal with " + strconv.Itoa(minTryHeight) + " rows"
	focus := keymap.On(keymap.Try, p.focusList).
		If(len(p.Lab.Design.Entries) > 0).Or("this lab has no list of things to try: add try to its lab.yaml").
		If(p.Screen.Height >= minTryHeight).Or(tooShort)
	return []keymap.Binding{focus}
}

func (p *overview) focusList() {
	p.Tabs.Open(page.Overview)
	p.board.Detail, p.try.focused, p.try.shown = false, true, nil
}

func (p *overview) Keys() []keymap.Binding {
	var list []keymap.Binding
	if p.listOpen() {
		list = p.try.keys()
	}

	b, graph := p.board, p.Lab.Graph
	return slices.Concat(list,
		[]keymap.Binding{
			keymap.On(keymap.Enter, p.focusList).If(p.enterFocuses()),
			keymap.On(keymap.Table, func() { b.Table = !b.Table }),
			keymap.On(keymap.View, p.Lab.Views.Next),
		},
		b.Keys(b.NextByName), b.Graph().Keys(), p.Motions(p.move),
		[]keymap.Binding{keymap.On(keymap.Back, func() { graph.Select("") }).If(graph.Selected() != "")})
}

func (p *overview) move(m keymap.Motion) {
	const farthest = 40
	if p.board.Detail || !p.board.HasGraph() {
		p.board.Move(m.By())
		return
	}

	for range min(m.Rows, farthest) {
		p.Lab.Graph.Move(m.Direction)
	}
}

func (p *overview) Status() page.Status {
	status := page.Status{
		Hints:       p.hints(),
		Filter:      p.board.Filter,
		NoTabs:      p.listOpen() && p.Screen.Height < screen.TabsHeight,
		Card:        p.Lab.Recorded.Result != nil && !p.board.Detail,
		ShowsOutput: p.hasList(),
	}
	if p.hasList() {
		status.Job = p.try.shown
	}
	if p.choosing() && (!p.Lab.Feed.Paused() || p.Lab.Trials.Recorded()) {
		status.Hints, status.Modal = p.try.hints(), true
	}
	return status
}

func (p *overview) hints() (hints []keymap.Hint) {
	add := func(key *keymap.Key, word string, condition bool) {
		if condition {
			hints = append(hints, key.As(word))
		}
	}
	hasEntries := p.hasList() && len(p.Lab.Entries()) > 0

	add(keymap.Enter, "try", p.enterFocuses() && !p.choosing())
	add(keymap.Try, "try", hasEntries && !p.enterFocuses() && !p.choosing())
	add(keymap.Enter, "details", hasEntries && !p.enterFocuses() && !p.listOpen()) // no frame may say so
	add(keymap.Back, "close", p.listOpen())
	add(keymap.Back, "back", p.board.Detail)
	return append(hints, keymap.Kill.As("kill"), keymap.Faults.As("faults"), keymap.Undo.As("undo"),
		keymap.Items.As("items"), keymap.Edit.As("edit"), keymap.Code.As("code"), keymap.Faster.As("traffic"),
		keymap.Shell.As("shell"), keymap.Logs.As("logs"), keymap.Filter.As("filter"))
}
