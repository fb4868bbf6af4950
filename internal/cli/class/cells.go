package class

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
)

// cells are a student's grades in the files for Moodle and Canvas, by their headings with the maximum. Empty ones are
// left out, so work that is not due yet has none.
type cells map[string]string

// booked is what the gradebooks have for a student.
type booked struct {
	cells
	points, of string // the total
}

// gradebookOf writes the gradebooks of an export, and reads them back. It returns the students by ID.
func gradebookOf(grades board.Export) map[string]booked {
	grades.Marks, grades.Pending = nil, 0 // these files are for nobody else
	grades.Students = slices.Clone(grades.Students)
	for i := range grades.Students { // so that each has a row, and one identifier
		row := &grades.Students[i]
		row.Email, row.Number, row.Login = row.ID, "", ""
	}
	read := func(format string) [][]string {
		var file bytes.Buffer
		f, _ := gradebook.Find(format)
		_, _ = f.Write(&file, grades) // a class that cannot be exported has no cells
		rows, _ := csv.NewReader(strings.NewReader(strings.TrimPrefix(file.String(), "\ufeff"))).ReadAll()
		return rows
	}
	moodle, canvas, totals := read("moodle"), read("canvas"), read("gradebook")
	if len(moodle) == 0 {
		return nil
	}
	for i, possible := range canvas[1] {
		canvas[0][i] += " (of " + possible + ") in Canvas"
	}
	book, points := map[string]booked{}, slices.Index(totals[0], "points")
	for i, row := range grades.Students {
		own := cells{}
		own.add(moodle[0], moodle[i+1], moodleNames)
		own.add(canvas[0], canvas[i+2], canvasNames)
		book[row.ID] = booked{own, totals[i+1][points], totals[i+1][points+1]}
	}
	return book
}

// The numbers of columns before the grades.
const (
	moodleNames = 2
	canvasNames = 5
)

func (c cells) add(header, row []string, from int) {
	for i := from; i < len(row); i++ {
		if row[i] != "" {
			c[header[i]] = row[i]
		}
	}
}

// changeTo describes how the gradebooks change for a student whose marks stay the same.
func (b booked) changeTo(now booked) string {
	switch before, after := cmp.Or(b.points, "0"), cmp.Or(now.points, "0"); {
	case before != after:
		return fmt.Sprintf("from %s of %s to %s of %s points that are due", before, b.of, after, now.of)
	case b.of != now.of: // without the points, it is the same for many students
		return fmt.Sprintf("the same points, but of %s instead of %s", now.of, b.of)
	}
	return "the same total, but a lab's column in the gradebook changes"
}
