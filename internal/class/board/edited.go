package board

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attention"
)

// This file finds the grades that an edit of a lecturer's lab has lowered or outdated. None of them is doubtful,
// because the `class accept` that settles them would also make a doubtful mark count.

// history returns the versions of a lab that have exercises, the oldest first. A withdrawn lab keeps its last ones.
func (c Course) history(lab string) []Version {
	l, _ := c.lab(lab)
	return slices.DeleteFunc(slices.Clone(l.Versions), func(v Version) bool { return len(v.Exercises) == 0 })
}

func (v Version) has(id string) bool {
	return slices.ContainsFunc(v.Exercises, func(e Exercise) bool { return e.ID == id })
}

// without returns the exercises that another version lacks.
func (v Version) without(other Version) []Exercise {
	return slices.DeleteFunc(slices.Clone(v.Exercises), func(e Exercise) bool { return other.has(e.ID) })
}

// renamings returns the exercises that seem to have replaced others, by the old ID: as many have come as have gone, and
// in their order, they have the same kind and points. It only decides which commands are suggested.
func renamings(then, now Version) map[string]Exercise {
	gone, come := then.without(now), now.without(then)
	found := map[string]Exercise{}
	if slices.EqualFunc(gone, come, func(a, b Exercise) bool { return a.Kind == b.Kind && a.Worth == b.Worth }) {
		for i, old := range gone {
			found[old.ID] = come[i]
		}
	}
	return found
}

// removedFinding returns the finding for points that would count if their lab still had the exercise. marks are all
// those of the student.
func (b *Board) removedFinding(m Mark, r *result, marks []Mark) (f attention.Finding, found bool) {
	a, isAssigned := b.assigned.find(m.Lab, m.Exercise)
	_, isCurrent := b.course.exercise(m.Lab, m.Exercise)
	if isCurrent || m.Points == 0 || m.doubtful() || m.Excused || !isAssigned && len(b.assigned) > 0 {
		return f, false
	}
	history := b.course.history(m.Lab)
	last := len(history) - 1
	for last >= 0 && !history[last].has(m.Exercise) {
		last--
	}
	if last < 0 || last == len(history)-1 {
		return f, false
	}
	if b.isAccepted(place{m.Student, m.Lab, m.Exercise}, latest(r.changed(), history[last+1].Since)) {
		return f, false
	}
	f.Points = m.Points
	f.Reason = attention.Reason{Kind: attention.Removed, Why: "the lab no longer has this exercise"}
	f.Choices = []class.Choice{
		attention.Choice("when the lab in FOLDER has the exercise again", "assign", "--labs", "FOLDER"),
	}
	next, isRenamed := renamings(history[last], history[len(history)-1])[m.Exercise]
	if !isRenamed {
		return f, true
	}
	f.Why += "; it seems to be called " + next.ID + " now"
	f.Points = cents(m.Points * float64(next.Worth) / float64(max(1, m.Worth)))
	if !b.counts(m.Lab, next.ID) {
		arguments := slices.Concat(a.Exercises, []string{m.Lab + "/" + next.ID, "--name", a.Name})
		f.Choices = append(f.Choices, attention.Choice("to assign it, before you move points", "assign", arguments...))
		return f, true
	}
	f.Successor = m.Lab + "/" + next.ID
	return f, markAmong(marks, m.Lab, next.ID).reliable() < f.Points
}

// markAmong returns the mark for an exercise, or the zero value.
func markAmong(marks []Mark, lab, id string) Mark {
	if i := slices.IndexFunc(marks, func(m Mark) bool { return m.Lab == lab && m.Exercise == id }); i >= 0 {
		return marks[i]
	}
	return Mark{}
}

// keyFinding returns the finding for a mark that `class regrade` would change.
func (b *Board) keyFinding(s *student, m Mark) (f attention.Finding, found bool) {
	at, r := place{s.ID, m.Lab, m.Exercise}, s.labs[m.Lab][m.Exercise]
	history := b.course.history(m.Lab)
	if x, _ := b.course.exercise(m.Lab, m.Exercise); !x.hasKey() || len(history) < 2 || m.doubtful() {
		return f, false
	}
	by := func(v Version) class.Regrade {
		return class.Regrade{Lab: m.Lab, Exercise: m.Exercise, LabVersion: v.Name, Time: v.Since}
	}
	pointsBy := func(v Version) float64 { return b.mark(s, m.Lab, m.Exercise, b.regraded(at, by(v), r)).reliable() }
	first := len(history) - 1 // of the versions with today's key
	differs := func(a answer) bool { return b.course.gradedBy(by(history[first]), a).isRight(m.Lab, a) != a.Right }
	if !m.Regraded && !slices.ContainsFunc(b.answersOf(at, r), differs) {
		return f, false
	}
	points := pointsBy(history[first])
	if points == m.reliable() {
		return f, false
	}
	for first > 0 && history[first-1].has(m.Exercise) && pointsBy(history[first-1]) == points {
		first--
	}
	f.Reason = attention.Reason{Kind: attention.Key, Why: "the answer key has changed, and the old one was applied"}
	f.Points = cents(points - m.reliable())
	return f, !b.isAccepted(at, latest(r.changed(), history[first].Since))
}

// withdrawnFindings returns the labs that a student can no longer get, although their assignment is open.
func (b *Board) withdrawnFindings(s *student, a class.Assignment, now time.Time) (list []attention.Finding) {
	if !a.Due.IsZero() && !a.DueFor(s.Student).After(now) {
		return nil
	}
	for _, slug := range b.labsOf(a) {
		l, _ := b.course.lab(slug)
		if len(l.Versions) == 0 || len(l.Versions[len(l.Versions)-1].Exercises) > 0 {
			continue
		}
		f := attention.Finding{Kind: attention.Withdrawn, Assignment: a.Name,
			Why:     "it is still open, but the class no longer offers your lab " + slug,
			Choices: []class.Choice{attention.Choice("when FOLDER has the lab again", "assign", "--labs", "FOLDER")}}
		if a.Due.IsZero() || a.Due.After(now) { // otherwise only extensions are left
			since := l.Versions[len(l.Versions)-1].Since.Format(time.RFC3339Nano)
			f.Choices = append(f.Choices, attention.Choice("to end it", "assign", "--name", a.Name, "--due", since))
		}
		list = append(list, f)
	}
	return list
}
