package gradebook

import (
	"maps"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

// Entry is what the gradebooks have for one student.
type Entry struct {
	// Points and Worth are the total of the work that is due.
	Points float64
	Worth  int
	// cells are the grades for Moodle and Canvas. Empty ones are left out, so work that is not due yet has none.
	cells map[column]any
}

// column identifies a grade in the file of one program. Another maximum makes it another column.
type column struct {
	format, name string // name is "" for the total
	possible     int
}

// Entries returns the entries of all students, by ID.
func Entries(marks board.Export) map[string]Entry {
	book, entries := gradesOf(marks), map[string]Entry{}
	for _, row := range marks.Students {
		total := book.total(row)
		e := Entry{Points: total.points, Worth: total.worth, cells: map[column]any{}}
		e.set(column{format: "moodle"}, percent(total))
		for _, c := range marks.Columns {
			g := book.in(row, c)
			e.set(column{"moodle", c.Name, c.Worth}, g.cell())
			e.set(column{"canvas", c.Name, c.Worth}, g.forCanvas())
		}
		entries[row.ID] = e
	}
	return entries
}

func (e Entry) set(c column, cell any) {
	if cell != nil {
		e.cells[c] = cell
	}
}

// HasSameCells reports whether Moodle and Canvas get the same grades for two entries.
func (e Entry) HasSameCells(other Entry) bool { return maps.Equal(e.cells, other.cells) }
