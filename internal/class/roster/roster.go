// Package roster reads lists of students as universities hand them out, and compares them with a class. It reads CSV
// and .xlsx files, finds the columns by their headings, and names every bad row and everything that it guesses or
// leaves out. It neither reads files nor uses the network.
package roster

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// MaxFile is the maximum size of a list in bytes.
const MaxFile = 16 << 20

// table is a sheet of a workbook, or a text that is split at one separator. It has no empty rows.
type table struct {
	rows      []row
	separator string // "" in a workbook
	sheet     string
	unread    string // why a sheet was not read
}

// row is a row of a table with its line number.
type row struct {
	line  int
	cells []string
	open  bool // a quote is not closed, so the row may contain the next lines
}

// Read returns the students of a list. If any row is bad, it returns only an error that describes all bad rows
// (class.Problems).
func Read(file []byte) ([]class.Listed, error) {
	list, _, err := ReadWithNotes(file)
	return list, err
}

// ReadWithNotes is like [Read], and also returns what the user should check: the columns, lines and sheets that were
// left out.
func ReadWithNotes(file []byte) (list []class.Listed, notes []string, err error) {
	if len(file) > MaxFile {
		return nil, nil, hint.Wrap(fmt.Errorf("the file has more than %d MB", MaxFile>>20), shorten)
	}
	var r reading
	layouts, err := r.layouts(file)
	if err != nil {
		return nil, nil, err
	}
	for _, l := range layouts {
		r.noteIgnored(l)
		r.add(l, len(layouts) > 1)
	}
	if list, err = r.students(); err != nil {
		return nil, nil, err
	}
	const maxNotes = 20
	if more := len(r.notes) - maxNotes; more > 0 {
		r.notes = append(r.notes[:maxNotes], fmt.Sprintf("and %d more notes", more))
	}
	return list, r.notes, nil
}

// Combine returns the students of several lists as one list. A student who is in several of them gets all groups.
func Combine(lists ...[]class.Listed) ([]class.Listed, error) {
	var r reading
	for _, one := range slices.Concat(lists...) {
		r.entries = append(r.entries, entry{Listed: one})
	}
	return r.students()
}

// layouts returns the tables of a file that contain students.
func (r *reading) layouts(file []byte) ([]*layout, error) {
	const advice = "save it as .xlsx or CSV"
	switch format := userfile.FormatOf(file); format {
	case userfile.Workbook:
		return r.ofWorkbook(file)
	case userfile.OldWorkbook:
		return nil, hint.Wrap(fmt.Errorf("the file is %s", format), advice)
	case userfile.PDF:
		return nil, hint.Wrap(fmt.Errorf("the file is %s", format), "export the list as .xlsx or CSV")
	case userfile.WebPage:
		return nil, hint.Wrap(fmt.Errorf("the file is %s", format), "open it in a spreadsheet, and "+advice)
	}
	return r.ofText(file)
}

var errEmpty = errors.New("the list has headings, but no students")

// ofText returns the table with the separator that gives most known headings, and then most columns.
func (r *reading) ofText(file []byte) ([]*layout, error) {
	text, err := userfile.DecodeCSV(file)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("the file %w", err), "save it as CSV UTF-8 or .xlsx")
	}
	tables, err := separated(text)
	if err != nil {
		return nil, err
	}
	var best *layout
	for _, t := range tables {
		if l := findLayout(t); l != nil && (best == nil || l.known > best.known || l.known == best.known && l.width() > best.width()) {
			best = l
		}
	}
	if best != nil {
		return []*layout{best}, nil
	}
	for _, t := range tables {
		if !onlyNames(t) || len(t.rows) == 0 {
			return nil, noHeadings(tables)
		}
	}
	return []*layout{namesLayout(tables[0])}, nil
}

// ofWorkbook returns the sheet with most known headings, and all others with the same kinds of columns.
func (r *reading) ofWorkbook(file []byte) ([]*layout, error) {
	tables, err := sheets(file)
	if err != nil {
		return nil, err
	}
	found := make([]*layout, len(tables))
	var best *layout
	for i, t := range tables {
		if l := findLayout(t); l != nil && l.header < len(t.rows)-1 {
			found[i] = l
			if best == nil || l.known > best.known {
				best = l
			}
		}
	}
	if best == nil {
		if slices.ContainsFunc(tables, func(t table) bool { return findLayout(t) != nil }) {
			return nil, errEmpty
		}
		i := slices.IndexFunc(tables, func(t table) bool { return len(t.rows) > 0 })
		if i < 0 || !onlyNames(tables[i]) {
			return nil, noHeadings(tables)
		}
		best = namesLayout(tables[i])
		found[i] = best
	}
	var all []*layout
	for i, t := range tables {
		switch {
		case found[i] != nil && maps.EqualFunc(found[i].columns, best.columns, func(_, _ []int) bool { return true }):
			all = append(all, found[i])
		case t.unread != "":
			r.note("the sheet %q was not read: %s", t.sheet, t.unread)
		case len(t.rows) > 0:
			r.note("the sheet %q was not read: it has no students under the headings of %q", t.sheet, best.sheet)
		}
	}
	return all, nil
}

// onlyNames reports whether a table can be a list with one name per line: "Ada Lovelace", or "Lovelace, Ada".
func onlyNames(t table) bool {
	return !slices.ContainsFunc(t.rows, func(r row) bool {
		return len(r.cells) > 2 || len(r.cells) == 2 && (t.separator != "," || !strings.HasPrefix(r.cells[1], " "))
	})
}

// namesLayout returns the layout of a list of names without a heading.
func namesLayout(t table) *layout {
	return &layout{table: t, header: -1, columns: map[role][]int{full: {0}}}
}
