package picture

import (
	"encoding/base64"
	"fmt"
	"image"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/svg"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// unit is the width of a cell in pixels; a cell is twice as high.
const unit = 9.0

func painted(c *cell.Canvas, t *theme.Theme, x, y int) cell.Cell {
	return cell.Painted(c.At(x, y), &t.Palette)
}

// look returns the colours of a cell, swapped if it is shown in reverse video.
func look(t *theme.Theme, s cell.Style) (pen theme.RGB, paper theme.RGB, bold, underline bool) {
	pen, paper = t.Colors[s.FG], t.Colors[s.BG]
	if !pen.Set {
		pen = t.Pen
	}
	attr := t.Palette.Attrs(s)
	if attr&cell.Reverse != 0 {
		paper, pen = pen, t.Paper
	}
	return pen, paper, attr&cell.Bold != 0, attr&cell.Underline != 0
}

func hex(c theme.RGB) string { return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B) }

// Inset is another SVG image, which is scaled to fit some cells. Its style sheet applies only to itself.
type Inset struct {
	Cells      image.Rectangle
	SVG, Title string
}

// SVG writes the canvas as a self-contained SVG image, with the insets on top.
func SVG(w io.Writer, c *cell.Canvas, t *theme.Theme, title string, insets ...Inset) error {
	columns, rows := c.Size()
	width, height := float64(columns)*unit, float64(rows)*2*unit
	d := svg.New(width, height, title, svg.Set("role", "img"))
	d.Shape("rect", svg.Box(0, 0, width, height), svg.Set("fill", hex(t.Paper)))

	font := svg.Set("font-family", "Go Mono,DejaVu Sans Mono,Menlo,Consolas,monospace") + svg.Num("font-size", 15)
	d.Group(font+svg.Set("xml:space", "preserve"), func() {
		for y := range rows {
			svgPaper(d, c, t, y)
		}
		for y := range rows {
			svgShapes(d, c, t, y)
			svgWords(d, c, t, y)
		}
	})

	for _, inset := range insets {
		at, size := inset.Cells.Min, inset.Cells.Size()
		box := svg.Box(at.X*unit, at.Y*2*unit, size.X*unit, size.Y*2*unit)
		source := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(inset.SVG))
		d.Titled("image", inset.Title, box, svg.Set("href", source))
	}
	return d.Write(w)
}

// runs calls f for each part of a row in which key stays the same.
func runs[K comparable](c *cell.Canvas, t *theme.Theme, y int, key func(cell.Cell) K, f func(from, to int, k K)) {
	columns, _ := c.Size()
	for x := 0; x < columns; {
		k := key(painted(c, t, x, y))
		end := x + 1
		for end < columns && key(painted(c, t, end, y)) == k {
			end++
		}
		f(x, end, k)
		x = end
	}
}

func svgPaper(d *svg.Document, c *cell.Canvas, t *theme.Theme, y int) {
	paperOf := func(k cell.Cell) theme.RGB { _, paper, _, _ := look(t, k.Style); return paper }
	runs(c, t, y, paperOf, func(from, to int, paper theme.RGB) {
		if paper.Set {
			box := svg.Box(float64(from)*unit, float64(y)*2*unit, float64(to-from)*unit, 2*unit)
			d.Shape("rect", box, svg.Set("fill", hex(paper)))
		}
	})
}

func svgShapes(d *svg.Document, c *cell.Canvas, t *theme.Theme, y int) {
	columns, _ := c.Size()
	paths := map[svg.Attr]*strings.Builder{}
	var order []svg.Attr
	for x := range columns {
		k := painted(c, t, x, y)
		shapes, ok := shapesOf(shown(t, k))
		if !ok {
			continue
		}
		pen, _, _, _ := look(t, k.Style)
		for _, s := range shapes {
			key := svg.Set("fill", hex(pen))
			if s.opacity < 1 {
				key += svg.Num("fill-opacity", s.opacity)
			}
			path := paths[key]
			if path == nil {
				path = &strings.Builder{}
				paths[key] = path
				order = append(order, key)
			}
			for i, p := range s.points {
				command := "L"
				if i == 0 {
					command = "M"
				}
				fmt.Fprintf(path, "%s%.1f %.1f", command, (float64(x)+p.X)*unit, (float64(y)*2+p.Y)*unit)
			}
			path.WriteString("Z")
		}
	}
	for _, key := range order {
		d.Shape("path", key, svg.Set("d", paths[key].String()))
	}
}

func svgWords(d *svg.Document, c *cell.Canvas, t *theme.Theme, y int) {
	type face struct {
		pen             theme.RGB
		bold, underline bool
		word            bool
	}
	runs(c, t, y, func(k cell.Cell) face {
		pen, _, bold, underline := look(t, k.Style)
		r := shown(t, k)
		_, drawn := shapesOf(r)
		return face{pen, bold, underline, r != ' ' && !drawn}
	}, func(from, to int, f face) {
		if !f.word {
			return
		}
		var text strings.Builder
		for x := from; x < to; x++ {
			if r := shown(t, painted(c, t, x, y)); r != cell.Continued {
				text.WriteRune(r)
			}
		}

		style := svg.Set("fill", hex(f.pen))
		if f.bold {
			style += svg.Set("font-weight", "bold")
		}
		if f.underline {
			style += svg.Set("text-decoration", "underline")
		}
		length := svg.Num("textLength", float64(to-from)*unit) + svg.Set("lengthAdjust", "spacingAndGlyphs")
		d.Text(text.String(), svg.At(float64(from)*unit, (float64(y)*2+1.5)*unit), length, style)
	})
}

func shown(t *theme.Theme, c cell.Cell) rune {
	r := c.Shown()
	if t.Palette.ASCII && r >= 0x80 {
		return rune(cell.ASCII(r))
	}
	return r
}
