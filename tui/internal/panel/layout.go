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

// layout divides a region. It depends on the terminal, on the lab's design and on the user's keys, but not on the
// lab's health, so that no panel moves when a fault begins.
func (b *Board) layout(r cell.Region, own Own, views shownViews, timeline Timeline) (at places) {
	frame := 1
	if b.framed() {
		frame = 2
	}

	_, rows := b.Lab.Graph.Wishes()
	if !b.HasGraph() {
		rows = 1 + len(b.Lab.Feed.Memory.Names())
	}
	graph := band{minGraphRows, min(rows, r.H) + frame}
	if own.ListRows > 0 && b.Screen.Tier() == screen.Graph {
		graph.wanted = max(graph.wanted, min(own.ListRows+frame, r.H/3))
	}
	least, wanted := timeline.Rows()
	narrow := b.Screen.Tier() != screen.Graph
	if narrow && own.ListRows > 0 {
		least, wanted = min(least, own.ListRows), own.ListRows
	}
	top, middle, bottom := divide(r.H, graph, b.middle(r.H, frame, own, views), band{least + frame, wanted + frame})

	at.graph, at.middle = r.Sub(0, 0, r.W, top), r.Sub(0, top, r.W, middle)
	at.timeline = r.Sub(0, top+middle, r.W, bottom)
	if own.ListWidth == 0 {
		return at
	}

	const comfortableText = 80
	rest := max(r.W-own.ListWidth, 0)
	switch {
	case narrow && bottom > 0: // it takes the place of the timeline
		at.timeline, at.list = cell.Region{}, at.timeline
	case rest >= comfortableText && b.graphFits(rest, top, frame):
		at.graph, at.middle = r.Sub(0, 0, rest, top), r.Sub(0, top, rest, middle)
		at.list = r.Sub(rest, 0, own.ListWidth, top+middle)
	case bottom == 0 || b.graphFits(rest, top, frame):
		at.graph, at.list = r.Sub(0, 0, rest, top), r.Sub(rest, 0, own.ListWidth, top)
	default:
		at.timeline, at.list = r.Sub(0, top+middle, rest, bottom), r.Sub(rest, top+middle, own.ListWidth, bottom)
	}
	return at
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

// divide shares out the rows among the three bands. Each gets the least that it needs, as far as there are rows: the
// topology first, and the timeline last. The topology and the timeline then grow to their usual shares, and then to
// what they want.
func divide(height int, graph, middle, timeline band) (top, between, bottom int) {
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
		grow(&bottom, bottom+(height-top-between-bottom)*2/3)
	}
	grow(&top, height)
	return top, between, bottom
}
