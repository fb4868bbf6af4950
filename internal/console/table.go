package console

import (
	"math"
	"slices"

	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Widths in a table, in columns of the terminal.
const (
	columnGap       = 3  // between two columns, as package output draws them
	goodWrappedText = 48 // a last column with this much room wraps, and takes none from minor columns
	minWrappedText  = 20 // with less room, it is cut
)

// Print prints data to stdout in the chosen format. If the table is wider than the terminal, it first drops the minor
// columns, in their order, and then wraps the last column. Only then is any text cut.
func (c *Console) Print(data any, header []string, cells [][]string, minor ...string) error {
	rows := output.Rows{Header: header, Cells: cells, Color: c.Color(c.Stdout), ASCII: c.ASCII()}
	if _, ok := Terminal(c.Stdout); ok && len(header) > 0 {
		rows.Width = c.Width(c.Stdout)
		rows = wrapLast(dropMinor(rows, goodWrappedText, minor))
	}
	return output.Print(c.Stdout, c.Format, data, rows)
}

// DropMinor drops minor columns, in their order, until each row fits into one line.
func DropMinor(rows output.Rows, minor ...string) output.Rows {
	return dropMinor(rows, math.MaxInt, minor)
}

// dropMinor drops minor columns until the last column has all the room that it needs, or enough.
func dropMinor(rows output.Rows, enough int, minor []string) output.Rows {
	for _, name := range minor {
		room, needed := lastColumn(rows)
		if rows.Width <= 0 || room >= min(needed, enough) {
			break
		}

		at := slices.Index(rows.Header, name)
		without := func(row []string) []string {
			if at < 0 || at >= len(row) {
				return row
			}
			return slices.Concat(row[:at], row[at+1:])
		}
		rows.Header, rows.Cells = without(rows.Header), slices.Clone(rows.Cells)
		for i, row := range rows.Cells {
			rows.Cells[i] = without(row)
		}
	}
	return rows
}

// wrapLast continues the long texts of the last column in further rows.
func wrapLast(rows output.Rows) output.Rows {
	room, needed := lastColumn(rows)
	if room >= needed || room < minWrappedText {
		return rows
	}

	last := len(rows.Header) - 1
	var wrapped [][]string
	for _, row := range rows.Cells {
		if len(row) <= last {
			wrapped = append(wrapped, row)
			continue
		}
		left := row[:last]
		for _, line := range wordwrap.Paragraph(row[last], room) {
			wrapped = append(wrapped, slices.Concat(left, []string{line}))
			left = make([]string, last)
		}
	}
	rows.Cells = wrapped
	return rows
}

// lastColumn returns the width that the other columns leave for the last one, and the width of its longest text.
func lastColumn(rows output.Rows) (room, needed int) {
	widths := make([]int, len(rows.Header))
	for _, row := range slices.Concat([][]string{rows.Header}, rows.Cells) {
		for i := range min(len(row), len(widths)) {
			widths[i] = max(widths[i], ansi.StringWidth(row[i]))
		}
	}

	room = rows.Width
	for _, width := range widths[:len(widths)-1] {
		room -= width + columnGap
	}
	return room, widths[len(widths)-1]
}
