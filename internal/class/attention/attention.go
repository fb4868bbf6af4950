// Package attention writes the list of people whose grades the instructor should look at, each with the reason and with
// the commands that settle it. Package board decides what is on it. The import, the export and the instructor's page
// all show this one list.
package attention

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Kind is what is the matter with a grade.
type Kind string

// The kinds of findings.
const (
	Withheld   Kind = "withheld" // the points do not count
	Unproved   Kind = "unproved" // the points count, although there is a doubt
	Late       Kind = "late"
	Upload     Kind = "upload"     // it could not be used
	Missing    Kind = "missing"    // there is no work for an assignment that is over
	Removed    Kind = "removed"    // the lab has lost an exercise that had earned points
	Added      Kind = "added"      // an exercise came after the due time, or after the student's work
	Key        Kind = "key"        // the answer key has changed, and the grade is by the old one
	Withdrawn  Kind = "withdrawn"  // an open assignment has lost its lab
	Incomplete Kind = "incomplete" // a file of the source could not be sent
)

// Person is a student. Handle is the word that names only this student on a command line.
type Person struct{ ID, Name, Handle string }

// Finding is something about one student that needs attention.
type Finding struct {
	Reason
	// Exercises lists the exercises as LAB/EXERCISE.
	Exercises []string
	// Points are those that are withheld, unproved or lost, or that a corrected key would add.
	Points float64
	// Received is when late work counts.
	Received time.Time
	// IsIdle is set for the missing work of a student who has never handed in anything.
	IsIdle bool
	// Files are those of an upload.
	Files []string
	// Choices are offered besides those of the kind. They name no student.
	Choices []class.Choice
}

// Reason is what the findings of one entry have in common.
type Reason struct {
	Kind Kind
	Why  string
	// Assignment is that of late or missing work. Source is the archive that has late work, if it was in time by the
	// student's clock.
	Assignment, Source string
	// Grade is the points to set, if accepting the mark cannot make it count. Otherwise it is 0.
	Grade float64
	// Successor is the exercise that counts in place of a removed one, or "".
	Successor string
}

// line is a student's findings that have the same reason.
type line struct {
	Person
	Finding
}

// List collects the findings of a class.
type List struct {
	// Pending is the number of marks whose evidence has not been graded yet.
	Pending  int
	lines    []line
	students int
}

// Add adds a student of the class, with any number of findings.
func (l *List) Add(who Person, findings []Finding) {
	l.students++
	first := len(l.lines)
	for _, f := range findings {
		isSummed := f.Kind == Withheld || f.Kind == Unproved || f.Kind == Late
		i := slices.IndexFunc(l.lines[first:], func(other line) bool { return other.Reason == f.Reason })
		if i < 0 || !isSummed {
			l.lines = append(l.lines, line{who, f})
			continue
		}
		sum := &l.lines[first+i]
		sum.Exercises = slices.Concat(sum.Exercises, f.Exercises)
		sum.Points += f.Points
		if f.Received.After(sum.Received) {
			sum.Received = f.Received
		}
	}
}

// ByStudent returns an entry for each student and reason.
func (l *List) ByStudent() []class.Attention {
	list := []class.Attention{}
	for _, one := range l.lines {
		list = append(list, entry{lines: []line{one}}.written())
	}
	return l.withPending(list)
}

// ByReason returns an entry for each reason, which students share.
func (l *List) ByReason() []class.Attention {
	list := []class.Attention{}
	others := l.lines
	idle := slices.DeleteFunc(slices.Clone(l.lines), func(one line) bool { return !one.IsIdle })
	assignments := grouped(idle, func(one line) string { return one.Assignment })
	if len(assignments) > 1 {
		others = slices.DeleteFunc(slices.Clone(l.lines), func(one line) bool { return one.IsIdle })
	}
	for _, lines := range grouped(others, line.sharedBy) {
		list = append(list, l.entryOf(lines).written())
	}
	if len(assignments) > 1 {
		students := slices.CompactFunc(idle, func(a, b line) bool { return a.ID == b.ID })
		list = append(list, l.entryOf(students).writtenAsIdle(assignments))
	}
	return l.withPending(list)
}

func (l *List) entryOf(lines []line) entry {
	return entry{lines, len(lines) > 1 && len(lines) == l.students}
}

// sharedBy returns what lines have in common if the same commands settle them. Those for late work name its assignment,
// and the others their exercises.
func (l line) sharedBy() string {
	if l.Kind == Late {
		return fmt.Sprintf("%q", []string{string(Late), l.Assignment, l.Source})
	}
	return fmt.Sprintf("%#v %q %q", l.Reason, l.Exercises, l.Choices)
}

// grouped divides lines by a key, and keeps their order.
func grouped[K comparable](lines []line, key func(line) K) (groups [][]line) {
	positions := map[K]int{}
	for _, one := range lines {
		i, known := positions[key(one)]
		if !known {
			i, groups = len(groups), append(groups, nil)
			positions[key(one)] = i
		}
		groups[i] = append(groups[i], one)
	}
	return groups
}

func (l *List) withPending(list []class.Attention) []class.Attention {
	if l.Pending == 0 {
		return list
	}
	return append(list, class.Attention{
		Kind: "pending", What: fmt.Sprintf("grades that count, but are not checked yet: %d", l.Pending),
		Why:     "the server is still grading their evidence",
		Choices: []class.Choice{Choice("to look again in a minute", "export")},
	})
}
