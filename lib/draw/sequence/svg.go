package sequence

import (
	"fmt"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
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
	pixel := func(x int) int { return margin + x*cellWidth }
	width, height := pixel(cells)+margin, rowsTop+len(p.rows)*rowHeight+margin
	var b strings.Builder
	write := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	text := func(x, y int, anchor, text string) string {
		return fmt.Sprintf(`<text x="%d" y="%d" text-anchor="%s">%s</text>`, x, y, anchor, picture.Escape(text))
	}
	write(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %[1]d %[2]d" width="%[1]d" height="%[2]d" color="#1f2328" role="img">`, width, height)
	write(`<title>%s</title><style>%s</style>`, picture.Escape(p.title), style)
	write(`<rect width="100%%" height="100%%" fill="#fff"/><text class="title" x="%d" y="26">%s</text>`, margin, picture.Escape(p.title))
	for i, x := range xs {
		name := cell.Middle(p.columns[i], usualGap)
		box := (cell.Width(name) + 1) * cellWidth
		write(`<g class="name"><path d="M%d %dV%d"/><rect x="%d" y="%d" width="%d" height="%d" rx="5"/>%s</g>`,
			pixel(x), namesTop, height-margin, pixel(x)-box/2, namesTop, box, rowHeight, text(pixel(x), namesTop+19, "middle", name))
	}
	for i, r := range p.rows {
		y := rowsTop + i*rowHeight
		write(`<g class="time">%s</g><g class="%s">`, text(pixel(timeWidth-1), y+4, "end", r.time), classes[r.kind])
		if r.kind == mark {
			write(`<rect x="%d" y="%d" width="%d" height="20"/>%s</g>`,
				pixel(timeWidth), y-12, (cells-timeWidth)*cellWidth, text(pixel(timeWidth+1), y+3, "start", r.text))
			continue
		}
		from, to := pixel(xs[r.from]), pixel(xs[r.to])
		if from == to {
			from += 3 * cellWidth
		}
		back := 8 // from the tip to the base of the arrow's head
		if from < to {
			back = -back
		}
		head := fmt.Sprintf("M%d %dL%d %dl%d 4", to+back, y-4, to, y, back)
		if r.kind == silence {
			to += back
			head = fmt.Sprintf("M%d %dl8 8m0 -8l-8 8", to-4, y-4)
		}
		x, anchor := min(from, to)+2*cellWidth, "start"
		if (r.kind == request) != (from < to) && r.from != r.to {
			x, anchor = max(from, to)-2*cellWidth, "end"
		}
		write(`<path class="line" d="M%d %dH%d"/><path d="%s"/>%s</g>`, from, y, to, head, text(x, y-6, anchor, cell.Middle(r.text, maxText)))
	}
	write("</svg>")
	_, err := io.WriteString(w, b.String())
	return err
}
