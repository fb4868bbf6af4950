package userfile

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"errors"
	"iter"
	"slices"
	"strings"

	"golang.org/x/text/transform"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file reads CSV files as people and spreadsheets save them: with any usual separator and line ending, and with
// empty rows. Rosters and the rows of workloads are read with it.
//
//	text, err := userfile.DecodeCSV(file)
//	for row := range userfile.SniffCSV(text).Rows(text) {

// CSVSeparators are the usual separators, in the order of preference.
const CSVSeparators = ";,\t|"

// DecodeCSV is like DecodeText, but ends each line with a line feed. Its error has a hint for users of spreadsheets.
func DecodeCSV(file []byte) (string, error) {
	text, err := DecodeText(file)
	if err != nil {
		return "", hint.Wrap(err, "save it as CSV UTF-8")
	}

	text = WithLineFeeds(text)
	line, rest, found := strings.Cut(text, "\n")
	if found && len(line) == len("sep=;") && strings.HasPrefix(strings.ToLower(line), "sep=") {
		text = "\n" + rest // Excel's own note about the separator; the line numbers stay
	}
	return text, nil
}

// CheckCSVLines checks the limits Rows and RowSize without keeping the text, so that a huge file is refused at once. It
// returns the first lines, which can be passed to DecodeCSV.
func CheckCSVLines(file []byte) (start []byte, err error) {
	lines := bufio.NewScanner(transform.NewReader(bytes.NewReader(file), byItsMark()))
	lines.Split(scanAnyLines)
	lines.Buffer(nil, int(RowSize.Max()))

	var count int64
	for lines.Scan() {
		count++
		if err := Rows.Check(count); err != nil {
			return nil, err
		}
		if int64(len(start)) < RowSize.Max() {
			start = append(append(start, lines.Bytes()...), '\n')
		}
	}

	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, RowSize.Check(RowSize.Max() + 1)
	}
	return start, lines.Err()
}

// scanAnyLines is like bufio.ScanLines, but also ends a line at a carriage return that no line feed follows.
func scanAnyLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	end := bytes.IndexAny(data, "\r\n")
	if end >= 0 && end+1 < len(data) && data[end] == '\r' && data[end+1] != '\n' {
		return end + 1, data[:end], nil
	}
	return bufio.ScanLines(data, atEOF)
}

// CSVDialect is how a file separates its cells.
type CSVDialect struct {
	// Separator is one of CSVSeparators.
	Separator rune
	// Spaced means that spaces follow each separator, as in `a, "b"`. They are not part of the cells.
	Spaced bool
}

// CSVRow is a row that is not empty.
type CSVRow struct {
	// Line is the number of its first line, starting at 1.
	Line int
	// Cells are valid until the next row is yielded. Their strings stay valid.
	Cells []string
	// Open means that a quote is not closed, so the row may contain the next lines.
	Open bool
}

// FilledCells reports whether a cell contains more than spaces.
func FilledCells(cell string) bool { return strings.TrimSpace(cell) != "" }

// SummaryRow matches the label of a last row that sums up the others, such as "Total", in several languages.
var SummaryRow = lazyre.New(`(?i)^(?:(?:grand )?totale?|sum|summe|count|average|mean|anzahl|gesamt|insgesamt|` +
	`totaal|razem|toplam)(?: students)?[ :=\d]*$`)

// Rows yields the rows of a text from DecodeCSV, except for empty ones. It allows quotes inside a cell, as in
// `Robert "Bob" Kahn`.
func (d CSVDialect) Rows(text string) iter.Seq[CSVRow] {
	return func(yield func(CSVRow) bool) {
		r := csv.NewReader(strings.NewReader(text))
		r.Comma = d.Separator
		r.TrimLeadingSpace = d.Spaced
		r.FieldsPerRecord = -1
		r.LazyQuotes = true
		r.ReuseRecord = true
		for {
			start := r.InputOffset()
			cells, err := r.Read()
			if err != nil { // with these settings, the only error is the end of the text
				return
			}
			if !slices.ContainsFunc(cells, FilledCells) {
				continue
			}
			row := CSVRow{Cells: cells}
			row.Line, _ = r.FieldPos(0)
			if raw := strings.Trim(text[start:r.InputOffset()], "\r\n"); strings.Contains(raw, `"`) {
				row.Open = !d.closed(raw)
				for i, cell := range cells {
					cells[i] = unquoted(cell, raw)
				}
			}
			if !yield(row) {
				return
			}
		}
	}
}

// closed reports whether each cell of a row that starts with a quote also ends with it.
func (d CSVDialect) closed(raw string) bool {
	separator := string(d.Separator)
	for more := true; more; {
		if d.Spaced {
			raw = strings.TrimLeft(raw, " ")
		}
		for strings.HasPrefix(raw, `"`) { // a doubled quote ends one part and starts the next
			var found bool
			if _, raw, found = strings.Cut(raw[1:], `"`); !found {
				return false
			}
			if raw != "" && raw[0] != '"' && raw[0] != separator[0] {
				return false
			}
		}
		_, raw, more = strings.Cut(raw, separator)
	}
	return true
}

// quoted matches a cell in quotes after a space, or after an equals sign, which keeps a number as text: ="0123".
var quoted = lazyre.New(`^(?:=|( ) *)"([^"]*)" *$`)

// unquoted removes the quotes that encoding/csv leaves around a cell. raw is the text of its row.
func unquoted(cell, raw string) string {
	formula := strings.HasPrefix(cell, `="`)
	afterSpace := strings.HasPrefix(cell, " ") && strings.Contains(cell, `"`)
	if formula || afterSpace && strings.Contains(raw, cell) { // otherwise the quotes were escaped, so they are meant
		return quoted.ReplaceAllString(cell, "$1$2")
	}
	return cell
}

// CSVStart returns the start of a text, which is enough to find its headings. A wrong separator can turn the whole rest
// of a text into one cell.
func CSVStart(text string) string { return text[:min(len(text), 2<<20)] }

// SniffCSV returns the dialect of a text whose first row has the headings. Its separator gives most of the next rows as
// many cells as that one, and then most cells. If there is only one heading, it is a comma.
func SniffCSV(text string) CSVDialect {
	const sample = 20 // rows
	best := CSVDialect{Separator: ','}
	bestScore := []int{0, 0}
	for _, separator := range CSVSeparators {
		d := CSVDialect{Separator: separator}
		headings := d.First(text)
		if len(headings) < 2 {
			continue
		}
		unspaced := func(heading string) bool { return heading != "" && heading[0] != ' ' }
		d.Spaced = separator != '\t' && headings[1] != "" && !slices.ContainsFunc(headings[1:], unspaced)
		seen, fitting := 0, 0
		for row := range d.Rows(CSVStart(text)) {
			if len(row.Cells) == len(headings) && !row.Open {
				fitting++
			}
			seen++
			if seen == sample {
				break
			}
		}
		if score := []int{fitting, len(headings)}; fitting > 0 && slices.Compare(score, bestScore) > 0 {
			best, bestScore = d, score
		}
	}
	return best
}

// First returns the cells of the first row, or nil if there is none.
func (d CSVDialect) First(text string) []string {
	for row := range d.Rows(CSVStart(text)) {
		return row.Cells
	}
	return nil
}
