// Package blueprint draws the declared topology of a lab, whether it is running or not, as an SVG with boxes and
// arrows. It uses the same layout as the dashboard.
//
//	err := blueprint.Draw(w, export.GraphOf(lab))
//
// The same graph always gives the same image. The colours adapt to light and dark themes.
package blueprint

import (
	"fmt"
	"image"
	"io"
	"slices"
	"strings"

	"github.com/clipperhouse/displaywidth"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/lib/draw/matrix"
	"github.com/ddsctl/ddsctl/lib/draw/svg"
	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Sizes in pixels of a cell in the layout's grid, and of its contents.
const (
	cellW, cellH = 8, 16
	margin       = 16
	titleH       = 28
	fontSize     = 13
	smallSize    = 11
	radius       = 6
	head         = 7 // length of an arrowhead
)

// Minimum and maximum sizes in cells.
const (
	boxHeight   = 3
	minWidth    = 12
	maxWidth    = 32
	rowGap      = 2
	textPadding = 4
	labelWidth  = 14
)

const style = `svg{color-scheme:light dark}
text{font-family:system-ui,sans-serif;fill:light-dark(#1f2328,#e6edf3)}
.about,.label{font-size:11px;fill:light-dark(#59636e,#9198a1)}
.box{fill:light-dark(#f6f8fa,#161b22);stroke:light-dark(#59636e,#9198a1);stroke-width:1.5}
.outside{stroke-dasharray:5 4}
.link{fill:none;stroke:light-dark(#0969da,#4493f8);stroke-width:1.5}
.head{fill:light-dark(#0969da,#4493f8)}
.pulled{fill:light-dark(#fff,#0d1117);stroke:light-dark(#0969da,#4493f8)}
.machine{fill:light-dark(#8250df,#ab7df8);fill-opacity:.08;stroke:light-dark(#8250df,#ab7df8)}`

var (
	bold    = svg.Num("font-weight", 600)
	centred = svg.Set("text-anchor", "middle")
)

const pulledLegend = "hollow arrowhead: pulled by the receiver"

// Draw writes the image to w. A graph with too many links to follow becomes a matrix.
func Draw(w io.Writer, g export.Graph) error {
	nodes, edges, links := parts(g)
	if layout.Tangled(nodes, edges) {
		return drawMatrix(w, g)
	}

	plan := layout.Arrange(nodes, edges, layout.Options{Label: labelWidth, RowGap: rowGap})
	width, height := plan.W*cellW+2*margin, plan.H*cellH+2*margin+titleH
	pulls := slices.ContainsFunc(g.Links, func(l export.Link) bool { return l.Pull })
	if pulls {
		height += cellH
	}

	d := &drawing{out: svg.New(width, height, g.Title, svg.Set("role", "img")), plan: plan, graph: g}
	d.out.Style(style)
	d.out.Text(g.Title, svg.At(margin, margin+fontSize), svg.Num("font-size", 16), bold)
	if pulls {
		d.note(margin, height-margin/2, pulledLegend)
	}
	for _, f := range plan.Frames {
		d.frame(f)
	}
	for i, route := range plan.Routes {
		d.link(route, links[i])
	}
	d.labels(links)
	for i, box := range plan.Boxes {
		d.box(box, g.Nodes[i])
	}
	return d.out.Write(w)
}

func drawMatrix(w io.Writer, g export.Graph) error {
	var nodes []matrix.Node
	for _, n := range g.Nodes {
		nodes = append(nodes, matrix.Node{Name: n.Name, Label: n.Heading()})
	}
	var links []matrix.Link
	for _, l := range g.Links {
		links = append(links, matrix.Link{From: l.From, To: l.To, About: tooltip(l), Color: vector.Series1})
	}
	return matrix.Draw(g.Title, nodes, links).File(w)
}

func tooltip(l export.Link) string {
	return strings.TrimSpace(fmt.Sprintf("%s to %s: %s", l.From, l.To, l.Label()))
}

// parts returns the nodes and edges for the layout. Several links between two nodes become one edge.
func parts(g export.Graph) (nodes []layout.Node, edges []layout.Edge, links [][]export.Link) {
	for _, n := range g.Nodes {
		width := max(displaywidth.String(n.Heading()), displaywidth.String(n.About())) + textPadding
		nodes = append(nodes, layout.Node{ID: n.Name, Group: numbered.ReplaceAllString(n.Name, ""), W: min(max(width, minWidth), maxWidth), H: boxHeight, Root: n.Outside})
		nodes[len(nodes)-1].Frame = n.Machine
	}
	index := map[layout.Edge]int{}
	for _, l := range g.Links {
		edge := layout.Edge{From: l.From, To: l.To}
		if l.Pull {
			edge = layout.Edge{From: l.To, To: l.From}
		}
		i, known := index[edge]
		if !known {
			i = len(edges)
			index[edge], edges, links = i, append(edges, edge), append(links, nil)
		}
		links[i] = append(links[i], l)
	}
	return nodes, edges, links
}

// numbered matches the end of the names of similar services: redis-1, redis-2.
var numbered = lazyre.New(`-[0-9]+$`)

type drawing struct {
	out   *svg.Document
	plan  layout.Plan
	graph export.Graph
}

// at converts a position in cells to pixels.
func at(x, y float64) (int, int) { return margin + int(x*cellW), margin + titleH + int(y*cellH) }

const half = 0.5

func (d *drawing) note(x, y int, text string) {
	d.out.Text(text, svg.Class("label"), svg.At(x, y))
}

func (d *drawing) rect(class string, x, y, w, h int) {
	d.out.Shape("rect", svg.Class(class), svg.Box(x, y, w, h), svg.Num("rx", radius))
}

// frame draws the area of a machine.
func (d *drawing) frame(f layout.Frame) {
	x, y := at(float64(f.X), float64(f.Y))
	d.rect("machine", x, y, f.W*cellW, f.H*cellH)
	d.note(x+cellW, y+smallSize, layout.MachineTitle)
}

func (d *drawing) box(b layout.Box, n export.Node) {
	x, y := at(float64(b.X), float64(b.Y))
	w, h := b.W*cellW, b.H*cellH
	class := "box"
	if n.Outside {
		class += " outside"
	}
	if n.Nodes > 1 { // another box behind it
		d.rect(class, x+4, y-4, w, h)
	}
	d.rect(class, x, y, w, h)
	middle, line := x+w/2, y+h/2+fontSize/3
	room := b.W - 2
	if about := n.About(); about != "" {
		d.out.Text(cut(about, room), svg.Class("about"), svg.At(middle, line+smallSize), centred)
		line -= smallSize / 2
	}
	d.out.Text(cut(n.Heading(), room), svg.At(middle, line), svg.Num("font-size", fontSize), bold, centred)
}

// cut shortens a text to a number of columns.
func cut(text string, columns int) string { return displaywidth.TruncateString(text, columns, "…") }

// link draws a route with its arrowhead.
func (d *drawing) link(r layout.Route, links []export.Link) {
	if len(r.Steps) == 0 {
		return
	}
	var words []string
	for _, l := range links {
		words = append(words, tooltip(l))
	}
	d.out.Titled("path", strings.Join(words, "\n"), svg.Class("link"), svg.Set("d", pathOf(r)))
	class := "head pulled"
	if slices.ContainsFunc(links, func(l export.Link) bool { return !l.Pull }) {
		class = "head"
	}
	d.head(r, class)
}

// pathOf returns the path through the cells of a route, with one line for each straight part.
func pathOf(r layout.Route) string {
	var across, along []image.Rectangle // lines, which have no area
	for _, step := range slices.Concat(r.Steps, []layout.Step{r.Head}) {
		x, y := float64(step.X)+half, float64(step.Y)+half
		arm := func(d cell.Direction) float64 {
			if step.Arms.Of(d) == cell.None {
				return 0
			}
			return half
		}
		across = extended(across, image.Pt(at(x-arm(cell.West), y)), image.Pt(at(x+arm(cell.East), y)))
		along = extended(along, image.Pt(at(x, y-arm(cell.North))), image.Pt(at(x, y+arm(cell.South))))
	}

	var path strings.Builder
	for _, l := range slices.Concat(across, along) {
		fmt.Fprintf(&path, "M%d %dL%d %d", l.Min.X, l.Min.Y, l.Max.X, l.Max.Y)
	}
	return path.String()
}

// extended adds a piece to the last line if it continues that, or else as a new line.
func extended(lines []image.Rectangle, from, to image.Point) []image.Rectangle {
	switch last := len(lines) - 1; {
	case from == to:
	case last >= 0 && lines[last].Max == from:
		lines[last].Max = to
	case last >= 0 && lines[last].Min == to:
		lines[last].Min = from
	default:
		lines = append(lines, image.Rectangle{Min: from, Max: to})
	}
	return lines
}

// labels writes the ports of links above their lines. Lines that share a path share a label.
func (d *drawing) labels(links [][]export.Link) {
	type place struct{ x, y, w int }
	var order []place
	ports := map[place][]string{}
	for i, r := range d.plan.Routes {
		if r.LabelW == 0 {
			continue
		}
		p := place{r.LabelX, r.LabelY, r.LabelW}
		if _, known := ports[p]; !known {
			order = append(order, p)
		}
		for _, l := range links[i] {
			if l.Port != "" && !slices.Contains(ports[p], l.Port) {
				ports[p] = append(ports[p], l.Port)
			}
		}
	}
	for _, p := range order {
		if len(ports[p]) == 0 {
			continue
		}
		x, y := at(float64(p.x)+float64(p.w)*half, float64(p.y)+half)
		d.out.Text(cut(strings.Join(ports[p], " "), p.w), svg.Class("label"), svg.At(x, y-smallSize/2), centred)
	}
}

// head draws the arrowhead, with its tip at the far side of its cell.
func (d *drawing) head(r layout.Route, class string) {
	x, y := float64(r.Head.X)+half, float64(r.Head.Y)+half
	switch r.HeadDir {
	case cell.East:
		tipX, tipY := at(x+half, y)
		d.triangle(class, tipX, tipY, -head, 1)
	case cell.West:
		tipX, tipY := at(x-half, y)
		d.triangle(class, tipX, tipY, head, 1)
	case cell.South:
		tipX, tipY := at(x, y+half)
		d.triangle(class, tipX, tipY, -head, 0)
	case cell.North:
		tipX, tipY := at(x, y-half)
		d.triangle(class, tipX, tipY, head, 0)
	}
}

// triangle draws a triangle with its tip at a point and its base the given distance behind it: along x if across is 1,
// along y otherwise.
func (d *drawing) triangle(class string, x, y, back, across int) {
	const wide, shape = 4, "M%d %dL%d %dL%d %dZ"
	if across == 1 {
		d.out.Shape("path", svg.Class(class), svg.Path(shape, x, y, x+back, y-wide, x+back, y+wide))
		return
	}
	d.out.Shape("path", svg.Class(class), svg.Path(shape, x, y, x-wide, y+back, x+wide, y+back))
}
