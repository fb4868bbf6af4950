package cell

import (
	"slices"
	"strconv"
	"strings"
)

// Display remembers what a terminal shows, so that only changes have to be sent to it. The zero Display knows nothing,
// and its first update draws everything.
type Display struct {
	shown   Canvas
	palette Palette
}

// maxGap is the number of unchanged cells that are written again, because moving the cursor takes as many bytes.
const maxGap = 6

// Update returns the text and escape sequences that make the terminal show c, or "" if it already does. They move the
// cursor.
func (d *Display) Update(c *Canvas, p *Palette) string {
	if d.shown.width != c.width || d.shown.height != c.height || d.palette != *p {
		d.shown, d.palette = Canvas{c.width, c.height, slices.Clone(c.cells)}, *p
		return d.Redraw()
	}
	var b strings.Builder
	for y := range c.height {
		before, row := d.shown.row(y), c.row(y)
		switch {
		case slices.Equal(before, row):
			continue
		case hasWide(before) || hasWide(row): // terminals disagree about widths, so the columns are not reliable
			p.replaceRow(&b, y, row)
		default:
			p.changeRow(&b, y, before, row)
		}
		copy(before, row)
	}
	return b.String()
}

// Redraw returns the text and escape sequences that draw the last canvas, whatever the terminal shows now.
func (d *Display) Redraw() string {
	var b strings.Builder
	for y := range d.shown.height {
		d.palette.replaceRow(&b, y, d.shown.row(y))
	}
	return b.String()
}

func hasWide(row []Cell) bool {
	return slices.ContainsFunc(row, func(c Cell) bool { return c.Rune == Continued })
}

func (p *Palette) replaceRow(b *strings.Builder, y int, row []Cell) {
	moveTo(b, 0, y)
	b.WriteString("\x1b[K")
	p.writeCells(b, p.trimmed(row))
}

func (p *Palette) changeRow(b *strings.Builder, y int, before, row []Cell) {
	for x := 0; x < len(row); x++ {
		if before[x] == row[x] {
			continue
		}
		first := x
		for next := x + 1; next < len(row) && next <= x+1+maxGap; next++ {
			if before[next] != row[next] {
				x = next
			}
		}
		moveTo(b, first, y)
		p.writeCells(b, row[first:x+1])
	}
}

func moveTo(b *strings.Builder, x, y int) {
	b.WriteString("\x1b[" + strconv.Itoa(y+1) + ";" + strconv.Itoa(x+1) + "H")
}
