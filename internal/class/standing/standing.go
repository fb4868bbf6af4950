// Package standing has the instructor's decisions that also cover later students and later assignments.
package standing

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Rules are all standing decisions of a class. `class assign --all -o json` prints them, so their JSON must stay
// compatible.
type Rules struct {
	Extensions []Extension `json:"extensions"`
	Marks      []Mark      `json:"marks"` // the oldest first
}

// IsEmpty reports whether there are no rules.
func (r Rules) IsEmpty() bool { return len(r.Extensions)+len(r.Marks) == 0 }

// Mark is a mark for every student. A mark that is set for one student afterwards replaces it.
type Mark struct {
	class.SetMark
	// Except has the IDs of the students for whom the instructor has taken it back.
	Except []string `json:"except,omitempty"`
}

// Applying returns the index of the mark that replaces a student's own mark in an exercise, or -1. If the student has
// none, own only names the exercise.
func Applying(history []Mark, who class.Student, own class.SetMark) int {
	for i, m := range slices.Backward(history) {
		isExcepted := func(id string) bool { return slices.Contains(m.Except, id) }
		isSameExercise := m.Lab == own.Lab && m.Exercise == own.Exercise
		if isSameExercise && m.Time.After(own.Time) && !slices.ContainsFunc(who.Records(), isExcepted) {
			return i
		}
	}
	return -1
}
