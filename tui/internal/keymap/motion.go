package keymap

import "github.com/ddsctl/ddsctl/lib/draw/cell"

// Motion is a move of the selection or of the scroll position.
type Motion struct {
	Direction cell.Direction
	Rows      int
}

// allRows is the length of a motion to the first or the last item.
const allRows = 1 << 20

// By returns the rows of the motion: negative ones lead up or left.
func (m Motion) By() int {
	if m.Direction == cell.North || m.Direction == cell.West {
		return -m.Rows
	}
	return m.Rows
}

// Sideways reports whether the motion leads left or right.
func (m Motion) Sideways() bool { return m.Direction == cell.West || m.Direction == cell.East }

// ToEdge reports whether the motion leads to the first or the last item.
func (m Motion) ToEdge() bool { return m.Rows == allRows }

// Motions binds the arrows and the keys that move by a page with some rows, by half a page, and to either end.
func Motions(rows int, move func(Motion)) []Binding {
	bind := func(key *Key, d cell.Direction, rows int) Binding { return On(key, func() { move(Motion{d, rows}) }) }
	half := max(rows/2, 2)

	return []Binding{
		bind(Up, cell.North, 1), bind(Down, cell.South, 1), bind(Left, cell.West, 1), bind(Right, cell.East, 1),
		bind(PageUp, cell.North, rows), bind(PageDown, cell.South, rows),
		bind(HalfUp, cell.North, half), bind(HalfDown, cell.South, half),
		bind(Home, cell.North, allRows), bind(End, cell.South, allRows),
	}
}

// Both binds a pair of keys to a step forwards (1) and a step backwards (-1).
func Both(forwards, backwards *Key, step func(by int)) []Binding {
	return []Binding{On(forwards, func() { step(1) }), On(backwards, func() { step(-1) })}
}
