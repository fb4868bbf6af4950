// Package styled builds and draws single lines of text in several colours.
package styled

import (
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
)

// Piece is a text in one style.
type Piece struct {
	Text string
	Ink  cell.Ink
	Attr cell.Attr
}

// Text returns a piece without attributes.
func Text(text string, ink cell.Ink) Piece { return Piece{Text: text, Ink: ink} }

// Bold returns a bold piece.
func Bold(text string, ink cell.Ink) Piece { return Piece{Text: text, Ink: ink, Attr: cell.Bold} }

// Style returns the style in which the piece is drawn.
func (p Piece) Style() cell.Style { return cell.In(p.Ink).With(p.Attr) }

// Row is a line of pieces.
type Row []Piece

// Line returns a row in one colour.
func Line(text string, ink cell.Ink) Row { return Row{Text(text, ink)} }

// Wrapped breaks lines at a width, and leaves out the empty ones.
func Wrapped(ink cell.Ink, width int, lines ...string) (rows []Row) {
	for _, line := range wordwrap.Indented(lines, width) {
		if strings.TrimSpace(line) != "" {
			rows = append(rows, Line(line, ink))
		}
	}
	return rows
}

// Width returns the number of columns that the row needs.
func (row Row) Width() (width int) {
	for _, p := range row {
		width += cell.Width(p.Text)
	}
	return width
}

// Draw draws the row into the first line of a region.
func (row Row) Draw(r cell.Region) {
	x := 0
	for _, p := range row {
		if x < r.W && strings.TrimSpace(p.Text) != "" {
			r.Text(x, 0, p.Text, p.Style(), r.W-x)
		}
		x += cell.Width(p.Text)
	}
}

// Rule draws a horizontal line with a title into the first row. It takes less room than a panel.
func Rule(r cell.Region, title, right string, ink cell.Ink) {
	r.Text(0, 0, strings.Repeat("─", max(r.W, 0)), cell.In(ink), r.W)
	used := 0
	if right != "" {
		used = r.Right(r.W-1, 0, " "+right+" ", cell.In(cell.Title), r.W/2)
	}
	r.Text(1, 0, " "+title+" ", cell.In(ink).With(cell.Bold), r.W-used-3)
}

// Counted is the title of a table: its number of rows and, if the user has chosen one, the order.
func Counted(rows int, noun, order string) string {
	if order == "" {
		return plural.Count(rows, noun)
	}
	return plural.Count(rows, noun) + " by " + strings.ToLower(order)
}

// OutcomeInk returns the colour for a state of a lab's outcome. Only trouble has a strong one.
func OutcomeInk(s outcome.State) cell.Ink {
	switch s {
	case outcome.Bad:
		return cell.Bad
	case outcome.Degraded:
		return cell.Warn
	}
	return cell.Dim
}

// Sign returns the prefix and the colour of a changed line.
func Sign(l trylist.Line) (string, cell.Ink) {
	if l.Added {
		return "+ ", cell.Good
	}
	return "- ", cell.Bad
}

// Period names the time that figures cover: "last 3s".
func Period(length time.Duration) string { return "last " + numfmt.Duration(length) }
