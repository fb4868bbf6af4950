// Package gradebook writes the marks of a class for the programs in which lecturers keep them: spreadsheets, Moodle and
// Canvas. Each file has a column per assignment and a row per student, even one who has submitted nothing. Work that
// is not due yet, or from which a student is excused, has no points and is in no total.
package gradebook

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/sheet"
)

// Format is a kind of file.
type Format struct {
	Name    string // as in `class export -o NAME`
	Title   string // for a menu
	File    string // suggested file name
	Content string // media type
	table   func(board.Export) (sheet.Table, []string, error)
	write   func(sheet.Table, io.Writer) error
}

// Formats lists all formats.
var Formats = []Format{
	{"gradebook", "Gradebook (CSV)", "gradebook.csv", "text/csv; charset=utf-8", spreadsheet, sheet.Table.CSV},
	{"xlsx", "Gradebook (Excel)", "gradebook.xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", spreadsheet, sheet.Table.XLSX},
	{"moodle", "Grades for Moodle", "moodle.csv", "text/csv; charset=utf-8", moodle, sheet.Table.CSV},
	{"canvas", "Grades for Canvas", "canvas.csv", "text/csv; charset=utf-8", canvas, sheet.Table.CSV},
}

// Find returns the format with the given name.
func Find(name string) (Format, bool) {
	i := slices.IndexFunc(Formats, func(f Format) bool { return f.Name == name })
	if i < 0 {
		return Format{}, false
	}
	return Formats[i], true
}

// Write writes the marks. It returns the names of the students who are not in the file, because the program that imports
// it could not identify them. If that is everyone, it writes nothing and returns ErrNobody.
func (f Format) Write(w io.Writer, marks board.Export) (missing []string, err error) {
	if marks.Pending > 0 {
		return nil, errPending
	}
	table, missing, err := f.table(marks)
	if err != nil {
		return missing, err
	}
	return missing, f.write(table, w)
}

// ErrNobody means that no student could be identified in the program that imports the file.
var ErrNobody = errors.New("Moodle identifies students by username, e-mail address or ID number, and no student of this class has one") //nolint:staticcheck // Moodle is a name

var errPending = errors.New("no gradebook was written, because the server is still grading evidence: " +
	"try again in a minute")

func spreadsheet(marks board.Export) (sheet.Table, []string, error) {
	columns, book := marks.Columns, gradesOf(marks)
	t := sheet.Table{Name: "Gradebook", Header: []string{"name", "number", "email", "group", "points", "of"}}
	for _, c := range columns {
		t.Header = append(t.Header, c.Name)
	}
	t.Header = append(t.Header, "doubtful points", "extra points", "late", "last submission", "student", "login", "canvas id")
	t.Header = append(t.Header, "points not due")
	for _, row := range marks.Students {
		total := book.total(row)
		cells := []any{row.Name, row.Number, row.Email, row.Group, total.cell(), total.worth}
		for _, c := range columns {
			switch g := book.in(row, c); {
			case g.excused:
				cells = append(cells, "excused")
			case g.started:
				cells = append(cells, g.cell())
			default:
				cells = append(cells, nil)
			}
		}
		last := ""
		if row.Last != nil {
			last = row.Last.Local().Format(time.DateTime)
		}
		cells = append(cells, row.DoubtfulPoints, row.ExtraPoints, row.Late, last, row.ID, row.Login, row.CanvasID)
		t.Rows = append(t.Rows, append(cells, total.early))
	}
	return withFeedback(t, "feedback", marks.Students, marks), nil, nil
}

// identifier is a column by which a learning platform finds a student.
type identifier struct {
	heading string
	of      func(board.Row) string
}

// identified returns the students who have a value in this column that no other student has, and the names of the others.
func (id identifier) identified(students []board.Row) (found []board.Row, missing []string) {
	uses := map[string]int{}
	for _, row := range students {
		uses[class.Fold(id.of(row))]++
	}
	for _, row := range students {
		if value := id.of(row); strings.TrimSpace(value) != "" && uses[class.Fold(value)] == 1 {
			found = append(found, row)
		} else {
			missing = append(missing, row.Label())
		}
	}
	return found, missing
}

// moodleIdentifiers returns Moodle's identifiers, the preferred one first. A column that only repeats the logins comes
// last: it may have been filled with them because the roster had nothing else.
func moodleIdentifiers(students []board.Row) []identifier {
	var own, copies []identifier
	for _, id := range []identifier{
		{"Email address", func(r board.Row) string { return r.Email }},
		{"ID number", func(r board.Row) string { return r.Number }},
	} {
		if slices.ContainsFunc(students, func(r board.Row) bool { return id.of(r) != r.Login }) {
			own = append(own, id)
		} else {
			copies = append(copies, id)
		}
	}
	return slices.Concat(own, []identifier{{"Username", func(r board.Row) string { return r.Login }}}, copies)
}

// moodle returns a table for "Grades, Import, CSV file". Moodle identifies students by one column. A row without a value
// there would overwrite the grades of the student above it. So the first column is the one that identifies most students,
// the other students are left out, and further identifiers follow the marks only if every row has them.
func moodle(marks board.Export) (sheet.Table, []string, error) {
	var (
		best     identifier
		students []board.Row
		missing  []string
	)
	all := moodleIdentifiers(marks.Students)
	for _, id := range all {
		if found, others := id.identified(marks.Students); len(found) > len(students) {
			best, students, missing = id, found, others
		}
	}
	if len(students) == 0 {
		return sheet.Table{}, nil, ErrNobody
	}
	further := slices.DeleteFunc(all, func(id identifier) bool {
		_, without := id.identified(students)
		return id.heading == best.heading || len(without) > 0
	})
	columns, book := marks.Columns, gradesOf(marks)
	t := sheet.Table{Header: []string{best.heading, "Name", cmp.Or(marks.Assignment, "Total") + " (%)"}}
	for _, c := range columns {
		t.Header = append(t.Header, fmt.Sprintf("%s (of %d)", c.Name, c.Worth))
	}
	for _, id := range further {
		t.Header = append(t.Header, id.heading)
	}
	for _, row := range students {
		cells := []any{best.of(row), row.Name, percent(book.total(row))}
		for _, c := range columns {
			cells = append(cells, book.in(row, c).cell())
		}
		for _, id := range further {
			cells = append(cells, id.of(row))
		}
		t.Rows = append(t.Rows, cells)
	}
	return withFeedback(t, "Feedback", students, marks), missing, nil
}

func percent(g grade) any {
	if g.worth == 0 {
		return nil
	}
	return float64(int(10000*g.points/float64(g.worth)+0.5)) / 100
}

// canvas returns a table for "Grades, Import" of Canvas. It creates missing assignments with the points in the second
// row. It looks for a student by ID, SIS ID and login, and last takes the first one with the name, so a student who has
// nothing but the name of another one is left out. The e-mail address stands in for an unknown login: it often is one.
func canvas(marks board.Export) (sheet.Table, []string, error) {
	columns, book := marks.Columns, gradesOf(marks)
	t := sheet.Table{Header: []string{"Student", "ID", "SIS User ID", "SIS Login ID", "Section"}}
	possible := []any{"    Points Possible", nil, nil, nil, nil}
	for _, c := range columns {
		t.Header = append(t.Header, c.Name)
		possible = append(possible, c.Worth)
	}
	t.Rows = append(t.Rows, possible)
	var missing []string
	for _, row := range marks.Students {
		login := cmp.Or(row.Login, row.Email)
		if row.CanvasID+row.Number+login == "" && row.Tag != "" { // the namesake may be in another group
			missing = append(missing, row.Label())
			continue
		}
		cells := []any{row.Name, row.CanvasID, row.Number, login, row.Group}
		for _, c := range columns {
			cells = append(cells, book.in(row, c).forCanvas())
		}
		t.Rows = append(t.Rows, cells)
	}
	return t, missing, nil
}
