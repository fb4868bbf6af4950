package gradebook

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

// note returns a note about some students, or none if there are no names.
func note(text string, names []string) []string {
	if len(names) == 0 {
		return nil
	}
	return []string{text + ": " + strings.Join(names, ", ")}
}

// Notes returns what an instructor should know about the students in a file before importing it. isEarly is
// Request.Early.
func (f Format) Notes(marks board.Export, isEarly bool) (notes []string) {
	var nameOnly []string
	unique, _ := identifier{of: func(r board.Row) string { return r.Name }}.identified(marks.Students)
	for _, row := range unique {
		if f.Name == "canvas" && row.CanvasID+row.Number+row.Login+row.Email == "" {
			nameOnly = append(nameOnly, row.Name)
		}
	}

	book, why := gradesOf(marks), "(--early grades those who have started it)"
	if isEarly {
		why = "(they have not started it)"
	}
	notes = notesOn(marks, book.notDue, "%s is not due yet for %s, so it is empty and in no total "+why)
	notes = append(notes, notesOn(marks, book.excused, "%s is in no total for those who are excused from it: %s")...)
	notes = append(notes, note("Canvas can find these students only by name, so check them there", nameOnly)...)
	if f.Name == "canvas" && len(feedbackOf(marks)) > 0 {
		notes = append(notes, "your reasons and comments are not in this file, because Canvas would import their "+
			"column as an assignment; copy them from the column feedback of -o gradebook")
	}
	return notes
}

// notesOn returns a note for each column that has some cells. words gets the column and the students.
func notesOn(marks board.Export, has map[cell]bool, words string) (notes []string) {
	for _, c := range marks.Columns {
		var names []string
		for _, row := range marks.Students {
			if has[cell{row.ID, c.Name}] {
				names = append(names, row.Label())
			}
		}
		if len(names) > 1 && len(names) == len(marks.Students) {
			names = []string{fmt.Sprintf("all %d students", len(names))}
		}
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf(words, c.Name, strings.Join(names, ", ")))
		}
	}
	return notes
}
