package timeline

import (
	"math"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// This file draws the columns of a chart. Heights are in eighths of a line.

// pattern returns what tells an area from the others without colours.
func pattern(ink cell.Ink) rune {
	switch ink {
	case cell.Bad:
		return '█'
	case cell.Warn:
		return '▒'
	}
	return '░'
}

// eighths returns the height of a value. The top one stays free, so that a chart does not melt into the one above.
func (c Chart) eighths(value float64, lines int) int {
	if value <= 0 || c.Top <= 0 {
		return 0
	}
	return max(int(math.Round(min(value/c.Top, 1)*float64(8*lines-1))), 1)
}

// inkAt returns the colour of a column at a height, and the height at which that ends. It is 0 above the column.
func (c Chart) inkAt(col column, height, lines int) (ink cell.Ink, end int) {
	sum, shrink := 0.0, min(c.Top/col.total(), 1)
	for _, p := range col.parts {
		if p.value <= 0 {
			continue
		}
		sum += p.value * shrink
		end = c.eighths(sum, lines)
		if height < end {
			return p.ink, end
		}
	}
	return cell.Plain, 0
}

func (c Chart) drawColumn(field cell.Region, x int, col column) {
	bottom := field.H - 1
	switch {
	case !col.watched:
		return
	case col.parts == nil:
		if isEmpty(field.Sub(0, bottom, field.W, 1), x, 1) {
			field.Set(x, bottom, '·', cell.In(cell.Faint))
		}
		return
	}

	field.Set(x, bottom, '_', cell.In(cell.Faint))
	for line := range field.H {
		ink, end := c.inkAt(col, 8*line, field.H)
		if end == 0 {
			break
		}
		if end >= 8*(line+1) { // with colours, the pattern disappears in its background
			field.Set(x, bottom-line, pattern(ink), cell.In(ink).On(ink))
			continue
		}
		above, _ := c.inkAt(col, max(end, 8*line+(end%8+8)/2), field.H)
		field.Set(x, bottom-line, '▁'+rune(end%8-1), cell.In(ink).On(above))
	}
}

// drawPatterns replaces the edges in a column by whole cells. Without colours, an edge looks like failures. A cell
// shows the lowest of its layers, so that a little trouble stays visible.
func (c Chart) drawPatterns(field cell.Region, x int, col column) {
	for line := range field.H {
		ink, end := c.inkAt(col, 8*line, field.H)
		switch {
		case end == 0:
			return
		case ink != Quiet || end >= 8*line+4 || (line == 0 && len(c.Layers) > 1):
			field.Set(x, field.H-1-line, pattern(ink), cell.In(ink))
		case line > 0: // in the bottom line, this would mean zero
			field.Set(x, field.H-1-line, '_', cell.In(ink))
		}
	}
}

// drawClipped marks each run of columns that are higher than the scale.
func (c Chart) drawClipped(field cell.Region, columns []column) {
	const tolerance = 1.1
	for x := 0; x < len(columns); x++ {
		from := x
		for x < len(columns) && columns[x].total() > tolerance*c.Top {
			x++
		}
		if x > from {
			middle := (from + x - 1) / 2
			c.mark(field, middle, field.H-1, '↑', columns[middle])
		}
	}
}

// over returns the style of a mark in front of an area, or of none for Plain.
func over(area cell.Ink) cell.Style {
	switch area {
	case cell.Plain:
		return cell.In(cell.Dim)
	case cell.Bad, cell.Warn:
		return cell.In(cell.Shadow).On(area)
	}
	return cell.In(cell.Plain).On(area)
}

// hidesEdge reports whether a mark in a line would change the height of an area visibly, or hide trouble.
func (c Chart) hidesEdge(col column, line, lines int) bool {
	const slight = 2
	ink, end := c.inkAt(col, 8*line, lines)
	filled := end - 8*line
	return end > 0 && filled < 8-slight && (filled > slight || ink != Quiet)
}

// mark draws a character in front of a column.
func (c Chart) mark(field cell.Region, x, line int, symbol rune, col column) {
	ink, _ := c.inkAt(col, 8*line+4, field.H)
	field.Set(x, field.H-1-line, symbol, over(ink))
}

// drawLimit draws the limit as a line, and reports whether that has room for its label. A limit close to zero, and that
// in a chart of one line, get no line: it would be drawn too far from its value.
func (c Chart) drawLimit(field cell.Region, columns []column) (labelled bool) {
	const lowest = 3
	height := c.eighths(c.Limit, field.H)
	if height < lowest || field.H < 2 {
		return false
	}

	line := (height - 1) / 8
	row, label := field.Sub(0, field.H-1-line, field.W, 1), " "+c.limitText()+" "
	at := 1
	for at < row.W && !isEmpty(row, at, cell.Width(label)) {
		at++
	}

	for x, col := range columns {
		if _, end := c.inkAt(col, 8*line, field.H); end == 0 || end >= 8*line+7 {
			c.mark(field, x, line, '╌', col)
		}
	}
	if at+cell.Width(label) > row.W {
		return false
	}
	row.Text(at, 0, label, cell.In(cell.Dim), row.W)
	return true
}

func (c Chart) limitText() string { return "limit " + c.Format(c.Limit) }
