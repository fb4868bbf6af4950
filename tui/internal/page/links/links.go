// Package links is the page with the table of all links.
package links

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type links struct {
	page.Env

	selected linkID
	filter   string
	order    string
	scroll   pane.Scroll
}

// linkID identifies a link, so that the selection stays on it when the order of the list changes.
type linkID struct {
	from, to, protocol string
	port               uint16
}

func idOf(l telemetry.Link) linkID { return linkID{l.From, l.To, l.Protocol, l.Port} }

// New returns the page.
func New(env page.Env) page.Page { return &links{Env: env} }

func (p *links) Duplicate() func(page.Page) {
	selected, filter, order := p.selected, p.filter, p.order
	return func(other page.Page) {
		o := other.(*links)
		o.selected, o.filter, o.order = selected, filter, order
	}
}

func (p *links) shown() []telemetry.Link {
	shown := pane.FaultsFirst(pane.FilterLinks(p.Lab.Feed.Snapshot.Links, p.filter))
	pane.SortLinks(shown, p.order, p.Lab.Feed.History)
	return shown
}

// row returns the row of the selected link. If it is not in the list, the first one is selected.
func (p *links) row(shown []telemetry.Link) int {
	row := slices.IndexFunc(shown, func(l telemetry.Link) bool { return idOf(l) == p.selected })
	if row < 0 && len(shown) > 0 {
		row, p.selected = 0, idOf(shown[0])
	}
	return row
}

// move selects another link.
func (p *links) move(by int) {
	if shown := p.shown(); len(shown) > 0 {
		p.selected = idOf(shown[min(max(p.row(shown)+by, 0), len(shown)-1)])
	}
}

func (p *links) Marked() page.Mark {
	marked := page.Mark{AskForNode: func() {
		p.Screen.Note = "this key needs a node: select one on page 1 or 3; " +
			"x cuts the selected link, and f lists its faults"
	}}
	if shown := p.shown(); len(shown) > 0 {
		marked.Link = shown[p.row(shown)]
		marked.Text = marked.Link.From + "->" + marked.Link.To
	}
	return marked
}

func (p *links) Draw(r cell.Region) {
	shown := p.shown()
	box := p.Screen.Panel(r, "links", styled.Counted(len(shown), "link", p.order))
	p.scroll.Sorted = p.order
	first := pane.Links(box, p.Lab.Data(), shown, p.row(shown), &p.scroll)

	p.Screen.OnMouse(box, screen.Selects(func(_, y int) {
		if i := first + y - 1; i >= 0 && i < len(shown) {
			p.selected = idOf(shown[i])
		}
	}), p.move)
}

func (p *links) Keys() []keymap.Binding {
	const noLink = "there is no link to break"
	actions, marked := p.Lab.Actions, p.Marked()
	cut := func() tea.Cmd { return actions.Do(actions.Of(actions.Lines().Fault("cut", []string{marked.Text}))) }
	offer := func() { p.Offer("faults for "+marked.Text, actions.Lines().LinkFaults(marked.Link)) }

	return slices.Concat(
		[]keymap.Binding{
			keymap.Run(keymap.Kill, cut).If(marked.Text != "").Or(noLink),
			keymap.On(keymap.Faults, offer).If(marked.Text != "").Or(noLink),
			keymap.On(keymap.Enter, func() { p.Tabs.Open(page.Requests) }),
			panel.SortKey(p.Screen, &p.order, pane.LinkOrders),
		},
		p.FilterKeys(&p.filter),
		keymap.Both(keymap.NextHit, keymap.PrevHit, p.move),
		p.Motions(func(m keymap.Motion) { p.move(m.By()) }))
}

func (p *links) Status() page.Status {
	return page.Status{Filter: p.filter, Hints: []keymap.Hint{keymap.Enter.As("requests"), keymap.Kill.As("cut"),
		keymap.Faults.As("faults"), keymap.Undo.As("undo"), keymap.Sort.As("sort"), keymap.Filter.As("filter")}}
}
