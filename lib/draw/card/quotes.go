package card

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// quoteLine is a line of a card whose rows are texts. Only the first line of a row has its label.
type quoteLine struct{ label, text string }

func (c *Card) hasQuotes() bool {
	return slices.ContainsFunc(c.Bars, func(b Bar) bool { return b.Kind == Quoted })
}

// minBarRows returns the least height of the card's rows at some width.
func (c *Card) minBarRows(width int) int {
	if !c.hasQuotes() {
		return max(len(c.Bars), len(c.Table.Lines(width)))
	}
	lines, _ := c.quoteLines(width)
	return len(lines)
}

// quoteLines wraps the texts of the rows beside their labels, or below them if the labels take most of the width. It
// also returns the column of the texts.
func (c *Card) quoteLines(width int) (lines []quoteLine, left int) {
	for _, b := range c.Bars {
		left = max(left, cell.Width(b.Label+": "))
	}
	below := left > width/2
	if below {
		left = Margin
	}

	for _, b := range c.Bars {
		label := cell.Sanitize(b.Label + ":")
		if below {
			lines, label = append(lines, quoteLine{label: label}), ""
		}
		for _, text := range wordwrap.Text(cell.Sanitize(b.Text), max(width-left, 1)) {
			lines, label = append(lines, quoteLine{label, text}), ""
		}
	}
	return lines, left
}

// drawQuotes draws the rows as texts, and returns their height.
func (c *Card) drawQuotes(r cell.Region) int {
	lines, left := c.quoteLines(r.W)
	gap := 0
	if len(lines)+2 <= r.H {
		gap = 1
	}

	for y, line := range lines {
		r.Text(0, gap+y, line.label, cell.In(cell.Title), r.W)
		r.Text(left, gap+y, line.text, styles[Measured], r.W-left)
	}
	return len(lines) + 2*gap
}
