package panel

import (
	"cmp"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Board is the picture of a lab: its topology, below that a view without a time axis, and then the timeline.
type Board struct {
	Nodes

	// Table shows a table of nodes instead of the graph or, in a small terminal, the reverse.
	Table bool
	// Unfocused is set while the arrow keys belong to another part of the page.
	Unfocused bool

	setting  setting // for which division was chosen
	division division
}

// NewBoard returns the board of a page.
func NewBoard(env page.Env) *Board { return &Board{Env: env} }

// Graph returns the board's topology.
func (b *Board) Graph() Graph { return Graph{Env: b.Env, Filter: b.Filter} }

// HasGraph reports whether the board draws the graph, and not a table in its place.
func (b *Board) HasGraph() bool { return (b.Screen.Tier() == screen.Lists) == b.Table }

// Arrange draws the board, and returns the regions that it has left for the page's own panels.
func (b *Board) Arrange(r cell.Region, own Own) (list, text cell.Region) {
	views := b.views()
	timeline := Timeline{Env: b.Env, Views: views.timed}
	at := b.layout(r, own, views, timeline)

	b.drawGraph(at.graph)
	if own.TextRows == 0 && at.middle.H > 0 {
		b.drawViews(at.middle, views.still)
	}
	if at.timeline.H > 0 {
		title, aside := timeline.Title()
		if at.middle.H == 0 {
			aside = b.withViewKey(aside, at.timeline.W)
		}
		timeline.Draw(b.Section(at.timeline, title, aside, false))
	}
	if at.timeline.H > 0 && !b.framed() { // the last row is the axis
		b.Screen.OfferEdge(r.Sub(0, r.H-at.timeline.H, r.W, 1))
	}
	return at.list, at.middle
}

// framed reports whether the terminal has the rows for frames around the panels.
func (b *Board) framed() bool { return b.Screen.Height >= screen.TabsHeight }

// Section draws the frame of a panel or, in a low terminal, only a line with its title. It returns the inside.
func (b *Board) Section(r cell.Region, title, aside string, focused bool) cell.Region {
	if b.framed() {
		return r.Panel(title, aside, focused)
	}

	ink := cell.Dim
	if focused {
		ink = cell.Focus
	}
	styled.Rule(r, title, aside, ink)
	return r.Sub(0, 1, r.W, r.H-1)
}

// withViewKey adds the key that brings up the next view, if the lab has a choice, and a panel of a width has room.
func (b *Board) withViewKey(aside string, width int) string {
	const margins = 2
	both := strings.TrimSpace(aside + "   v: next view")
	if len(b.Lab.Views.All) < 2 || b.Lab.ViewsWithheld() || cell.Width(both)+margins > width/2 {
		return aside
	}
	return both
}

// drawViews draws as many views side by side as have room. They are given by their positions among the lab's views.
func (b *Board) drawViews(r cell.Region, views []int) {
	const comfortable = MinViewWidth + 20
	views = views[:min(len(views), max(r.W/comfortable, 1))]

	for i, view := range views {
		left, right := r.W*i/len(views), r.W*(i+1)/len(views)
		for _, p := range b.Lab.Pictures(view, 1, time.Time{}) {
			if i == len(views)-1 {
				p.Aside = b.withViewKey(p.Aside, right-left)
			}
			p.Draw(b.Section(r.Sub(left, 0, right-left, r.H), p.Title, p.Aside, false))
		}
	}
}

// drawGraph draws the topology or the table of nodes, with the notices in the last row.
func (b *Board) drawGraph(r cell.Region) {
	d, inside := b.Lab.Data(), r.Sub(0, 0, r.W, r.H-1)
	if b.framed() {
		title := "nodes"
		if b.HasGraph() {
			title = cmp.Or(b.Lab.About(), "topology")
		}
		inside = r.Panel(title, b.graphAside(r.W-cell.Width(title)), !b.Unfocused && b.Lab.Graph.Selected() != "")
	}

	if b.HasGraph() {
		b.Graph().Draw(inside)
		b.Screen.OnMouse(inside, screen.Selects(b.clickBox), func(by int) { b.Lab.Graph.Pan(0, 2*by) })
	} else {
		b.Draw(inside, d)
	}
	pane.Notices(r.Sub(inside.Place().X-r.Place().X, r.H-1, inside.W, 1), d, b.Lab.Graph.Selected())
}

// graphAside returns the longest text for the right of the topology's frame that fits into a width, or "".
func (b *Board) graphAside(width int) string {
	const corners = 10
	texts := legends(b.Lab.Feed.Snapshot, b.Lab.Feed.Period)
	switch name := b.Lab.Graph.Selected(); {
	case name != "":
		texts = []string{name + "  enter: details", "enter: details"}
	case !b.HasGraph():
		texts = []string{plural.Count(len(b.Lab.Feed.Memory.Names()), "node")}
	}

	for _, text := range texts {
		if cell.Width(text)+corners <= width {
			return text
		}
	}
	return ""
}

// clickBox selects the box under the mouse; a second click shows its details.
func (b *Board) clickBox(x, y int) {
	view := b.Lab.Graph
	id, ok := view.Hit(x, y)
	if !ok {
		view.Select("")
		return
	}

	before := view.Selected()
	view.Select(id)
	b.Detail = before != "" && before == view.Selected() && !strings.HasSuffix(id, "/*")
}
