// Package cell is the canvas of the dashboard: a grid of cells, each with a character and a style. Lines that meet are
// merged into the right box-drawing characters, and everything is clipped to the canvas. A Canvas knows no colours:
// styles refer to Inks, and a Palette turns them into escape sequences when the canvas is encoded.
package cell

// Ink is the purpose of a colour; a Palette defines the colour itself.
type Ink uint8

// Inks. Plain is the terminal's default colour.
const (
	Plain  Ink = iota
	Dim        // less important text
	Faint      // text that only helps with orientation
	Border     // frames
	Focus      // frame and title of the element with keyboard focus
	Title      // names
	Accent     // keys and links
	Good
	Warn
	Bad
	Info
	Role    // leader, shard, ...
	First   // first series of a chart
	Second  // second series
	Third   // third series
	Under   // area below the first series
	Wound   // area for failures
	Shadow  // background: the empty part of a bar
	Chosen  // background: the selection
	Banner  // background: the lines at the top and bottom
	Band    // background: the duration of a fault
	Heat0   // lightest shade of a heat map; Heat0+HeatShades-1 is the strongest
	heatEnd = Heat0 + HeatShades
)

// HeatShades is the number of shades in a heat map.
const HeatShades = 8

// Inks is the number of inks.
const Inks = int(heatEnd)

// Heat returns the shade for a value from 0 to 1.
func Heat(share float64) Ink {
	n := int(share * HeatShades)
	return Heat0 + Ink(min(max(n, 0), HeatShades-1))
}

// Attr is a set of text attributes.
type Attr uint8

// Text attributes.
const (
	Bold Attr = 1 << iota
	Italic
	Underline
	Reverse
	Strike
	// Bar marks a cell of a bar, whose character is a pattern that is only needed without colours. See Painted.
	Bar
)

// Style is the appearance of a cell.
type Style struct {
	FG, BG Ink
	Attr   Attr
}

// On returns the style with a different background.
func (s Style) On(background Ink) Style { s.BG = background; return s }

// With returns the style with additional attributes.
func (s Style) With(attr Attr) Style { s.Attr |= attr; return s }

// In returns a style with one ink.
func In(ink Ink) Style { return Style{FG: ink} }

// Cell is the place of one character. Rune is 0 if nothing was drawn, and Continued for the second half of a wide
// character.
type Cell struct {
	Rune  rune
	Style Style
	arms  Arms
}

// Continued is the Rune of the second half of a wide character.
const Continued rune = -1

// Shown returns the visible character of the cell; ' ' if it is empty.
func (c Cell) Shown() rune {
	if c.arms != 0 {
		return c.arms.Rune()
	}
	if c.Rune == 0 {
		return ' '
	}
	return c.Rune
}

// Canvas is a grid of cells.
type Canvas struct {
	width, height int
	cells         []Cell
}

// New returns an empty canvas.
func New(width, height int) *Canvas {
	c := &Canvas{}
	c.Reset(width, height)
	return c
}

// Reset clears the canvas and changes its size; negative sizes count as 0.
func (c *Canvas) Reset(width, height int) {
	c.width, c.height = max(width, 0), max(height, 0)
	n := c.width * c.height
	if cap(c.cells) < n {
		c.cells = make([]Cell, n)
		return
	}
	c.cells = c.cells[:n]
	clear(c.cells)
}

// Size returns the number of columns and rows.
func (c *Canvas) Size() (width, height int) { return c.width, c.height }

// At returns the cell at a position, or an empty cell if it is outside the canvas.
func (c *Canvas) At(x, y int) Cell {
	if x < 0 || y < 0 || x >= c.width || y >= c.height {
		return Cell{}
	}
	return c.cells[y*c.width+x]
}

// All returns the whole canvas as a region to draw on.
func (c *Canvas) All() Region {
	return Region{canvas: c, clip: Rect{0, 0, c.width, c.height}, W: c.width, H: c.height}
}

// Rows returns a copy of the canvas from one row up to another. Rows below the canvas are empty.
func (c *Canvas) Rows(from, to int) *Canvas {
	copied := New(c.width, to-from)
	copy(copied.cells, c.cells[min(from, c.height)*c.width:])
	return copied
}
