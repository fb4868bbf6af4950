package chart

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// legend names the lines of a chart.
type legend []entry

type entry struct {
	sample cell.Cell
	name   string
}

const sampleWidth = 2

func (l legend) width() (width int) {
	for _, e := range l {
		width = max(width, sampleWidth+cell.Width(cell.Sanitize(e.name)))
	}
	return width
}

// include adds the entries that the legend lacks.
func (l *legend) include(other legend) {
	for _, e := range other {
		if !slices.Contains(*l, e) {
			*l = append(*l, e)
		}
	}
}

// drawInRows draws the entries next to each other from a row on, and returns the number of rows.
func (l legend) drawInRows(r cell.Region, top int) (rows int) {
	const between = 3
	x := r.W // the first entry begins a row
	for _, e := range l {
		single := legend{e}
		if x+single.width() > r.W {
			x, rows = indent, rows+1
		}
		single.draw(r, position{x, top + rows - 1})
		x += single.width() + between
	}
	return rows
}

// draw draws the entries below each other.
func (l legend) draw(r cell.Region, at position) {
	x := at.column + sampleWidth
	for i, e := range l {
		r.Set(at.column, at.row+i, e.sample.Rune, e.sample.Style)
		r.Text(x, at.row+i, e.name, cell.In(e.sample.Style.FG), r.W-x)
	}
}
