package board

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Column is a column of grades in a gradebook: an assignment, or a lab if the class has no assignments. An LMS takes
// the name as the identity of its own assignment, so the name never depends on what else is exported.
type Column struct {
	Name  string `json:"name"`
	Worth int    `json:"worth"`
	// NotDue has the IDs of the students who still have time, and Excused those for whom the column does not count.
	NotDue  []string `json:"not_due,omitempty"`
	Excused []string `json:"excused,omitempty"`
}

// gradeColumns returns the columns of an export, the earliest due date first.
func (b *Board) gradeColumns(e Export) []Column {
	columns := []Column{}
	if len(b.assigned) == 0 {
		for _, lab := range e.Labs {
			columns = append(columns, Column{Name: lab, Worth: e.Worth[lab]})
		}
	}

	for _, a := range b.assigned {
		c := Column{Name: a.Name}
		for _, worth := range e.Assigned[a.Name] {
			c.Worth += worth
		}
		for _, row := range e.Students {
			if s := b.students[row.ID]; a.Excuses(s.Student) {
				c.Excused = append(c.Excused, s.ID)
			} else if isOpen(a, s, e.Time) {
				c.NotDue = append(c.NotDue, s.ID)
			}
		}
		if c.Worth > 0 {
			columns = append(columns, c)
		}
	}
	return columns
}

// ColumnOf returns the name of the column that a mark belongs to. It is "" if the exercise is not assigned.
func (e Export) ColumnOf(m Mark) string {
	if len(e.Assigned) == 0 {
		return m.Lab
	}
	return m.Assignment
}

// Early returns the export in which an assignment counts as due for the students who have started it.
func (e Export) Early() Export {
	started := map[[2]string]bool{}
	for _, m := range Started(e.Marks) {
		started[[2]string{m.Student, m.Assignment}] = true
	}

	e.Columns = slices.Clone(e.Columns)
	for i, c := range e.Columns {
		e.Columns[i].NotDue = without(c.NotDue, func(id string) bool { return started[[2]string{id, c.Name}] })
	}
	e.NotDue = without(e.NotDue, func(p Part) bool { return p.Started })
	return e
}

// Only returns the export with the columns, marks and totals of one assignment.
// Only ByReason lists who needs attention.
func (e Export) Only(a class.Assignment) Export {
	e.Assignment = a.Name
	e.Worth = e.Assigned[a.Name]
	e.Labs = without(e.Labs, func(lab string) bool { return e.Worth[lab] == 0 })
	e.Columns = without(e.Columns, func(c Column) bool { return c.Name != a.Name })
	e.Marks = without(e.Marks, func(m Mark) bool { return m.Assignment != a.Name })
	e.NotDue, e.Excused = nil, nil // they are by lab
	e.Attention, e.ByReason, e.ByAssignment = nil, e.ByAssignment[a.Name], nil

	e.Students = slices.Clone(e.Students)
	rows := map[string]*Row{}
	for i := range e.Students {
		row := &e.Students[i]
		row.Points, row.DoubtfulPoints, row.ExtraPoints = 0, 0, 0
		row.Worth, row.Passed, row.Doubtful, row.Late = 0, 0, 0, 0
		if len(e.Columns) > 0 && !slices.Contains(row.Excused, a.Name) {
			row.Worth = e.Columns[0].Worth
		}
		rows[row.ID] = row
	}
	for _, m := range e.Marks {
		rows[m.Student].add(m)
	}
	return e
}

// OnlyGroup returns the export with the students and the marks of one group. ByReason keeps the entries that concern
// one of them, or the whole class.
func (e Export) OnlyGroup(group string) Export {
	e.Students = without(e.Students, func(row Row) bool { return !class.InGroup(row.Group, group) })
	isMember := map[string]bool{}
	for _, row := range e.Students {
		isMember[row.ID] = true
	}

	e.Marks = without(e.Marks, func(m Mark) bool { return !isMember[m.Student] })
	e.ByReason = without(e.ByReason, func(a class.Attention) bool {
		if len(a.Students) == 0 {
			return a.Student != "" && !isMember[a.Student]
		}
		return !slices.ContainsFunc(a.Students, func(who class.Concerned) bool { return isMember[who.Student] })
	})
	return e
}

// without is like slices.DeleteFunc, but leaves the list alone: several pages share an export.
func without[T any](list []T, isUnwanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), isUnwanted)
}
