// Package pane draws the panels of the dashboard. Each panel is a function that draws data on cells. The only state is
// the scroll position, which belongs to the caller.
package pane

import (
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Data is the data that panels draw.
type Data struct {
	Snapshot telemetry.Snapshot
	History  *history.History
	Now      time.Time
	Braille  bool
	Color    bool
	ASCII    bool
	// Strains contains the running nodes that are probably slow, by name.
	Strains map[string]topology.Strain
	// Shells contains whether containers have a shell, by their ID.
	Shells map[string]bool
}

// Scroll is the scroll position of a list, relative to its first row or, for lists that follow new entries, to its last
// row.
type Scroll struct {
	// Back is the number of rows between the window and its default position: upwards from the end for lists that
	// follow new entries, downwards from the start for others. Drawing limits it to valid values.
	Back int
	// Side is the number of columns by which long log lines are scrolled to the right.
	Side int
	// Mark is a text to highlight in log lines.
	Mark string
	// Row is the marked row of a list that follows new entries, counted from its end: 1 is the last row, 0 means none.
	Row int
	// Sorted is the title of the column by which a table is sorted, or "".
	Sorted string

	height int // number of visible rows
}

// Hold keeps the visible rows in place when rows are appended to a list that follows new entries, unless it shows its
// end and no row is marked.
func (s *Scroll) Hold(added int) {
	if s.Held() {
		s.Back += added
	}
	if s.Row > 0 {
		s.Row += added
	}
}

// Held reports whether the list stays in place when rows are appended.
func (s *Scroll) Held() bool { return s.Back > 0 || s.Row > 0 }

// Step marks the row above the marked one, or below it if up is -1, and scrolls to it. The first step marks the last
// visible row, and a step below the last row removes the mark.
func (s *Scroll) Step(up int) {
	switch {
	case s.Row > 0:
		s.Row += up
	case up > 0:
		s.Row = s.Back + 1
	default:
		s.Back = max(s.Back+up, 0)
		return
	}
	s.Back = max(min(s.Back, s.Row-1), s.Row-max(s.height, 1), 0)
}

// Show marks a row and scrolls so that the rows around it are visible.
func (s *Scroll) Show(row int) {
	s.Row = row
	s.Back = max(row-max(s.height, 1)/2-1, 0)
}

// Move scrolls by a number of rows; positive values move away from the default position.
func (s *Scroll) Move(by int) { s.Back = max(s.Back+by, 0) }

// fromStart limits the position to valid values and returns the first visible row.
func (s *Scroll) fromStart(rows, height int) int {
	s.height = height
	s.Back = min(max(s.Back, 0), max(rows-height, 0))
	return s.Back
}

// fromEnd does the same for lists whose default position is the end.
func (s *Scroll) fromEnd(rows, height int) int {
	s.height = height
	s.Back = min(max(s.Back, 0), max(rows-height, 0))
	if s.Row > 0 { // the mark stays on the screen
		s.Row = min(max(s.Row, s.Back+1), s.Back+height, rows)
	}
	return max(rows-height-s.Back, 0)
}

// reveal scrolls until a row is visible.
func (s *Scroll) reveal(row, height int) {
	if row < s.Back {
		s.Back = row
	}
	if row >= s.Back+height {
		s.Back = row - height + 1
	}
}

// pick highlights the marked row of a list that follows new entries.
func (s *Scroll) pick(r cell.Region, y, row, rows int) {
	if s.Row > 0 && rows-row == s.Row {
		r.Tint(0, y, r.W, 1, cell.Chosen)
		r.Set(0, y, '▸', cell.In(cell.Focus).On(cell.Chosen))
	}
}

// bar draws a scroll bar in the column to the right of a list.
func bar(r cell.Region, first, rows int) {
	if rows <= r.H || r.H < 2 {
		return
	}
	length := max(r.H*r.H/rows, 1)
	at := first * (r.H - length) / max(rows-r.H, 1)
	for y := range r.H {
		c, s := '│', cell.In(cell.Faint)
		if y >= at && y < at+length {
			c, s = '┃', cell.In(cell.Dim)
		}
		r.Set(r.W-1, y, c, s)
	}
}

// words writes pieces one after another and returns the number of columns used. It stops before the first piece that
// does not fit. A piece that ends with a space, such as a label, is only written together with the next one.
func words(r cell.Region, x, y int, pieces ...piece) int {
	start := x
	for i, p := range pieces {
		need := 0
		for _, q := range pieces[i:] {
			need += cell.Width(q.text)
			if q.text == "" || q.text[len(q.text)-1] != ' ' {
				break
			}
		}
		if x+need > r.W {
			break
		}
		x += r.Text(x, y, p.text, p.style, r.W-x)
	}
	return x - start
}

type piece struct {
	text  string
	style cell.Style
}

func say(ink cell.Ink, text string) piece  { return piece{text, cell.In(ink)} }
func loud(ink cell.Ink, text string) piece { return piece{text, cell.In(ink).With(cell.Bold)} }
