package tui

import (
	"cmp"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/cell"
	"github.com/ddsctl/ddsctl/internal/figure"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// drawOverview draws the first page: the graph and, depending on the available space, other panels.
func (m *Model) drawOverview(r cell.Region) {
	switch m.tier() {
	case tierFull:
		m.drawFull(r)
	case tierGraph:
		m.drawHalf(r)
	default:
		m.drawNarrow(r)
	}
}

// minBeside is the number of columns that the graph needs to have other panels next to it. In a narrower terminal they
// are below it, so that a larger terminal never shows less of the graph.
const minBeside = 100

// drawFull draws the graph with the events below it, and traffic, heat map and node next to it.
func (m *Model) drawFull(r cell.Region) {
	side := min(max(r.W*35/100, 44), 76)
	if r.W-side < minBeside {
		m.drawHalf(r)
		return
	}
	strip := min(max(r.H/4, 7), 14)
	left := r.Sub(0, 0, r.W-side, r.H)
	m.drawGraph(left.Sub(0, 0, left.W, left.H-strip))
	m.drawStrip(left.Sub(0, left.H-strip, left.W, strip))

	right := r.Sub(r.W-side, 0, side, r.H)
	d := m.data()
	node := min(max(right.H*3/10, 9), 18)
	heat := min(max((right.H-node)*35/100, 6), 16)
	traffic := right.H - node - heat
	title, more := m.trafficTitle()
	pane.Traffic(right.Sub(0, 0, right.W, traffic).Panel(title, more, false), d, m.workload)
	pane.Heat(right.Sub(0, traffic, right.W, heat).Panel("latency", "log scale", false), d, m.workload)
	m.drawNode(right.Sub(0, traffic+heat, right.W, node), d)
}

// Minimum size of the area below the graph for all panels; a smaller one has two. The heat map needs more.
const (
	minLowerWidth  = 100
	minLowerHeight = 12
	minHeatHeight  = 22
)

// drawHalf draws the graph with the other panels below it: traffic, and the node or the events. If there is room, it also
// draws the heat map, and both the list of nodes and the events.
func (m *Model) drawHalf(r cell.Region) {
	below := max(r.H*38/100, 7)
	m.drawGraph(r.Sub(0, 0, r.W, r.H-below))
	lower := r.Sub(0, r.H-below, r.W, below)
	d := m.data()
	all := lower.W >= minLowerWidth && lower.H >= minLowerHeight
	left, heat, events := lower.W/2, 0, 0
	if all {
		left, events = lower.W*45/100, lower.H*2/5
	}
	if all && lower.H >= minHeatHeight {
		heat = lower.H * 2 / 5
	}
	title, more := m.trafficTitle()
	pane.Traffic(lower.Sub(0, 0, left, lower.H-heat).Panel(title, more, false), d, m.workload)
	right := lower.Sub(left, 0, lower.W-left, lower.H)
	if heat > 0 {
		pane.Heat(lower.Sub(0, lower.H-heat, left, heat).Panel("latency", "log scale", false), d, m.workload)
	}
	switch {
	case m.view.Selected() != "":
		m.drawNode(right, d)
	case all:
		m.drawNode(right.Sub(0, 0, right.W, right.H-events), d)
		m.drawStrip(right.Sub(0, right.H-events, right.W, events))
	default:
		m.drawStrip(right)
	}
}

// drawNarrow draws a list of nodes above a line of traffic, or only the graph.
func (m *Model) drawNarrow(r cell.Region) {
	if m.table {
		m.drawGraph(r)
		return
	}
	d := m.data()
	if r.H < 8 {
		m.drawNodes(r, d)
		return
	}
	lines := 2
	if r.H >= 14 {
		lines = 5
	}
	m.drawNodes(r.Sub(0, 0, r.W, r.H-lines), d)
	pane.Traffic(r.Sub(0, r.H-lines, r.W, lines), d, m.workload)
}

func (m *Model) drawGraph(r cell.Region) {
	ready, trouble, rest, links := m.memory.Summary()
	right := fmt.Sprintf("%d nodes  %d links", ready+trouble+rest, links)
	if m.table != (m.tier() == tierTable) {
		m.drawNodes(r.Panel("nodes", right, true), m.data())
		return
	}
	if legend := linkLegend(m.data().Snapshot.Links); cell.Width(legend+right)+20 <= r.W {
		right = legend + right
	}
	box := r.Panel("topology", right, true)
	m.graph = box.Sub(0, 0, box.W, box.H-1)
	m.drawTopology()
	pane.Faults(box.Sub(0, box.H-1, box.W, 1), m.data())
	m.hittable(m.graph, m.clickBox, func(by int) { m.view.Pan(0, 2*by) })
}

// linkLegend names the figures on the links and their period, or returns "" if there are only bytes.
func linkLegend(links []telemetry.Link) string {
	var shortest, longest time.Duration
	for _, l := range links {
		if r := l.Requests; r != nil && r.Rate > 0 && l.From != "host" {
			shortest, longest = min(cmp.Or(shortest, r.Period), r.Period), max(longest, r.Period)
		}
	}
	if longest == 0 {
		return ""
	}
	period := figure.Duration(longest)
	if from := figure.Duration(shortest); from != period {
		period = from + " to " + period
	}
	return "rate, errors and p99 of the last " + period + "   "
}

func (m *Model) drawTopology() {
	m.view.Draw(m.graph, topology.Picture{Phase: m.phase, Still: m.options.Still, Filter: m.filters[m.page], Spark: m.spark})
}

// spark returns the values for the sparkline in a node's box: its main statistic, or its processor usage.
func (m *Model) spark(node string) []float64 {
	h := m.history.Nodes[node]
	if h == nil {
		return nil
	}
	if h.MainName != "" {
		return h.Main.Last(sparkLength)
	}
	return h.CPU.Last(sparkLength)
}

const sparkLength = 60

// drawNode draws the selected node, or a list of all nodes if none is selected.
func (m *Model) drawNode(r cell.Region, d pane.Data) {
	if name := m.view.Selected(); name != "" {
		pane.Node(r.Panel(nodeTitle(d, name), "enter: details", false), d, name)
		return
	}
	m.drawNodes(r.Panel("nodes", "", false), d)
}

func (m *Model) drawStrip(r cell.Region) {
	if r.W >= 120 && m.watch != nil && m.watch.session.Logs != nil {
		left := r.W / 2
		pane.Logs(r.Sub(left, 0, r.W-left, r.H).Panel("logs", "", false), pane.FilterLogs(m.lines, "", ""), &m.side)
		r = r.Sub(0, 0, left, r.H)
	}
	box := r.Panel("events", "", false)
	pane.Events(box, pane.FilterEvents(m.events, m.filters[m.page]), &m.strip)
	m.hittable(box, nil, scrolls(&m.strip, true))
}
