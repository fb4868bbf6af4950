// Package timeline draws rows on one time axis: names at the left, current values at the right, and each fault as a
// band through all of them. The overview's timeline is a Sheet, and so is a single view of lanes or histories.
package timeline

import (
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/history"
)

// Block is some rows that belong together, such as the lanes of a view.
type Block struct {
	// Rows is the number of its rows, and Tallest the number of lines beyond which a row gains nothing.
	Rows, Tallest int
	// NameWidth is the number of columns that it needs at the left.
	NameWidth int
	// Title is shown in a line above the rows if there is room. Only views have one.
	Title string
	// Draw draws as many rows as fit, and returns the remarks about them, or nil.
	Draw func(r cell.Region, g Grid) Remarks

	// Lines is the height that the rows get, and Titled is set if they also get the line for the title.
	Lines  int
	Titled bool
}

// Remarks draws what a block has to add to its rows into one line. If that is borrowed from the names of the faults,
// it leaves out the legend.
type Remarks func(line cell.Region, borrowed bool)

func (b Block) height() int {
	if b.Titled {
		return b.Lines + 1
	}
	return b.Lines
}

// Setting is what all rows of a timeline share besides its axis.
type Setting struct {
	Control Control
	// Calm reports whether all was well at a time, so that nothing needs a warning. It is nil if that is unknown.
	Calm func(time.Time) bool
	// NoColor trades the detail of charts for patterns that differ without colours.
	NoColor bool
}

// Sheet is a timeline whose blocks have their heights.
type Sheet struct {
	Setting

	Axis   Axis
	Faults []history.Span
	Marks  []Mark
	Blocks []Block
	// Compact writes the names of the faults into the line of the axis, instead of a line of their own at the top.
	Compact bool
}

// frameLines is the number of lines for the names of the faults and for the axis.
const frameLines = 2

// Draw draws the sheet, with the axis below its last block.
func (s Sheet) Draw(r cell.Region) {
	g, top := s.grid(r.W), 1
	if s.Compact {
		top = 0
	}
	bottom := top
	for _, b := range s.Blocks {
		bottom += b.height()
	}

	bands := g.bands(s.Faults)
	tint(r.Sub(g.Left, 0, g.Width, bottom), bands)
	names := r.Sub(g.Left, 0, r.W-g.Left, 1)
	if s.Compact {
		names = r.Sub(g.Left, bottom, r.W-g.Left, 1)
	} else {
		for _, b := range bands {
			b.drawLine(names)
		}
	}
	drawNames(names, bands)
	g.drawMarks(names, s.Marks)
	g.drawTicks(r.Sub(0, bottom, r.W, 1))
	if s.NoColor {
		drawOnAxis(r.Sub(g.Left, bottom, g.Width, 1), bands)
	}

	s.drawBlocks(r, g, top)
	drawEdges(r.Sub(g.Left, top, g.Width, bottom-top), bands)
}

// drawBlocks draws the blocks from a line on. The first one that has no line for its remarks can use what the names of
// the faults have left of theirs.
func (s Sheet) drawBlocks(r cell.Region, g Grid, y int) {
	spare := r.Sub(0, 0, 0, y)
	for spare.W < r.W && isEmpty(r, spare.W, 3) {
		spare = r.Sub(0, 0, spare.W+1, y)
	}

	for _, b := range s.Blocks {
		if b.Lines == 0 {
			continue
		}
		remarks := b.Draw(r.Sub(0, y+b.height()-b.Lines, r.W, b.Lines), g)
		switch {
		case b.Titled:
			x := r.Text(0, y, b.Title, cell.In(cell.Dim), r.W) + 3
			if remarks != nil {
				remarks(r.Sub(x, y, r.W-x, 1), false)
			}
		case remarks != nil && spare.H > 0 && isEmpty(spare, 0, spare.W):
			remarks(spare, true)
		}
		y += b.height()
	}
}

// grid divides a width. The values change all the time, so their width does not depend on them.
func (s Sheet) grid(width int) Grid {
	left := 0
	for _, b := range s.Blocks {
		if b.Lines > 0 {
			left = max(left, min(b.NameWidth+1, width*3/10))
		}
	}
	right := min(max(width/6, 18), 26, width/3)
	return Grid{Axis: s.Axis, Setting: s.Setting, Left: left, Width: max(width-left-right, 1)}
}
