package class

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/console"
)

// gradeChange is what a command does to a student's total.
type gradeChange struct {
	name, text string
	// isRemarkable is set if an exercise has lost points, or is no longer late.
	isRemarkable bool
}

// gradeChanges returns the students for whom two exports differ: in a cell of the gradebooks, or in the points of an
// exercise, even if that is not due yet.
func gradeChanges(before, after board.Export) (list []gradeChange) {
	marks := markChanges(before, after)
	oldBook, newBook := gradebookOf(before), gradebookOf(after)
	old := map[string]board.Row{}
	for _, row := range before.Students {
		old[row.ID] = row
	}
	for _, now := range after.Students {
		then, wasThere := old[now.ID]
		delete(old, now.ID)
		hasOtherCells := !maps.Equal(oldBook[now.ID].cells, newBook[now.ID].cells)
		switch {
		case !wasThere && (now.Submissions > 0 || hasOtherCells):
			list = append(list, gradeChange{name: now.Name, text: "in the exports, with " + total(now)})
		case wasThere && len(marks[now.ID]) > 0:
			list = append(list, changeOf(then, now, marks[now.ID]))
		case hasOtherCells:
			list = append(list, gradeChange{name: now.Name, text: oldBook[now.ID].changeTo(newBook[now.ID])})
		}
	}
	for _, then := range before.Students {
		if _, hasLeft := old[then.ID]; hasLeft {
			list = append(list, gradeChange{name: then.Name, text: "out of the exports, with " + total(then)})
		}
	}
	return list
}

func total(row board.Row) string {
	return fmt.Sprintf("%s of %d points", console.Points(row.Points), row.Worth)
}

func changeOf(then, now board.Row, marks []markChange) gradeChange {
	c := gradeChange{name: now.Name, text: "from " + console.Points(then.Points) + " to " + total(now)}
	if then.Worth != now.Worth {
		c.text = fmt.Sprintf("from %s of %d to %s", console.Points(then.Points), then.Worth, total(now))
	}
	var parts []string
	for _, m := range marks {
		parts = append(parts, m.String())
		c.isRemarkable = c.isRemarkable || m.after < m.before || m.wasLate && !m.isLate
	}
	c.text += " (" + strings.Join(parts, ", ") + ")"
	return c
}

// sayChanges tells whose grades have changed, or would change, in a class with some number of students.
func sayChanges(con *console.Console, changes []gradeChange, students int, isTrial bool) {
	switch {
	case isTrial && len(changes) == 0:
		con.Say("no grade would change")
	case isTrial:
		con.Say("the grades of %s would change:", console.Count(len(changes), "student"))
	case len(changes) == 0:
		con.Say("no grade has changed")
	default:
		con.Say("the grades of %s have changed:", console.Count(len(changes), "student"))
	}
	listChanges(con, changes, students)
}

// listChanges prints a line for each change, which the students with the same one share.
func listChanges(con *console.Console, changes []gradeChange, students int) {
	var texts []string
	names := map[string][]string{}
	for _, c := range changes {
		if names[c.text] == nil {
			texts = append(texts, c.text)
		}
		names[c.text] = append(names[c.text], c.name)
	}
	for _, text := range texts {
		who := strings.Join(names[text], ", ")
		if n := len(names[text]); n > 1 && n == students {
			who = fmt.Sprintf("all %d students", n)
		}
		con.Say("  %s: %s", who, text)
	}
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
