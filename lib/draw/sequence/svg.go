package sequence

import (
	"io"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

// Sizes in pixels.
const (
	cellWidth = 8
	rowHeight = 28
	margin    = 16
	namesTop  = 44
	rowsTop   = namesTop + 2*rowHeight
)

const style = `text{font:13px 'DejaVu Sans Mono',Menlo,Consolas,monospace;fill:currentColor}
path{fill:none;stroke:currentColor;stroke-width:1.4}
.title,.name text,.mark text{font-weight:bold}
.name rect{fill:#f6f8fa;stroke:#59636e}.name path{stroke:#c8ced6}
.time{color:#59636e}.request path{color:#0969da}.response{color:#1a7f37}.failure{color:#cf222e}.silence{color:#9a6700}
.response .line,.failure .line{stroke-dasharray:6 4}.silence .line{stroke-dasharray:1 5}
.mark{color:#cf222e}.mark rect{fill:#ffebe9}`

var classes = [...]string{mark: "mark", request: "request", response: "response", failure: "failure", silence: "silence"}

// SVG writes the diagram as a self-contained image.
func (d Diagram) SVG(w io.Writer) error {
	p := d.plan()
	xs, cells := p.places(len(p.columns)*(maxText+arrowRoom) + timeWidth)
	cells = max(cells, cell.Width(p.title))
	for _, r := range p.rows {
		if r.kind == mark {
			cells = max(cells, timeWidth+cell.Width(r.text)+2)
		}
	}

	width, height := pixel(cells)+margin, rowsTop+len(p.rows)*rowHeight+margin
	out := svg.New(width, height, p.title, svg.Set("color", "#1f2328"), svg.Set("role", "img"))
	out.Style(style)
	out.Shape("rect", svg.Box(0, 0, width, height), svg.Set("fill", "#fff"))
	out.Text(p.title, svg.Class("title"), svg.At(margin, 26))

	for i, x := range xs {
		out.Group(svg.Class("name"), func() { svgColumn(out, p.columns[i], pixel(x), height-margin) })
	}
	for i, r := range p.rows {
		y := rowsTop + i*rowHeight
		out.Text(r.time, svg.Class("time"), svg.At(pixel(timeWidth-1), y+4), anchor("end"))
		out.Group(svg.Class(classes[r.kind]), func() {
			if r.kind != mark {
				svgArrow(out, r, pixel(xs[r.from]), pixel(xs[r.to]), y)
				return
			}
			out.Shape("rect", svg.Box(pixel(timeWidth), y-12, (cells-timeWidth)*cellWidth, 20))
			out.Text(r.text, svg.At(pixel(timeWidth+1), y+3))
		})
	}
	return out.Write(w)
}

func pixel(column int) int { return margin + column*cellWidth }

func anchor(part string) svg.Attr { return svg.Set("text-anchor", part) }

// svgColumn draws the name of a node, and the line below it.
func svgColumn(out *svg.Document, name string, x, bottom int) {
	name = cell.Middle(name, usualGap)
	box := (cell.Width(name) + 1) * cellWidth
	out.Shape("path", svg.Path("M%d %dV%d", x, namesTop, bottom))
	out.Shape("rect", svg.Box(x-box/2, namesTop, box, rowHeight), svg.Num("rx", 5))
	out.Text(name, svg.At(x, namesTop+19), anchor("middle"))
}

// svgArrow draws a message with its text.
func svgArrow(out *svg.Document, r row, from, to, y int) {
	if from == to {
		from += 3 * cellWidth
	}
	back := 8 // from the tip to the base of the arrow's head
	if from < to {
		back = -back
	}

	head := svg.Path("M%d %dL%d %dl%d 4", to+back, y-4, to, y, back)
	if r.kind == silence {
		to += back
		head = svg.Path("M%d %dl8 8m0 -8l-8 8", to-4, y-4)
	}
	out.Shape("path", svg.Class("line"), svg.Path("M%d %dH%d", from, y, to))
	out.Shape("path", head)

	x, part := min(from, to)+2*cellWidth, "start"
	if (r.kind == request) != (from < to) && r.from != r.to {
		x, part = max(from, to)-2*cellWidth, "end"
	}
	out.Text(cell.Middle(r.text, maxText), svg.At(x, y-6), anchor(part))
}
