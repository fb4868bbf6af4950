package card

import (
	"math"
	"strings"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
)

// Table has a row for each design of an experiment. The dashboard shows one without a card.
type Table []Row

// Row is the result of one design.
type Row struct {
	Label  string
	Value  float64
	Text   string // the value with its unit, or "" if there is none
	Remark string
	Ink    cell.Ink
	// Marked highlights the label.
	Marked bool `json:",omitempty"`
}

// Span is a part of a line in one style.
type Span struct {
	Text string
	Ink  cell.Ink
	Attr cell.Attr
}

const (
	columnGap = 2
	minBar    = 6
	// minRemark keeps the bars still when a running trial gets its result.
	minRemark = len("no clear difference")
)

// columns are the widths of a table's texts, and the value of a full bar.
type columns struct {
	labels, values, remarks int
	scale                   float64
}

func (t Table) columns() columns {
	c := columns{remarks: minRemark}
	for _, row := range t {
		c.labels = max(c.labels, cell.Width(row.Label))
		c.values = max(c.values, cell.Width(row.Text))
		c.scale = max(c.scale, row.Value)
		if row.Text != "" { // any other remark begins in the column of the bars
			c.remarks = max(c.remarks, cell.Width(row.Remark))
		}
	}
	return c
}

// roomForBars returns the columns that the texts leave in a line.
func (c columns) roomForBars(width int) int {
	return width - c.labels - c.values - c.remarks - 2*columnGap - 1
}

// Lines returns a line for each row, with all bars on one scale.
func (t Table) Lines(width int) (lines [][]Span) {
	c := t.columns()
	for _, row := range t {
		line := []Span{row.label(c)}
		if row.Text != "" {
			line = append(line, row.bar(c, max(c.roomForBars(width), minBar)))
		}
		lines = append(lines, append(line, Span{Text: row.Remark, Ink: row.Ink}))
	}
	return lines
}

// stacked is like Lines, but puts each bar below its label and its remark.
func (t Table) stacked(width int) (lines [][]Span) {
	c := t.columns()
	for _, row := range t {
		lines = append(lines, []Span{row.label(c), {Text: row.Remark, Ink: row.Ink}})
		if row.Text != "" {
			lines = append(lines, []Span{row.bar(c, max(width-c.values-1, 1))})
		}
	}
	return lines
}

func (row Row) label(c columns) Span {
	text := padded(row.Label, c.labels+columnGap)
	if row.Marked {
		return Span{Text: text, Ink: cell.Title, Attr: cell.Bold}
	}
	return Span{Text: text, Ink: cell.Plain}
}

// bar returns the row's bar, followed by its value. Only zero has no bar.
func (row Row) bar(c columns, longest int) Span {
	text := row.Text
	if row.Value > 0 {
		bar := "▏"
		if length := int(math.Round(row.Value / c.scale * float64(longest))); length > 0 {
			bar = strings.Repeat("▇", length)
		}
		text = bar + " " + text
	}
	return Span{Text: padded(text, longest+1+c.values+columnGap), Ink: row.Ink, Attr: cell.Bold}
}

func padded(text string, width int) string {
	return text + strings.Repeat(" ", max(width-cell.Width(text), 0))
}

// draw draws the table at the top of a region, and returns its height.
func (t Table) draw(r cell.Region) int {
	lines := t.Lines(r.W)
	if stacked := t.stacked(r.W); t.columns().roomForBars(r.W) < minBar && len(stacked) <= r.H {
		lines = stacked
	}

	for y, line := range lines {
		x := 0
		for _, span := range line {
			if text := strings.TrimRight(cell.Sanitize(span.Text), " "); text != "" && x < r.W {
				r.Text(x, y, text, cell.In(span.Ink).With(span.Attr), r.W-x)
			}
			x += cell.Width(span.Text)
		}
	}
	return len(lines)
}

// HasTable reports whether there is a card, and it shows a table.
func (c *Card) HasTable() bool { return c != nil && len(c.Table) > 0 }
