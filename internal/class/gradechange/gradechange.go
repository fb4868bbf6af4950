// Package gradechange compares two exports of a class, to tell the instructor whose grades a command changes.
package gradechange

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/console"
)

// Change is what a command does to a student's total.
type Change struct {
	// Name is the student's, Tag is as in board.Row, and Text describes the change.
	Name, Tag, Text string
	// IsRemarkable is set if an exercise has lost points, or is no longer late.
	IsRemarkable bool
}

// Between returns the students for whom two exports differ: in a cell of the gradebooks, or in the points of an
// exercise, even if that is not due yet.
func Between(before, after board.Export) (list []Change) {
	marks := markChanges(before, after)
	oldBook, newBook := gradebook.Entries(before), gradebook.Entries(after)
	old := map[string]board.Row{}
	for _, row := range before.Students {
		old[row.ID] = row
	}
	for _, now := range after.Students {
		then, wasThere := old[now.ID]
		delete(old, now.ID)
		hasOtherCells := !oldBook[now.ID].HasSameCells(newBook[now.ID])
		switch {
		case !wasThere && (now.Submissions > 0 || hasOtherCells):
			list = append(list, Change{Name: now.Name, Tag: now.Tag, Text: "in the exports, with " + total(now)})
		case wasThere && len(marks[now.ID]) > 0:
			list = append(list, changeOf(then, now, marks[now.ID]))
		case hasOtherCells:
			text := entryChange(oldBook[now.ID], newBook[now.ID])
			list = append(list, Change{Name: now.Name, Tag: now.Tag, Text: text})
		}
	}
	for _, then := range before.Students {
		if _, hasLeft := old[then.ID]; hasLeft {
			list = append(list, Change{Name: then.Name, Tag: then.Tag, Text: "out of the exports, with " + total(then)})
		}
	}
	return list
}

func total(row board.Row) string {
	return fmt.Sprintf("%s of %d points", console.Points(row.Points), row.Worth)
}

// entryChange describes how the gradebooks change for a student whose marks stay the same.
func entryChange(then, now gradebook.Entry) string {
	switch {
	case then.Points != now.Points:
		return fmt.Sprintf("from %s of %d to %s of %d points that are due",
			console.Points(then.Points), then.Worth, console.Points(now.Points), now.Worth)
	case then.Worth != now.Worth: // without the points, it is the same for many students
		return fmt.Sprintf("the same points, but of %d instead of %d", now.Worth, then.Worth)
	}
	return "the same total, but a column in the gradebook changes"
}

func changeOf(then, now board.Row, marks []markChange) Change {
	c := Change{Name: now.Name, Tag: now.Tag, Text: "from " + console.Points(then.Points) + " to " + total(now)}
	if then.Worth != now.Worth {
		c.Text = fmt.Sprintf("from %s of %d to %s", console.Points(then.Points), then.Worth, total(now))
	}
	var parts []string
	for _, m := range marks {
		parts = append(parts, m.String())
		c.IsRemarkable = c.IsRemarkable || m.after < m.before || m.wasLate && !m.isLate
	}
	c.Text += " (" + strings.Join(parts, ", ") + ")"
	return c
}

// markChange is what a command does to the points that count in an exercise.
type markChange struct {
	exercise        string
	before, after   float64
	wasLate, isLate bool
	counts          bool // afterwards
}

func (c markChange) String() string {
	text := c.exercise + " +" + console.Points(c.after-c.before)
	switch {
	case c.after < c.before:
		text = c.exercise + " -" + console.Points(c.before-c.after)
	case c.after == c.before:
		text = c.exercise
	}
	switch {
	case c.isLate:
		return text + " late"
	case c.wasLate:
		return text + " no longer late"
	}
	return text
}

// markChanges returns the changes by student.
func markChanges(before, after board.Export) map[string][]markChange {
	type place struct{ student, exercise string }
	var places []place
	found := map[place]*markChange{}
	of := func(m board.Mark) *markChange {
		at := place{m.Student, m.Lab + "/" + m.Exercise}
		if found[at] == nil {
			found[at], places = &markChange{exercise: at.exercise}, append(places, at)
		}
		return found[at]
	}
	isExtra := func(m board.Mark) bool { return !m.Counts }
	for _, m := range slices.DeleteFunc(slices.Clone(before.Marks), isExtra) {
		c := of(m)
		c.before, c.wasLate = m.Points, m.Late
	}
	for _, m := range slices.DeleteFunc(slices.Clone(after.Marks), isExtra) {
		c := of(m)
		c.after, c.isLate = m.Points, m.Late
		c.counts = true
	}
	changes := map[string][]markChange{}
	for _, at := range places {
		c := found[at]
		c.wasLate = c.wasLate && c.counts // points that no longer count are not "no longer late"
		if c.before != c.after || c.wasLate != c.isLate {
			changes[at.student] = append(changes[at.student], *c)
		}
	}
	return changes
}
