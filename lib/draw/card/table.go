package card

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Table has a row for each design of an experiment. The dashboard shows one without a card.
type Table []Row

// Row is the result of one design.
type Row struct {
	Label string
	Value float64
	// Whole is the value of a full bar, such as the total of a count. If it is 0, the column sets the scale.
	Whole  float64 `json:",omitempty"`
	Text   string  // the value with its unit, or "" if there is none
	Remark string
	// Detail is what the remark rests on. It gets a line of its own if it does not fit behind that.
	Detail string `json:",omitempty"`
	Ink    cell.Ink
	// Marked highlights the label.
	Marked bool `json:",omitempty"`
	// Price is set in all rows of a table with two figures.
	Price *Price `json:",omitempty"`
}

// Price is the second figure of a row.
type Price struct {
	// Gain and Name are the headings of the two columns.
	Gain, Name string
	Value      float64
	Whole      float64 `json:",omitempty"`
	Text       string
	// GainInk replaces the row's ink for the first figure, if there is a Text.
	GainInk, Ink cell.Ink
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

// bar is one figure of a row.
type bar struct {
	value, whole float64
	text         string
	ink          cell.Ink
}

func (row Row) bars() []bar {
	gain, p := bar{row.Value, row.Whole, row.Text, row.Ink}, row.Price
	if p == nil {
		return []bar{gain}
	}

	if p.Text != "" {
		gain.ink = p.GainInk
	}
	return []bar{gain, {p.Value, p.Whole, p.Text, p.Ink}}
}

func (row Row) fullRemark() string {
	if row.Detail == "" {
		return row.Remark
	}
	return row.Remark + ": " + row.Detail
}

// remarkAlone returns the remark as it stands above a detail that has a line of its own.
func (row Row) remarkAlone() string {
	if row.Detail == "" {
		return row.Remark
	}
	return row.Remark + ":"
}

// column is the width of the texts of one figure, and the value of its full bar.
type column struct {
	values int
	scale  float64
}

// layout has the widths of a table's texts.
type layout struct {
	labels, remarks int
	columns         []column
}

func (t Table) layout(remark func(Row) string) layout {
	l := layout{remarks: minRemark}
	for _, row := range t {
		l.labels = max(l.labels, cell.Width(row.Label))
		for i, b := range row.bars() {
			if i == len(l.columns) {
				l.columns = append(l.columns, column{})
			}
			c := l.columns[i]
			l.columns[i] = column{max(c.values, cell.Width(b.text)), max(c.scale, b.value, b.whole)}
		}
		if row.Text != "" { // any other remark begins in the column of the bars
			l.remarks = max(l.remarks, cell.Width(remark(row)))
		}
	}
	return l
}

// roomForBars returns the length that the texts leave for each bar in a line.
func (l layout) roomForBars(width int) int {
	room := width - l.labels - columnGap - l.remarks
	for _, c := range l.columns {
		room -= 1 + c.values + columnGap
	}
	return room / max(len(l.columns), 1)
}

// fitted returns the layout for a width, in which the details have no room unless that leaves enough for the bars.
func (t Table) fitted(width int) layout {
	if l := t.layout(Row.fullRemark); l.roomForBars(width) >= minBar {
		return l
	}
	return t.layout(Row.remarkAlone)
}

// Lines returns a line for each row, one for the headings of two figures, and one for each remark or detail that does
// not fit into its row.
func (t Table) Lines(width int) (lines [][]Span) {
	l := t.fitted(width)
	longest := max(l.roomForBars(width), minBar/max(len(l.columns), 1))
	if len(l.columns) > 1 {
		lines = t[0].Price.headings(l.labels+columnGap, longest+1+l.columns[0].values+columnGap, width)
	}

	for _, row := range t {
		line, used := []Span{row.label(l)}, l.labels+columnGap
		for i, b := range row.bars() {
			if row.Text != "" {
				line = append(line, b.span(l.columns[i], longest))
				used += cell.Width(line[len(line)-1].Text)
			}
		}

		switch {
		case row.Price != nil && row.Text != "" && used+cell.Width(row.remarkAlone()) > width:
			lines = slices.Concat(lines, [][]Span{line}, row.below(row.fullRemark(), used, width))
		case row.Detail == "" || used+cell.Width(row.fullRemark()) <= width:
			lines = append(lines, append(line, Span{Text: row.fullRemark(), Ink: row.Ink}))
		default:
			line = append(line, Span{Text: row.remarkAlone(), Ink: row.Ink})
			lines = slices.Concat(lines, [][]Span{line}, row.below(row.Detail, used, width))
		}
	}
	return lines
}

// below returns the lines for a text below its row. They begin at a column, or as much earlier as they need.
func (row Row) below(text string, column, width int) (lines [][]Span) {
	for _, part := range wordwrap.Text(text, width) {
		indent := strings.Repeat(" ", max(min(column, width-cell.Width(part)), 0))
		lines = append(lines, []Span{{Text: indent}, {Text: part, Ink: row.Ink}})
	}
	return lines
}

// headings returns the line above two figures, whose first column has a start and a width. Each heading begins at its
// column, or as much earlier as it needs. The second one gets a line of its own if both do not fit into one.
func (p Price) headings(start, columnWidth, lineWidth int) [][]Span {
	indented := func(by int, text string) []Span {
		return []Span{{Text: strings.Repeat(" ", max(by, 0))}, {Text: text, Ink: cell.Dim}}
	}

	gain := cell.Width(p.Gain) + columnGap
	second := min(max(start+columnWidth, gain), lineWidth-cell.Width(p.Name))
	if second < gain {
		return [][]Span{indented(min(start, lineWidth-gain), p.Gain), indented(second, p.Name)}
	}

	first := min(start, second-gain)
	return [][]Span{append(indented(first, padded(p.Gain, second-first)), Span{Text: p.Name, Ink: cell.Dim})}
}

// stacked is like Lines for a table with one figure, but puts each bar below its label and its remark.
func (t Table) stacked(width int) (lines [][]Span) {
	l := t.fitted(width)
	for _, row := range t {
		lines = append(lines, []Span{row.label(l), {Text: row.fullRemark(), Ink: row.Ink}})
		if c := l.columns[0]; row.Text != "" {
			lines = append(lines, []Span{row.bars()[0].span(c, max(width-c.values-1, 1))})
		}
	}
	return lines
}

// Summary returns the row in plain words.
func (row Row) Summary() string {
	words := []string{row.Text}
	if p := row.Price; p != nil {
		words = []string{p.Gain + ": " + row.Text, p.Name + ": " + p.Text}
	}
	return row.Label + ": " + strings.Join(append(words, row.fullRemark()), ", ")
}

func (row Row) label(l layout) Span {
	text := padded(row.Label, l.labels+columnGap)
	if row.Marked {
		return Span{Text: text, Ink: cell.Title, Attr: cell.Bold}
	}
	return Span{Text: text, Ink: cell.Plain}
}

// span returns the bar, followed by its value. Only zero has no bar.
func (b bar) span(c column, longest int) Span {
	text := b.text
	if b.value > 0 {
		blocks := "▏"
		if length := int(math.Round(b.value / cmp.Or(b.whole, c.scale) * float64(longest))); length > 0 {
			blocks = strings.Repeat("▇", length)
		}
		text = blocks + " " + text
	}
	return Span{Text: padded(text, longest+1+c.values+columnGap), Ink: b.ink, Attr: cell.Bold}
}

func padded(text string, width int) string {
	return text + strings.Repeat(" ", max(width-cell.Width(text), 0))
}

// draw draws the table at the top of a region, and returns its height.
func (t Table) draw(r cell.Region) int {
	lines := t.Lines(r.W)
	if l := t.fitted(r.W); len(l.columns) == 1 && l.roomForBars(r.W) < minBar {
		if stacked := t.stacked(r.W); len(stacked) <= r.H {
			lines = stacked
		}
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
