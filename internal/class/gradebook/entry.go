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
	format, lab string // lab is "" for the total
	possible    int
}

// Entries returns the entries of all students, by ID.
func Entries(marks board.Export) map[string]Entry {
	columns, book := labs(marks), gradesOf(marks)
	entries := map[string]Entry{}
	for _, row := range marks.Students {
		total := book.total(row, columns)
		e := Entry{Points: total.points, Worth: total.worth, cells: map[column]any{}}
		e.set(column{format: "moodle"}, percent(total))
		entries[row.ID] = e
	}

	for _, l := range columns {
		possible := book.possible(marks.Students, l)
		for _, row := range marks.Students {
			g := book.in(row, l)
			entries[row.ID].set(column{"moodle", l.name, possible}, g.cell())
			entries[row.ID].set(column{"canvas", l.name, possible}, g.forCanvas(possible))
		}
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
