package gradebook

import (
	"math"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

// grade is what a student has in a column, or in all columns, without the work that is excused or not due yet.
type grade struct {
	points  float64
	worth   int
	started bool
	// open is set if work is not due yet, and early are the points in it. excused is set if work is excused.
	open, excused bool
	early         float64
}

// isLeftOut reports whether there is nothing to grade.
func (g grade) isLeftOut() bool { return g.worth == 0 && (g.open || g.excused) }

// cell returns the points, or an empty cell if there is nothing to grade.
func (g grade) cell() any {
	if g.isLeftOut() {
		return nil
	}
	return g.points
}

// forCanvas is like cell. Canvas writes EX for an excused student.
func (g grade) forCanvas() any {
	if g.excused {
		return "EX"
	}
	return g.cell()
}

// cell is a student's ID with the name of a column.
type cell struct{ student, column string }

// grades adds up the marks of a class.
type grades struct {
	columns []board.Column
	// points has an entry for each cell whose work the student has started.
	points          map[cell]float64
	notDue, excused map[cell]bool
}

func gradesOf(marks board.Export) grades {
	all := grades{marks.Columns, map[cell]float64{}, map[cell]bool{}, map[cell]bool{}}
	for _, c := range marks.Columns {
		for _, id := range c.NotDue {
			all.notDue[cell{id, c.Name}] = true
		}
		for _, id := range c.Excused {
			all.excused[cell{id, c.Name}] = true
		}
	}

	for _, m := range board.Started(marks.Marks) {
		at := cell{m.Student, marks.ColumnOf(m)}
		sum := all.points[at]
		if m.Counts {
			sum = cents(sum + m.Points)
		}
		all.points[at] = sum
	}
	return all
}

// in returns a student's grade in a column.
func (all grades) in(row board.Row, c board.Column) grade {
	at := cell{row.ID, c.Name}
	points, started := all.points[at]
	switch {
	case all.excused[at]:
		return grade{excused: true}
	case all.notDue[at]:
		return grade{open: true, early: points}
	}
	return grade{points: points, worth: c.Worth, started: started}
}

// total returns a student's grade in all columns.
func (all grades) total(row board.Row) (sum grade) {
	for _, c := range all.columns {
		g := all.in(row, c)
		sum.points = cents(sum.points + g.points)
		sum.worth += g.worth
		sum.early = cents(sum.early + g.early)
		sum.open = sum.open || g.open
		sum.excused = sum.excused || g.excused
	}
	return sum
}

func cents(points float64) float64 { return math.Round(points*100) / 100 }
