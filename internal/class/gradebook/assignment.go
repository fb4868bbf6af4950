package gradebook

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

// OnlyAssignment returns the grades for a gradebook, as if the class had only one of its assignments. It reuses the
// lists of all.
func OnlyAssignment(all board.Export, overview class.Overview, name string) (board.Export, error) {
	a, err := assign.Named(overview.Assignments, name)
	if err != nil {
		return all, err
	}

	out := all
	out.Worth, out.NotDue, out.Excused = all.Assigned[name], nil, nil
	out.Labs = slices.DeleteFunc(all.Labs, func(lab string) bool { return out.Worth[lab] == 0 })
	out.Marks = slices.DeleteFunc(all.Marks, func(m board.Mark) bool { return m.Assignment != name })
	isAboutOther := func(line class.Attention) bool {
		if line.Assignment != "" || len(line.Assignments) > 0 {
			return line.Assignment != name && !slices.Contains(line.Assignments, name)
		}
		return len(line.Exercises) > 0 && !slices.ContainsFunc(line.Exercises, func(exercise string) bool {
			lab, id, _ := strings.Cut(exercise, "/")
			return a.Includes(lab, id)
		})
	}
	out.Attention = slices.DeleteFunc(all.Attention, isAboutOther)
	out.ByReason = slices.DeleteFunc(all.ByReason, isAboutOther)
	marks, students := map[string][]board.Mark{}, map[string]class.Student{}
	for _, m := range out.Marks {
		marks[m.Student] = append(marks[m.Student], m)
	}
	for _, s := range overview.Students {
		students[s.ID] = s
	}
	for i := range out.Students {
		row := &out.Students[i]
		parts := addUp(row, out, marks[row.ID])
		switch who := students[row.ID]; {
		case a.Excuses(who):
			out.Excused, row.Worth = append(out.Excused, parts...), 0
		case a.DueFor(who).After(out.Time):
			out.NotDue = append(out.NotDue, parts...)
		}
	}
	return out, nil
}

// addUp replaces the totals that a gradebook shows with those of some marks, and returns the part of each lab.
func addUp(row *board.Row, of board.Export, marks []board.Mark) (parts []board.Part) {
	plus := func(sum *float64, points float64) { *sum = cents(*sum + points) }
	row.Points, row.DoubtfulPoints, row.ExtraPoints = 0, 0, 0
	row.Worth, row.Late = 0, 0
	row.Labs = []board.Progress{}
	for _, lab := range of.Labs {
		p := board.Progress{Lab: lab, Worth: of.Worth[lab]}
		isStarted := false
		for _, m := range marks {
			if m.Lab != lab {
				continue
			}
			isStarted = true
			if m.Late {
				row.Late++
			}
			switch {
			case m.Counts:
				plus(&p.Points, m.Points)
			case m.Judged.Doubtful() && !m.Accepted:
				plus(&row.DoubtfulPoints, m.Points)
			default:
				plus(&row.ExtraPoints, m.Points)
			}
		}
		plus(&row.Points, p.Points)
		row.Worth += p.Worth
		if isStarted {
			row.Labs = append(row.Labs, p)
		}
		part := board.Part{Student: row.ID, Lab: lab, Points: p.Points, Worth: p.Worth, Started: isStarted}
		parts = append(parts, part)
	}
	return parts
}
