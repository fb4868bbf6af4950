package chart

import (
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// The markers and inks of measured lines, in their order.
var (
	markers = []rune("●○▲■◇▼")
	inks    = []cell.Ink{cell.First, cell.Second, cell.Third, cell.Role, cell.Info, cell.Good}
)

const (
	overlap     = '◐' // the marker of a cell with points of several lines
	formulaDash = '╌'
	braille     = 0x2800
)

// dotBits has the bit of each dot of a braille character, by row and column.
var dotBits = [4][2]rune{{0x01, 0x08}, {0x02, 0x10}, {0x04, 0x20}, {0x40, 0x80}}

// field is the area between the axes. Its last row is also the x axis.
type field struct {
	columns, rows int
	x             xAxis
	y             yAxis
	cells         map[position]cell.Cell
}

type position struct{ column, row int }

// plot draws the axes, the lines and the legend, and returns their height. The legend is beside the field if there is
// room, or else in a free area of it, or below it.
func (c Chart) plot(r cell.Region, rows int, shared *legend) int {
	f := &field{rows: rows, x: xAxisOf(c), y: yAxisOf(c, rows), cells: map[position]cell.Cell{}}
	left := drawYAxis(r, f.y, c.Unit, rows)
	inside := r.Sub(left, 0, r.W-left, r.H)

	const minColumns = 40 // that a legend beside the field must leave
	f.columns = max(inside.W, 1)
	measured, formulas := f.addLines(c)
	narrower := inside.W - slices.Concat(measured, formulas).width() - gap
	isBeside := shared == nil && narrower >= minColumns
	if isBeside {
		f.columns = narrower
		measured, formulas = f.addLines(c)
	}

	f.drawXAxis(inside, c.Parameter)
	for at, drawn := range f.cells {
		inside.Set(at.column, at.row, drawn.Rune, drawn.Style)
	}

	own := slices.Concat(measured, formulas)
	if shared != nil {
		shared.include(measured)
		own = formulas
	}

	const labelRows = 2
	used := rows + labelRows
	switch free, fits := f.freeArea(own.width(), len(own)); {
	case isBeside:
		own.draw(inside, position{f.columns + gap, 0})
		return max(used, len(own))
	case fits:
		own.draw(inside, free)
		return used
	}
	return used + own.drawInRows(r, used)
}

// addLines replaces the cells of the field, and returns their legends.
func (f *field) addLines(c Chart) (measured, formulas legend) {
	clear(f.cells)
	for i, l := range c.lines(false) {
		style := cell.In(inks[i%len(inks)])
		f.trace(l, func(column, row int) { f.addDot(column, row, style) })

		sample := cell.Cell{Rune: markers[i%len(markers)], Style: style.With(cell.Bold)}
		measured = append(measured, entry{sample, l.Name})
	}

	for _, l := range c.lines(true) {
		dash := cell.Cell{Rune: formulaDash, Style: cell.In(cell.Dim)}
		f.trace(l, func(column, row int) { f.addDash(column, row, dash) })
		formulas = append(formulas, entry{dash, l.Name})
	}

	if both := f.addMarkers(c.lines(false), measured); both != nil {
		measured = append(measured, *both)
	}
	return measured, formulas
}

// addMarkers gives each measured point the marker of its line. It returns the legend's entry for points that several
// lines share, or nil if there are none.
func (f *field) addMarkers(lines []Line, entries legend) (shared *entry) {
	name := "several lines"
	if len(lines) == 2 {
		name = "both"
	}

	var placed []marker
	for i, l := range lines {
		for _, p := range slices.Concat(l.Segments...) {
			m := marker{line: i, column: f.column(p.X), row: f.rowAt(p.Y)}
			if at := slices.IndexFunc(placed, m.coincidesWith); at >= 0 {
				shared = &entry{cell.Cell{Rune: overlap, Style: cell.In(cell.Title).With(cell.Bold)}, name}
				f.cells[placed[at].position()] = shared.sample
				continue
			}

			placed = append(placed, m)
			f.cells[m.position()] = entries[i].sample
		}
	}
	return shared
}

// marker is a measured point in the field.
type marker struct {
	line, column int
	row          float64
}

func (m marker) position() position { return position{m.column, whole(m.row)} }

// coincidesWith reports whether the points of two lines are too close to be told apart. In two rows, they would suggest
// a difference that was not measured.
func (m marker) coincidesWith(other marker) bool {
	isClose := m.position() == other.position() || math.Abs(m.row-other.row) < 0.5
	return m.line != other.line && m.column == other.column && isClose
}

// columnAt and rowAt return the position of a value, at which whole numbers are the centres of cells.
func (f *field) columnAt(x float64) float64 { return f.x.fraction(x) * float64(f.columns-1) }
func (f *field) rowAt(y float64) float64    { return (1 - f.y.fraction(y)) * float64(f.rows-1) }

func (f *field) column(x float64) int { return whole(f.columnAt(x)) }

// whole rounds a position. One that is far outside any chart, or no number, becomes -1.
func whole(v float64) int {
	const far = 1e6
	if math.Abs(v) < far {
		return int(math.Floor(v + 0.5))
	}
	return -1
}

// trace calls dot for each braille dot of a line that is inside the field.
func (f *field) trace(l Line, dot func(column, row int)) {
	const across, down = 2, 4 // dots of a cell
	for _, segment := range l.Segments {
		for i := 1; i < len(segment); i++ {
			x0, y0 := across*f.columnAt(segment[i-1].X)+0.5, down*f.rowAt(segment[i-1].Y)+1.5
			x1, y1 := across*f.columnAt(segment[i].X)+0.5, down*f.rowAt(segment[i].Y)+1.5
			steps := max(whole(math.Ceil(max(math.Abs(x1-x0), math.Abs(y1-y0)))), 1)

			for step := range steps + 1 {
				part := float64(step) / float64(steps)
				column, row := whole(x0+part*(x1-x0)), whole(y0+part*(y1-y0))
				if min(column, row) >= 0 && column < across*f.columns && row < down*f.rows {
					dot(column, row)
				}
			}
		}
	}
}

// addDot adds a dot of a measured line.
func (f *field) addDot(column, row int, style cell.Style) {
	at, bits := position{column / 2, row / 4}, dotBits[row%4][column%2]
	if old, drawn := f.cells[at]; drawn {
		bits |= old.Rune - braille
	}
	f.cells[at] = cell.Cell{Rune: braille + bits, Style: style}
}

// addDash adds a dash of a formula. Every third one interrupts a measured line, which would otherwise hide a formula
// that it agrees with.
func (f *field) addDash(column, row int, dash cell.Cell) {
	at := position{column / 2, row / 4}
	if _, isTaken := f.cells[at]; !isTaken || at.column%3 == 0 {
		f.cells[at] = dash
	}
}

// freeArea returns the first place for a text that keeps a column away from all lines.
func (f *field) freeArea(width, height int) (at position, found bool) {
	for row := range f.rows - height {
		for column := range f.columns - width {
			if f.isEmpty(cell.Rect{X: column, Y: row, W: width + 2, H: height}) {
				return position{column + 1, row}, true
			}
		}
	}
	return position{}, false
}

func (f *field) isEmpty(area cell.Rect) bool {
	for at := range f.cells {
		if area.Contains(at.column, at.row) {
			return false
		}
	}
	return true
}
