package gradebook

import (
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

// grade is what a student has in a lab, or in all labs, without the work that is excused or not due yet.
type grade struct {
	points  float64
	worth   int
	started bool
	// open is set if a part is not due yet, and early are the points in it. excused is set if a part is excused.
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

// grades has the work that is left out of a class's grades.
type grades struct{ notDue, excused map[[2]string]board.Part }

func gradesOf(marks board.Export) grades {
	index := func(parts []board.Part) map[[2]string]board.Part {
		found := map[[2]string]board.Part{}
		for _, p := range parts {
			found[[2]string{p.Student, p.Lab}] = p
		}
		return found
	}
	return grades{index(marks.NotDue), index(marks.Excused)}
}

// in returns a student's grade in a lab.
func (all grades) in(row board.Row, l lab) grade {
	notDue, open := all.notDue[[2]string{row.ID, l.name}]
	excused, isExcused := all.excused[[2]string{row.ID, l.name}]
	g := grade{worth: l.worth - notDue.Worth - excused.Worth, open: open, excused: isExcused, early: notDue.Points}
	if i := slices.IndexFunc(row.Labs, func(p board.Progress) bool { return p.Lab == l.name }); i >= 0 {
		g.points, g.started = cents(row.Labs[i].Points-g.early), true
	}
	return g
}

// total returns a student's grade in all labs.
func (all grades) total(row board.Row, columns []lab) grade {
	sum := grade{worth: row.Worth} // which has no excused work
	for _, l := range columns {
		g := all.in(row, l)
		sum.worth -= all.notDue[[2]string{row.ID, l.name}].Worth
		sum.early = cents(sum.early + g.early)
		sum.open = sum.open || g.open
		sum.excused = sum.excused || g.excused
	}
	sum.points = cents(row.Points - sum.early)
	return sum
}

// possible returns the points that a column is out of: the most that are due for any student, or else all.
func (all grades) possible(students []board.Row, l lab) (most int) {
	for _, row := range students {
		most = max(most, all.in(row, l).worth)
	}
	if most == 0 {
		return l.worth
	}
	return most
}

// forCanvas returns a grade for Canvas, which has one maximum for all students and writes EX for an excused one.
func (g grade) forCanvas(possible int) any {
	switch {
	case g.isLeftOut() && !g.open:
		return "EX"
	case g.isLeftOut() || g.worth == possible:
		return g.cell()
	}
	return cents(g.points * float64(possible) / float64(g.worth))
}

func cents(points float64) float64 { return math.Round(points*100) / 100 }
