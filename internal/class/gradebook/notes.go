package gradebook

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

// Notes returns what an instructor should know about a file before importing it.
func (f Format) Notes(marks board.Export) (notes []string) {
	add := func(text string, names []string) {
		if len(names) > 0 {
			notes = append(notes, text+": "+strings.Join(names, ", "))
		}
	}
	var open, nameOnly []string
	for _, p := range marks.NotDue {
		if p.Started && !slices.Contains(open, p.Lab) {
			open = append(open, p.Lab)
		}
	}
	unique, _ := identifier{of: func(r board.Row) string { return r.Name }}.identified(marks.Students)
	for _, row := range unique {
		if f.Name == "canvas" && row.CanvasID+row.Number+row.Login+row.Email == "" {
			nameOnly = append(nameOnly, row.Name)
		}
	}
	add("work that is not due yet is empty and in no total (--early includes it)", open)
	add("left out, because they are dropped", marks.Dropped)
	add("Canvas can find these students only by name, so check them there", nameOnly)
	if f.Name == "canvas" && len(feedbackOf(marks)) > 0 {
		notes = append(notes, "your reasons and comments are not in this file, because Canvas would import their "+
			"column as an assignment; copy them from the column feedback of -o gradebook")
	}
	return notes
}
