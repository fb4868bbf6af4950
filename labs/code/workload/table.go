package workload

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Table returns the placeholders of the columns and the rows of the CSV file, or nothing if there is no file.
func (in Inputs) Table() (columns []string, rows [][]string, err error) {
	if in.CSV == "" {
		return nil, nil, nil
	}
	t, err := tableOf(in.CSV)
	if err != nil {
		return nil, nil, err
	}
	for row, err := range t.rows() {
		if err != nil {
			return nil, nil, err
		}
		rows = append(rows, slices.Clone(row.Cells))
	}
	return t.columns, rows, nil
}

// table is a CSV file whose first row has the headings. Its errors never quote the file, which may contain passwords.
type table struct {
	text     string
	dialect  userfile.CSVDialect
	headings []string // as they are written; there may be empty ones after the last column
	columns  []string // the names of their placeholders
}

var errNoRows = errors.New("needs a line with the names of the columns, and at least one row")

// tableOf reads only the headings.
func tableOf(text string) (table, error) {
	text = strings.TrimPrefix(text, "\ufeff")
	t := table{text: text, dialect: userfile.SniffCSV(text)}
	t.headings = t.dialect.First(text)
	width := len(t.headings)
	for width > 0 && !userfile.FilledCells(t.headings[width-1]) {
		width--
	}
	if width == 0 {
		return table{}, errNoRows
	}
	if err := userfile.Columns.Check(int64(width)); err != nil {
		return table{}, err
	}
	t.columns = columnNames(t.headings[:width])
	return t, nil
}

// rows yields the rows below the headings, each with one cell for each column. It ends with an error if a row does not
// fit the headings, or if there is none.
func (t table) rows() iter.Seq2[userfile.CSVRow, error] {
	return func(yield func(userfile.CSVRow, error) bool) {
		var padded []int // columns that are aligned with spaces, as their headings show
		for i, heading := range t.headings[:len(t.columns)] {
			if heading != strings.TrimSpace(heading) {
				padded = append(padded, i)
			}
		}
		count := 0
		for row := range t.dialect.Rows(t.text) {
			if err := t.fits(row); err != nil {
				yield(row, err)
				return
			}
			count++
			if count == 1 {
				continue
			}
			row.Cells = row.Cells[:len(t.columns)]
			for _, i := range padded {
				row.Cells[i] = strings.TrimSpace(row.Cells[i])
			}
			if !yield(row, nil) {
				return
			}
		}
		if count < 2 {
			yield(userfile.CSVRow{}, errNoRows)
		}
	}
}

// fits returns an error if the cells of a row may be in the wrong columns.
func (t table) fits(row userfile.CSVRow) error {
	switch n := len(row.Cells); {
	case row.Open:
		return fmt.Errorf(`has a quote in line %d that does not end with its cell: close it, or write it as ""`,
			row.Line)
	case n < len(t.columns):
		return fmt.Errorf("has only %d of %d cells in line %d: add the others, or remove the line",
			n, len(t.columns), row.Line)
	case n > len(t.headings) && slices.ContainsFunc(row.Cells[len(t.headings):], userfile.FilledCells):
		return fmt.Errorf("has more cells in line %d than it has headings: put a cell that contains %q in quotes",
			row.Line, string(t.dialect.Separator))
	}
	return nil
}

// columnNames returns a placeholder for each heading. A heading that is a valid name keeps it, `E-mail` becomes E_mail,
// and a column whose name is taken or cannot be spelled is called by its number, such as column_3.
func columnNames(headings []string) []string {
	names := make([]string, len(headings))
	taken := map[string]bool{"": true}
	for _, name := range Placeholders() {
		taken[name] = true
	}
	give := func(i int, name string) {
		if names[i] == "" && !taken[name] {
			names[i] = name
			taken[name] = true
		}
	}
	for i, heading := range headings {
		if heading = strings.TrimSpace(heading); identifier.MatchString(heading) {
			give(i, heading)
		}
	}
	for i, heading := range headings {
		if names[i] == "" {
			give(i, spelled(heading))
		}
		for extra := ""; names[i] == ""; extra += "_" {
			give(i, "column_"+strconv.Itoa(i+1)+extra)
		}
	}
	return names
}

var punctuation = lazyre.New(`[^\pL\pN]+`)

// spelled returns a heading without accents and with _ between its words, or "" if that is not a valid name.
func spelled(heading string) string {
	plain := strings.Map(func(r rune) rune {
		if unicode.IsMark(r) {
			return -1
		}
		return r
	}, norm.NFKD.String(heading))
	if name := strings.Trim(punctuation.ReplaceAllString(plain, "_"), "_"); identifier.MatchString(name) {
		return name
	}
	return ""
}
