package gradebook

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/sheet"
)

// feedbackOf returns the instructor's reasons and comments for each student who has any, by ID.
func feedbackOf(marks board.Export) map[string][]string {
	all := map[string][]string{}
	for _, m := range marks.Marks {
		name := m.Lab + "/" + m.Exercise
		if m.Set {
			grade := fmt.Sprintf("%s: %g of %d points, %s", name, m.Points, m.Worth, m.Why)
			all[m.Student] = append(all[m.Student], grade)
		}
		if m.Comment != "" {
			all[m.Student] = append(all[m.Student], name+": "+m.Comment)
		}
	}
	return all
}

// withFeedback adds a last column to a table with a row for each of the students, unless the class has no feedback.
func withFeedback(t sheet.Table, heading string, students []board.Row, marks board.Export) sheet.Table {
	feedback := feedbackOf(marks)
	if len(feedback) == 0 {
		return t
	}

	t.Header = append(t.Header, heading)
	for i, row := range students {
		t.Rows[i] = append(t.Rows[i], strings.Join(feedback[row.ID], " | "))
	}
	return t
}
