package panel

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Own is the room that a page needs on the board for its own panels.
type Own struct {
	// ListWidth and ListRows are the size of a column at the right. They are 0 if there is none.
	ListWidth, ListRows int
	// TextRows is the height of a text that takes the place of the view, or 0.
	TextRows int
}

// places are the regions of the board. Those that it has no room or no use for are empty.
type places struct{ graph, list, middle, timeline cell.Region }

// shownViews are the lab's views, beginning with the chosen one.
type shownViews struct {
	timed []*mechanism.View
	still []int // the positions of those without a time axis
	// stillFirst is set if the chosen view has no time axis. It then gets its rows before the timeline does.
	stillFirst bool
}

func (b *Board) views() (shown shownViews) {
	all, chosen := b.Lab.Views.All, b.Lab.Views.Chosen
	if chosen >= len(all) || b.Lab.ViewsWithheld() {
		return shown
	}

	shown.stillFirst = !all[chosen].OverTime()
	for i := range all {
		at := (chosen + i) % len(all)
		if all[at].OverTime() {
			shown.timed = append(shown.timed, all[at])
		} else {
			shown.still = append(shown.still, at)
		}
	}
	return shown
}

// band is the height of one of the board's three parts, with its frame.
type band struct{ least, wanted int }

// The smallest useful heights, with frames.
const (
	minGraphRows = 4 // a box and the notices
	minViewRows  = 4
)

// listPlace is the position of the page's list.
type listPlace int

const (
	noList listPlace = iota
	besideGraph
	besideGraphAndMiddle
	besideTimeline
	insteadOfTimeline // in a narrow terminal
)

// division is the height of the three bands, and the place of the list.
type division struct {
	top, middle, bottom int
	list                listPlace
}

// setting is what may change the division once the lab has had a fault: the terminal, the user's keys and the design.
type setting struct {
	width, height, nodes, folds int
	own                         Own
	view                        string // the chosen one, unless the page's text has its place
	hasGraph, framed, withheld  bool
}

// layout divides a region. A fault can bring new links and rows, for which the topology and the view would like more
// room. They do not get it, so that no panel moves.
func (b *Board) layout(r cell.Region, own Own, views shownViews, timeline Timeline) places {
	now := setting{
		width: r.W, height: r.H, nodes: len(b.Lab.Feed.Memory.Names()), folds: b.Lab.Graph.Folds(), own: own,
		hasGraph: b.HasGraph(), framed: b.framed(), withheld: b.Lab.ViewsWithheld(),
	}
	if all := b.Lab.Views; all.Chosen < len(all.All) && own.TextRows == 0 {
		now.view = all.All[all.Chosen].Name
	}

	if now != b.setting || len(b.Lab.Feed.History.Faults) == 0 {
		b.setting, b.division = now, b.divide(r, own, views, timeline)
	}
	return b.division.places(r, own.ListWidth)
}

func (d division) places(r cell.Region, listWidth int) places {
	rest, below := max(r.W-listWidth, 0), d.top+d.middle
	at := places{
		graph:    r.Sub(0, 0, r.W, d.top),
		middle:   r.Sub(0, d.top, r.W, d.middle),
		timeline: r.Sub(0, below, r.W, d.bottom),
	}

	switch d.list {
	case noList:
	case besideGraph:
		at.graph, at.list = r.Sub(0, 0, rest, d.top), r.Sub(rest, 0, listWidth, d.top)
	case besideGraphAndMiddle:
		at.graph, at.middle = r.Sub(0, 0, rest, d.top), r.Sub(0, d.top, rest, d.middle)
		at.list = r.Sub(rest, 0, listWidth, below)
	case besideTimeline:
		at.timeline, at.list = r.Sub(0, below, rest, d.bottom), r.Sub(rest, below, listWidth, d.bottom)
	case insteadOfTimeline:
		at.timeline, at.list = cell.Region{}, at.timeline
	}
	return at
}

// divide asks the panels what they need, and chooses their rows and the place of the list.
func (b *Board) divide(r cell.Region, own Own, views shownViews, timeline Timeline) (d division) {
	frame, narrow := 1, b.Screen.Tier() != screen.Graph
	if b.framed() {
		frame = 2
	}

	_, rows := b.Lab.Graph.Wishes()
	if !b.HasGraph() {
		rows = 1 + len(b.Lab.Feed.Memory.Names())
	}
	graph := band{minGraphRows, min(rows, r.H) + frame}
	least, wanted := timeline.Rows()
	switch {
	case own.ListRows == 0:
	case narrow:
		least, wanted = min(least, own.ListRows), own.ListRows
		graph.wanted = min(graph.wanted, r.H-own.TextRows-wanted-frame)
	default:
		graph.wanted = max(graph.wanted, min(own.ListRows+frame, r.H/3))
	}
	middle := b.middle(r.H, frame, own, views)
	d.top, d.middle, d.bottom = shareRows(r.H, graph, middle, band{least + frame, wanted + frame})

	const comfortableText = 80
	switch rest := r.W - own.ListWidth; {
	case own.ListWidth == 0:
	case d.bottom == 0:
		d.list = besideGraph
	case narrow:
		d.list = insteadOfTimeline
	case !b.graphFits(rest, d.top, frame):
		d.list = besideTimeline
	case rest >= comfortableText:
		d.list = besideGraphAndMiddle
	default:
		d.list = besideGraph
	}
	return d
}

// middle returns the band between the topology and the timeline. It is as high for each of the lab's views.
func (b *Board) middle(height, frame int, own Own, views shownViews) band {
	if own.TextRows > 0 {
		return band{own.TextRows, own.TextRows}
	}
	if len(views.still) == 0 || b.Screen.Tier() != screen.Graph {
		return band{}
	}

	rows := 0
	for _, i := range views.still {
		rows = max(rows, b.Lab.Views.All[i].Needs(b.Lab.Feed.Shown()))
	}
	rows = min(max(rows+frame, minViewRows), height/3)
	if views.stillFirst || b.framed() {
		return band{rows, rows}
	}
	return band{}
}

// graphFits reports whether the topology does about as well in a smaller width as in the whole one.
func (b *Board) graphFits(width, height, frame int) bool {
	width, height = width-2*(frame-1), height-frame
	columns, _ := b.Lab.Graph.Wishes()
	return !b.HasGraph() || columns <= width || (columns*3/5 <= width && b.Lab.Graph.Fits(width, height))
}

// shareRows shares out the rows among the three bands. Each gets the least that it needs, as far as there are rows: the
// topology first, and the timeline last. The topology and the timeline then grow to their usual shares, and then to
// what they want.
func shareRows(height int, graph, middle, timeline band) (top, between, bottom int) {
	grow := func(rows *int, to int) { *rows += min(max(to-*rows, 0), height-top-between-bottom) }
	whole := func(rows *int, to int) {
		if to <= height-top-between-bottom {
			*rows = to
		}
	}

	grow(&top, graph.least)
	grow(&between, middle.least)
	whole(&bottom, timeline.least)
	hasTimeline := bottom > 0

	grow(&top, min(graph.wanted, height*9/20))
	if hasTimeline {
		grow(&bottom, min(timeline.wanted, height*2/5))
	}
	grow(&top, min(graph.wanted, height/2))
	if hasTimeline {
		grow(&bottom, timeline.wanted)
		grow(&top, graph.wanted)
		grow(&bottom, min(bottom+(height-top-between-bottom)*2/3, 2*timeline.wanted))
	}
	grow(&top, height)
	return top, between, bottom
}
