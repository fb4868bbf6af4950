// Package attempts says which attempts at a task an instructor can read, for the command line and the pages.
package attempts

import "github.com/ddsctl/ddsctl/internal/class/board"

// Attempt is one version of a student's files.
type Attempt struct {
	board.Attempt
	// IsLater is set for one that came after the attempt that has earned the grade.
	IsLater bool
	// IsGraded is set for the one that has earned the grade.
	IsGraded  bool
	isOverdue bool
}

// Of returns the attempt that has earned the points of a mark, and then the newest one, as far as they exist.
func Of(m board.Mark) (all []Attempt) {
	if m.Graded == nil && m.Later == nil && m.Evidence != "" { // the time of this evidence is not known
		m.Graded = &board.Attempt{Evidence: m.Evidence, Passed: true}
	}

	for _, a := range []*board.Attempt{m.Graded, m.Later} {
		if a != nil {
			isOverdue := m.Due != nil && a.Received.After(*m.Due)
			all = append(all, Attempt{
				Attempt: *a, IsLater: len(all) > 0, IsGraded: a == m.Graded, isOverdue: isOverdue,
			})
		}
	}
	return all
}

// Result describes an attempt in a few words, such as "later version, not passed".
func (a Attempt) Result() string {
	result := "not passed"
	switch {
	case a.Passed:
		result = "passed"
	case a.IsGraded:
		result = "passed in part"
	}

	if a.IsLater {
		result = "later version, " + result
	}
	if a.isOverdue {
		result += ", after the due date"
	}
	return result
}
