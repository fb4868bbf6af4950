package roster

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// separated splits a text at each of the usual separators. The caller chooses the table that makes sense.
func separated(text string) (all []table, err error) {
	for _, separator := range userfile.CSVSeparators {
		var rows []row
		if rows, err = split(text, separator); err == nil {
			all = append(all, table{rows: rows, separator: string(separator)})
		}
	}
	if len(all) == 0 {
		return nil, err
	}
	return all, nil
}

// split returns the rows that are not empty.
func split(text string, separator rune) (rows []row, err error) {
	for read := range (userfile.CSVDialect{Separator: separator}).Rows(text) {
		kept := min(len(read.Cells), maxColumns)
		if len(rows) >= maxRows || slices.ContainsFunc(read.Cells[kept:], userfile.FilledCells) {
			return nil, errRows
		}
		next := row{line: read.Line, open: read.Open}
		for _, cell := range read.Cells[:kept] {
			next.cells = append(next.cells, unescaped(cell))
		}
		rows = append(rows, next)
	}
	return rows, nil
}

// guarded matches the apostrophes with which sheet.Text keeps a spreadsheet from calculating a text.
var guarded = lazyre.New(`(^|[;,|\t\r\n])(["'\s]*)'([=+\-@＝＋－＠])`)

// unescaped returns the text that a cell of an exported list stands for.
func unescaped(cell string) string {
	if !strings.Contains(cell, "'") {
		return cell
	}
	return guarded.ReplaceAllString(cell, "$1$2$3")
}
