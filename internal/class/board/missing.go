package board

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attention"
)

// missingFindings returns the assignments that are over for a student who has no work for them.
func (b *Board) missingFindings(s *student, now time.Time) (list []attention.Finding) {
	for _, a := range b.assigned {
		isOver := !a.Due.IsZero() && a.DueFor(s.Student).Before(now)
		isDecided := a.Excuses(s.Student) || slices.Contains(strings.Fields(s.WithoutWork), a.Name)
		if !isOver || isDecided || s.hasResult(a, (*result).isWork) || !b.needsWork(s, a) {
			continue
		}
		list = append(list, attention.Finding{
			Kind: attention.Missing, Assignment: a.Name, Why: b.whyMissing(s, a),
			IsIdle:  len(s.seen) == 0 && len(b.unusableUploads(s)) == 0,
			Choices: []class.Choice{attention.Choice("when you have a FILE with the work", "import", "FILE")},
		})
	}
	return list
}

// hasResult reports whether a student has a result in an assignment that meets a condition.
func (s *student) hasResult(a class.Assignment, meets func(*result) bool) bool {
	for lab, done := range s.labs {
		for id, r := range done {
			if a.Includes(lab, id) && meets(r) {
				return true
			}
		}
	}
	return false
}

// isWork reports whether the student has attempted the exercise. Reading its hints or its answer is not work.
func (r *result) isWork() bool {
	return r.state.Attempts > 0 || r.state.Points > 0 || r.finished.exists() || r.lastFailed.Evidence != ""
}

// needsWork reports whether an assignment has an exercise that counts, and whose points the instructor has not set.
func (b *Board) needsWork(s *student, a class.Assignment) bool {
	return slices.ContainsFunc(b.exercisesIn(a), func(x exerciseID) bool {
		_, isSet := b.setMark(s, x)
		return !isSet && b.counts(x.lab, x.id)
	})
}

// exercisesIn returns the exercises that an assignment has now.
func (b *Board) exercisesIn(a class.Assignment) (list []exerciseID) {
	for _, lab := range b.labsOf(a) {
		for _, id := range b.exercises(lab) {
			if a.Includes(lab, id) {
				list = append(list, exerciseID{lab, id})
			}
		}
	}
	return list
}

// whyMissing says what a student has handed in instead of the work for an assignment.
func (b *Board) whyMissing(s *student, a class.Assignment) string {
	var previous time.Time // the due time of the assignment before it
	for _, other := range b.assigned {
		if other.Due.Before(a.Due) {
			previous = latest(previous, other.Due)
		}
	}
	switch {
	case len(b.unusableUploads(s)) > 0:
		return "the upload could not be used"
	case s.hasResult(a, func(*result) bool { return true }):
		return "an exercise was opened, but none was attempted"
	case s.Uploaded.After(a.Due):
		return "the upload that you imported on " + s.Uploaded.Local().Format(time.DateOnly) +
			" has only other work, so it may be an older file"
	case s.last.After(previous):
		return "only other work was handed in"
	}
	return "nothing was handed in"
}
