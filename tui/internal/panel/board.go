package panel

import (
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Board is the topology with the lab's views, its traffic, its nodes and its events, as far as they fit.
type Board struct {
	Nodes

	// Table shows a table of nodes instead of the graph or, in a small terminal, the reverse.
	Table bool
	// Unfocused is set while the arrow keys belong to another part of the page.
	Unfocused bool

	strip, side pane.Scroll // of the events and the logs
}

// NewBoard returns the board of a page.
func NewBoard(env page.Env) *Board {
	b := &Board{Nodes: Nodes{Env: env}}
	env.Lab.Feed.HoldEvents(&b.strip, b.filtered)
	return b
}

func (b *Board) filtered(events []telemetry.Event) []telemetry.Event {
	return pane.FilterEvents(events, b.Filter)
}

// Graph returns the board's topology.
func (b *Board) Graph() Graph { return Graph{Env: b.Env, Filter: b.Filter} }

// HasGraph reports whether the board draws the graph, and not a table in its place.
func (b *Board) HasGraph() bool { return (b.Screen.Tier() == screen.Lists) == b.Table }

// Arrange draws the board for the size of the terminal. In a crowded region, it leaves out the frames if necessary.
func (b *Board) Arrange(r cell.Region, crowded bool) {
	switch {
	case b.Screen.Tier() != screen.Graph:
		b.drawNarrow(r)
	case crowded && !b.Table && b.framesCrowd(r):
		b.drawUnframed(r)
	default:
		b.drawPanels(r, true)
	}
}

// DrawBeside draws the board next to a text.
func (b *Board) DrawBeside(r cell.Region) { b.drawPanels(r, false) }

// pictures returns the views that fit side by side into a width, starting with the first-th.
func (b *Board) pictures(first, width int) []mechanism.Picture {
	const comfortable = MinViewWidth + 20
	return b.Lab.Pictures(first, max(width/comfortable, 1), time.Time{})
}

// framesCrowd reports whether frames would take rows that the topology or the view needs.
func (b *Board) framesCrowd(r cell.Region) bool {
	const framedGraph = 12 // three boxes above each other, and the faults
	below := minPanelsHeight
	if len(b.Lab.Views.All) > 0 {
		below = b.Lab.ViewRows() + 1
	}
	return r.H < framedGraph+min(below, r.H*2/5+1) && b.Lab.Views.Chosen < max(len(b.Lab.Views.All), 1)
}

// drawUnframed draws only the topology, the faults and the view.
func (b *Board) drawUnframed(r cell.Region) {
	upper := r.H
	for _, p := range b.pictures(b.Lab.Views.Chosen, 0) {
		upper -= min(p.Rows+1, r.H*3/5)
		if len(b.Lab.Views.All) > 1 {
			p.Aside = strings.TrimSpace(p.Aside + "   v: next view")
		}
		DrawView(r.Sub(0, upper, r.W, r.H-upper), p)
	}
	b.drawGraphIn(r.Sub(1, 0, r.W-2, upper))
}

// The sizes from which the area below the graph has more panels.
const (
	minNodesWidth  = 100
	minNodesHeight = 12
	minHeatHeight  = 22
	minLogsHeight  = 12 // of the events and logs together

	minPanelsHeight   = 7
	minGraphAndPanels = 20
)

// drawPanels draws the graph with the views and the other panels below it. The graph has the whole width at any size,
// and a panel stays once it has appeared, so that a larger terminal never shows less. A snug graph
// gets no more rows than it can use.
func (b *Board) drawPanels(r cell.Region, snug bool) {
	const aroundGraph = 4 // its frame, the line of faults, and a margin
	pictures, viewRows := b.pictures(b.Lab.Views.Chosen, r.W), 0
	for _, p := range pictures {
		viewRows = min(max(viewRows, p.Rows+2), r.H*2/5+1)
	}

	shared := r.H - viewRows
	upper := shared - max(shared*38/100, minPanelsHeight)
	_, rows := b.Lab.Graph.Wishes()
	switch {
	case rows < upper-aroundGraph && snug && b.HasGraph():
		upper = min(upper, max(rows+aroundGraph, shared*2/5))
	case viewRows > 0 && shared < minGraphAndPanels: // the header has the most important figures of the other panels
		upper = shared
	}

	b.drawGraph(r.Sub(0, 0, r.W, upper))
	b.drawBelowGraph(r.Sub(0, upper, r.W, r.H-upper), pictures, viewRows)
}

// drawBelowGraph draws the views, and the other panels below them. While there are no events, their room goes to the
// next view or, without one, to those on display.
func (b *Board) drawBelowGraph(r cell.Region, pictures []mechanism.Picture, viewRows int) {
	lower, d := r.Sub(0, viewRows, r.W, r.H-viewRows), b.Lab.Data()
	left := max(min(lower.W/2, 52), lower.W*45/100)
	quiet := len(b.Lab.Feed.Events) == 0 && b.Lab.Graph.Selected() == ""
	if viewRows > 0 && lower.H > 0 && lower.H < minNodesHeight && quiet {
		spare, ok := b.spareView(len(pictures))
		if ok && lower.W-left >= MinViewWidth {
			b.drawViews(r.Sub(0, 0, r.W, viewRows), pictures)
			b.drawTraffic(lower.Sub(0, 0, left, lower.H), d)
			spare.Draw(lower.Sub(left, 0, lower.W-left, lower.H).Panel(spare.Title, "", false))
			return
		}
		for _, p := range pictures {
			viewRows = max(viewRows, min(p.Tallest+2, r.H-minPanelsHeight))
		}
		b.drawViews(r.Sub(0, 0, r.W, viewRows), pictures)
		b.drawTraffic(r.Sub(0, viewRows, r.W, r.H-viewRows), d)
		return
	}

	b.drawViews(r.Sub(0, 0, r.W, viewRows), pictures)
	if lower.H == 0 {
		return
	}
	b.drawTraffic(lower.Sub(0, 0, left, lower.H), d)

	right := lower.Sub(left, 0, lower.W-left, lower.H)
	switch {
	case b.Lab.Graph.Selected() != "":
		b.drawNode(right, d)
	case lower.W >= minNodesWidth && lower.H >= minNodesHeight:
		const aroundNodes = 3 // the frame and the titles
		nodes := min(right.H-right.H*2/5, max(len(d.Snapshot.Nodes), 4)+aroundNodes)
		b.drawNode(right.Sub(0, 0, right.W, nodes), d)
		b.drawStrip(right.Sub(0, nodes, right.W, right.H-nodes))
	default:
		b.drawStrip(right)
	}
}

// spareView returns the view after those that the first page shows anyway, if there is one.
func (b *Board) spareView(shown int) (p mechanism.Picture, ok bool) {
	if shown == 0 || shown == len(b.Lab.Views.All) {
		return p, false
	}
	return b.pictures((b.Lab.Views.Chosen+shown)%len(b.Lab.Views.All), 0)[0], true
}

// drawViews draws pictures side by side, each in a panel.
func (b *Board) drawViews(r cell.Region, pictures []mechanism.Picture) {
	if r.H == 0 {
		return
	}
	for i, p := range pictures {
		aside := p.Aside
		if i == len(pictures)-1 && len(pictures) < len(b.Lab.Views.All) {
			aside += "   v: next view"
		}
		left, right := r.W*i/len(pictures), r.W*(i+1)/len(pictures)
		p.Draw(r.Sub(left, 0, right-left, r.H).Panel(p.Title, strings.TrimSpace(aside), false))
	}
}

// drawTraffic draws the results of the selected workload, with a heat map of its latencies if there is room.
func (b *Board) drawTraffic(r cell.Region, d pane.Data) {
	heat := 0
	if r.H >= minHeatHeight {
		heat = r.H / 3
		box := r.Sub(0, r.H-heat, r.W, heat).Panel("latency", "stronger: more requests", false)
		pane.Heat(box, d, b.Lab.Workload.Name)
	}
	title, more := TrafficTitle(b.Lab, "page 2")
	pane.Traffic(r.Sub(0, 0, r.W, r.H-heat).Panel(title, more, false), d, b.Lab.Workload.Name)
}

// drawNarrow draws a list of nodes above a line of traffic, or only the graph.
func (b *Board) drawNarrow(r cell.Region) {
	if b.Table {
		b.drawGraph(r)
		return
	}
	d := b.Lab.Data()
	if r.H < 8 {
		b.Draw(r, d)
		return
	}
	lines := 2
	if r.H >= 14 {
		lines = 5
	}
	b.Draw(r.Sub(0, 0, r.W, r.H-lines), d)
	pane.Traffic(r.Sub(0, r.H-lines, r.W, lines), d, b.Lab.Workload.Name)
}

func (b *Board) drawGraph(r cell.Region) {
	_, _, _, links := b.Lab.Feed.Memory.Summary()
	right := plural.Count(len(b.Lab.Feed.Memory.Names()), "node") + "  " + plural.Count(links, "link")
	if !b.HasGraph() {
		b.Draw(r.Panel("nodes", right, true), b.Lab.Data())
		return
	}
	if name := b.Lab.Graph.Selected(); name != "" { // there may be no room for the node's panel
		right = name + "  enter: details"
	}
	for _, legend := range legends(b.Lab.Feed.Snapshot, b.Lab.Feed.Period) {
		if both := legend + "   " + right; cell.Width(both)+20 <= r.W {
			right = both
			break
		}
	}
	b.drawGraphIn(r.Panel("topology", right, !b.Unfocused))
}

// drawGraphIn draws the topology above a line with the faults.
func (b *Board) drawGraphIn(box cell.Region) {
	graph := box.Sub(0, 0, box.W, box.H-1)
	b.Graph().Draw(graph)
	pane.Faults(box.Sub(0, box.H-1, box.W, 1), b.Lab.Data())
	b.Screen.OnMouse(graph, screen.Selects(b.clickBox), func(by int) { b.Lab.Graph.Pan(0, 2*by) })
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

// drawNode draws the selected node, or a list of all nodes if none is selected.
func (b *Board) drawNode(r cell.Region, d pane.Data) {
	if name := b.Lab.Graph.Selected(); name != "" {
		pane.Node(r.Panel(nodeTitle(d, name), "enter: details", false), d, name)
		return
	}
	b.Draw(r.Panel("nodes", "", false), d)
}

func nodeTitle(d pane.Data, name string) string {
	if n, ok := d.FindNode(name); ok {
		return string(topology.Of(n).Symbol) + " " + name
	}
	return "node"
}

// drawStrip draws the events, and the logs below them if there is room.
func (b *Board) drawStrip(r cell.Region) {
	if r.H >= minLogsHeight && b.Lab.Feed.Session.Logs != nil {
		upper := r.H / 2
		logs := r.Sub(0, upper, r.W, r.H-upper).Panel("logs", "", false)
		pane.Logs(logs, pane.FilterLogs(b.Lab.Feed.Lines, "", ""), &b.side)
		r = r.Sub(0, 0, r.W, upper)
	}
	box := r.Panel("events", "", false)
	Events(b.Env, box, b.filtered(b.Lab.Feed.Events), &b.strip)
	b.Screen.OnMouse(box, nil, screen.ScrollsBack(&b.strip))
}
