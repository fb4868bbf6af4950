// Package sheet writes tables for spreadsheets, as CSV or as an Excel workbook. Text stays text in both: no spreadsheet
// calculates it.
package sheet

import (
	"io"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Table is a table with one heading per column. Its cells are strings, ints, float64s, or nil for an empty cell.
type Table struct {
	Name   string // name of the worksheet in a workbook
	Header []string
	Rows   [][]any
}

// mark is the byte order mark. Without it, Excel does not read a CSV file as UTF-8.
const mark = "\ufeff"

// CSV writes the table as UTF-8 with a byte order mark, separated by commas. Text is in quotes, and headings only if
// they need them: some importers expect the first heading directly after the byte order mark.
func (t Table) CSV(w io.Writer) error {
	var b strings.Builder
	b.WriteString(mark)
	for i, name := range t.Header {
		if i > 0 {
			b.WriteByte(',')
		}
		if name = Text(name); strings.ContainsAny(name, "\",;\t\r\n") {
			name = quoted(name)
		}
		b.WriteString(name)
	}
	b.WriteByte('\n')
	for _, row := range t.Rows {
		for i, cell := range row {
			if i > 0 {
				b.WriteByte(',')
			}
			if text, ok := cell.(string); ok && text != "" {
				b.WriteString(quoted(Text(text)))
			} else {
				b.WriteString(number(cell))
			}
		}
		b.WriteByte('\n')
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func quoted(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + `"` }

// number returns a number as text, and "" for other values.
func number(cell any) string {
	switch v := cell.(type) {
	case int:
		return strconv.Itoa(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	}
	return ""
}

// formula matches where a formula could begin: at the start of a cell, and after each character that a spreadsheet may
// take for a separator. Excel's settings for the region, not the file, decide which one that is.
var formula = lazyre.New(`(^|[;,|\t\r\n])(["'\s]*)([=+\-@＝＋－＠])`)

// Text returns text in a form that a spreadsheet does not calculate when it opens a CSV file: an apostrophe precedes
// each character that could begin a formula.
func Text(text string) string { return formula.ReplaceAllString(text, "$1$2'$3") }
