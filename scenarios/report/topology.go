package report

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/lib/draw/matrix"
	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// edge is the traffic between two nodes during the run.
type edge struct {
	from, to string
	bytes    float64 // average per second
	requests float64 // average per second
	faulted  bool
	pulled   bool // its arrow leads from the server to the caller
}

// label returns the traffic in words, or "" if the link is idle. A loopback link has requests, but no bytes.
func (e edge) label() string {
	switch {
	case e.bytes > 0:
		return numfmt.ByteRate(e.bytes)
	case e.requests > 0:
		return numfmt.Rate(e.requests)
	}
	return ""
}

// topology draws the nodes of a run, and the links with their average traffic.
func topology(run record.Record) *vector.Scene {
	nodes, edges := gather(run.Snapshots)
	if len(nodes) == 0 {
		return timeChart("Topology", run, nil, numfmt.PreciseCount, false, 1)
	}
	return drawTopology("Topology (average over the run)", nodes, edges, nil)
}

// Topology draws the nodes and links of a Snapshot. colors contains colours for nodes by name and for links such as
// web->db. Other nodes and links have the colour of their state.
func Topology(title string, s telemetry.Snapshot, colors map[string]vector.Color) *vector.Scene {
	nodes, edges := gather([]telemetry.Snapshot{s})
	return drawTopology(title, nodes, edges, colors)
}

// keepLegible lets a wide picture scroll on a page, which would otherwise shrink it until its names cannot be read.
func keepLegible(svg string, width float64) string {
	const smallestScale = 0.75
	if width*smallestScale <= chartWidth {
		return svg
	}
	return fmt.Sprintf(`<div class="wide" style="--width:%.0fpx">%s</div>`, width*smallestScale, svg)
}

// Sizes in the grid of the layout, whose cells are squares of gridSize pixels.
const (
	gridSize            = 8.0
	boxColumns, boxRows = 16, 5
	boxWidth, boxHeight = boxColumns * gridSize, boxRows * gridSize
)

// The largest size of the label of a link, in pixels.
const labelWidth, labelHeight = 40.0, 12.0

// pixel returns the top left corner of a cell of the grid in the picture.
func pixel(x, y int) vector.Point {
	return vector.Point{X: 10 + float64(x)*gridSize, Y: 30 + float64(y)*gridSize}
}

// graphOf returns the nodes with lines in the direction of the work. Each node is a group of its own, so that no two
// links share a lane.
func graphOf(nodes map[string]telemetry.Node, edges []edge) ([]layout.Node, []layout.Edge) {
	var boxes []layout.Node
	sorted := slices.SortedFunc(maps.Values(nodes),
		func(a, b telemetry.Node) int { return cmp.Compare(a.Name, b.Name) })
	machines := diagram.Machines(sorted)
	for _, n := range sorted {
		root := n.Role == engine.HelperClient || n.Kind == outside
		boxes = append(boxes, layout.Node{
			ID: n.Name, Group: n.Name, W: boxColumns, H: boxRows, Root: root, Frame: machines[n.Name],
		})
	}
	lines := make([]layout.Edge, len(edges))
	for i, e := range edges {
		lines[i] = layout.Edge{From: e.from, To: e.to}
		if e.pulled {
			lines[i] = layout.Edge{From: e.to, To: e.from}
		}
	}
	return boxes, lines
}

func arrange(boxes []layout.Node, lines []layout.Edge) layout.Plan {
	return layout.Arrange(boxes, lines, layout.Options{Label: 9, RowGap: 2, Tight: true})
}

// color returns the colour of a link: the one that colors has for it, or else that of its state.
func (e edge) color(colors map[string]vector.Color) vector.Color {
	color, colored := colors[e.from+"->"+e.to]
	switch {
	case colored:
		return color
	case e.faulted:
		return vector.Fault
	case e.label() == "":
		return vector.Faint
	}
	return vector.Series1
}

// stateColor returns the colour of a node's state.
func stateColor(n telemetry.Node) vector.Color {
	stopped := n.Phase != engine.PhaseRunning && n.Health != telemetry.HealthCompleted
	if stopped || n.Health == telemetry.HealthDown || n.Health == telemetry.HealthFailing {
		return vector.Bad
	}
	return vector.Ink
}

// drawMatrix draws a topology that has too many links for lines.
func drawMatrix(
	title string, nodes map[string]telemetry.Node, edges []edge, colors map[string]vector.Color,
) *vector.Scene {
	var rows []matrix.Node
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		rows = append(rows, matrix.Node{Name: name, Color: cmp.Or(colors[name], stateColor(nodes[name]))})
	}
	var squares []matrix.Link
	for _, e := range edges {
		about := fmt.Sprintf("%s to %s: %s", e.from, e.to, cmp.Or(e.label(), "idle"))
		squares = append(squares, matrix.Link{From: e.from, To: e.to, About: about, Color: e.color(colors)})
	}
	return matrix.Draw(title, rows, squares)
}

// sides returns the points at which a route leaves and enters the columns of boxes. The picture connects them with curves,
// because the route's own right-angled lines merge with those of other links, which have other colours and widths.
func sides(plan layout.Plan, route layout.Route) (points []vector.Point) {
	beside := map[int]float64{} // the columns next to boxes, with the distance from their left edge to the box
	for _, b := range plan.Boxes {
		beside[b.X-1], beside[b.X+b.W] = gridSize, 0
	}
	for _, step := range route.Steps {
		if distance, ok := beside[step.X]; ok {
			at := pixel(step.X, step.Y)
			points = append(points, vector.Point{X: at.X + distance, Y: at.Y + gridSize/2})
		}
	}
	return points
}

// drawFrame draws the frame around the nodes of a machine.
func drawFrame(s *vector.Scene, f layout.Frame) {
	const titleWidth = 66
	p := pixel(f.X, f.Y)
	style := vector.Style{Stroke: vector.Faint, Width: 1, Round: 8}
	s.Box(p.X, p.Y, float64(f.W)*gridSize, float64(f.H)*gridSize, style, "")
	s.Box(p.X+gridSize, p.Y-2, titleWidth, 4, vector.Style{Fill: vector.Paper}, "")
	middle := vector.Point{X: p.X + gridSize + titleWidth/2, Y: p.Y + 3}
	s.Text(middle, layout.MachineTitle, 10, vector.Faint, vector.Middle)
}

// drawHead draws an arrowhead at the end of a path. It is hollow if the work is pulled.
func drawHead(s *vector.Scene, path []vector.Point, color vector.Color, pulled bool) {
	const length, halfWidth = 9, 4.5
	tip := path[len(path)-1]
	base := tip.X - math.Copysign(length, tip.X-path[len(path)-2].X)
	style := vector.Style{Fill: color, Stroke: color, Width: 1}
	if pulled {
		style.Fill = vector.Paper
	}
	s.Area([]vector.Point{tip, {X: base, Y: tip.Y - halfWidth}, {X: base, Y: tip.Y + halfWidth}}, style)
}

// drawTopology draws the frames and the links, then their labels, then the nodes.
func drawTopology(title string, nodes map[string]telemetry.Node, edges []edge, colors map[string]vector.Color) *vector.Scene {
	boxes, lines := graphOf(nodes, edges)
	if layout.Tangled(boxes, lines) {
		return drawMatrix(title, nodes, edges, colors)
	}

	plan := arrange(boxes, lines)
	corner := pixel(plan.W+1, plan.H+2)
	s := vector.New(max(chartWidth, corner.X), corner.Y, "Topology")
	s.Bold(vector.Point{X: 0, Y: 14}, title, 13, vector.Ink, vector.Start)
	for _, f := range plan.Frames {
		drawFrame(s, f)
	}
	if slices.ContainsFunc(edges, func(e edge) bool { return e.pulled }) {
		const legend = "hollow arrowhead: pulled by the receiver"
		s.Text(vector.Point{X: 10, Y: corner.Y - 3}, legend, 10, vector.Faint, vector.Start)
	}
	most := 1.0
	for _, e := range edges {
		most = max(most, e.bytes)
	}
	for i, e := range edges {
		through := sides(plan, plan.Routes[i])
		var path []vector.Point
		for k := 0; k+1 < len(through); k += 2 {
			path = append(path, bend(through[k], through[k+1])...)
		}
		style := vector.Style{Stroke: e.color(colors), Width: 1 + 3*math.Sqrt(e.bytes/most)}
		_, colored := colors[e.from+"->"+e.to]
		style.Dashed = !colored && !e.faulted && e.label() == ""
		s.Line(path, style)
		drawHead(s, path, style.Stroke, e.pulled)
	}
	var labels []vector.Point
	for i, e := range edges {
		if e.label() == "" {
			continue
		}
		own := plan.Routes[i].Edge
		sharesTarget := slices.ContainsFunc(plan.Routes, func(other layout.Route) bool {
			return other.Edge.To == own.To && other.Edge.From != own.From
		})
		words, at := e.label(), labelPlace(sides(plan, plan.Routes[i]), sharesTarget, labels)
		labels = append(labels, at)
		width := float64(len(words)) * 5.6
		s.Box(at.X-width/2, at.Y-labelHeight/2, width, labelHeight, vector.Style{Fill: vector.Paper}, "")
		s.Text(vector.Point{X: at.X, Y: at.Y + 3.5}, words, 10, vector.Faint, vector.Middle)
	}
	for _, box := range plan.Boxes {
		name, n, p := box.ID, nodes[box.ID], pixel(box.X, box.Y)
		stroke, width := stateColor(n), 1.2
		if color, colored := colors[name]; colored {
			stroke, width = color, 2.5
		}
		s.Box(p.X, p.Y, boxWidth, boxHeight, vector.Style{Fill: vector.Paper, Stroke: stroke, Width: width, Round: 5}, string(n.Phase))
		s.Bold(vector.Point{X: p.X + boxWidth/2, Y: p.Y + 17}, name, 11.5, vector.Ink, vector.Middle)
		words := cmp.Or(n.Role, n.Kind)
		if n.Role != "" && n.Kind != "" && n.Role != n.Kind && n.Kind != name {
			words = n.Role + " · " + n.Kind
		}
		s.Text(vector.Point{X: p.X + boxWidth/2, Y: p.Y + 32}, words, 10, vector.Faint, vector.Middle)
	}
	return s
}

// labelPlace returns a point of a link's path for its label, away from the labels that are taken if possible. It prefers a
// lane, which the link has for itself, then the end of a curve at which the link is apart from the others.
func labelPlace(through []vector.Point, sharesTarget bool, taken []vector.Point) vector.Point {
	var places []vector.Point
	for k := 1; k+1 < len(through); k += 2 {
		places = append(places, vector.Point{X: (through[k].X + through[k+1].X) / 2, Y: through[k].Y})
	}
	const margin = 6 // pieces of the curve that are too close to a box
	last := bend(through[len(through)-2], through[len(through)-1])
	last = last[margin : len(last)-margin]
	if !sharesTarget {
		slices.Reverse(last)
	}
	places = append(places, last...)
	free := slices.IndexFunc(places, func(p vector.Point) bool {
		return !slices.ContainsFunc(taken, func(q vector.Point) bool {
			return math.Abs(p.X-q.X) < labelWidth && math.Abs(p.Y-q.Y) < labelHeight
		})
	})
	return places[max(free, 0)]
}

// bend returns a line that is horizontal at both ends.
func bend(a, b vector.Point) []vector.Point {
	var points []vector.Point
	const pieces = 24
	for i := range pieces + 1 {
		t := float64(i) / pieces
		bend := t * t * (3 - 2*t)
		points = append(points, vector.Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*bend})
	}
	return points
}

// outside is the kind of a node that is not part of the lab.
const outside = "outside"

// host is the end of links from the user's machine.
const host = "host"

// gather returns the nodes of Snapshots, and the links between different nodes. It leaves out finished set-up
// containers, unless there is nothing else.
func gather(snapshots []telemetry.Snapshot) (map[string]telemetry.Node, []edge) {
	nodes := map[string]telemetry.Node{}
	all := map[layout.Edge]*edge{}
	finished, stopped := map[string]bool{}, map[string]bool{}
	for _, s := range snapshots {
		for _, n := range s.Nodes {
			nodes[n.Name] = n
			done := diagram.Finished(s, n)
			stopped[n.Name] = stopped[n.Name] || !done && n.Health == telemetry.HealthCompleted
			finished[n.Name] = done && !stopped[n.Name]
		}
		for _, l := range s.Links {
			for _, name := range []string{l.From, l.To} {
				if _, known := nodes[name]; !known {
					nodes[name] = telemetry.Node{Name: name, Phase: engine.PhaseRunning, Kind: outside}
				}
			}
			e := all[layout.Edge{From: l.From, To: l.To}]
			if e == nil {
				e = &edge{from: l.From, to: l.To}
				all[layout.Edge{From: l.From, To: l.To}] = e
			}
			e.bytes += (l.Forward.BytesPerSecond + l.Backward.BytesPerSecond) / float64(len(snapshots))
			if l.Requests != nil {
				e.requests += l.Requests.Rate / float64(len(snapshots))
			}
			e.faulted = e.faulted || len(l.Faults) > 0
			e.pulled = e.pulled || l.Pull
		}
	}
	working := maps.Clone(nodes)
	maps.DeleteFunc(working, func(name string, _ telemetry.Node) bool { return finished[name] })
	if len(working) > 0 {
		nodes = working
	}
	hasClient := nodes[engine.HelperClient].Role == engine.HelperClient
	edges := make([]edge, 0, len(all))
	for _, e := range all {
		// The ports that a lab offers to its learner would cross the whole picture.
		unused := hasClient && e.from == host && e.label() == "" && !e.faulted
		if e.from != e.to && nodes[e.from].Name != "" && nodes[e.to].Name != "" && !unused {
			edges = append(edges, *e)
		}
	}
	if !slices.ContainsFunc(edges, func(e edge) bool { return e.from == host || e.to == host }) && hasClient {
		delete(nodes, host)
	}
	slices.SortFunc(edges, func(a, b edge) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	return nodes, edges
}
