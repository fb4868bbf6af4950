package board

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attention"
)

// This file finds the points that a student has missed because an exercise came too late: after the due time, or after
// the student's work.

// offeredAt returns the version in a lab's history that students had at a time.
func offeredAt(history []Version, at time.Time) Version {
	then := history[0]
	for _, v := range history {
		if !v.Since.After(at) {
			then = v
		}
	}
	return then
}

// isAddedAfter reports whether a lab has got an exercise after a time, and not in place of another one.
func (c Course) isAddedAfter(x exerciseID, due time.Time) bool {
	history := c.history(x.lab)
	if due.IsZero() || len(history) < 2 {
		return false
	}
	then := offeredAt(history, due)
	return !then.has(x.id) && len(renamings(then, history[len(history)-1])) == 0
}

// lastWorkFor returns when a student last tried an exercise of an assignment, or zero.
func (b *Board) lastWorkFor(s *student, a class.Assignment) (last time.Time) {
	for _, lab := range b.labsOf(a) {
		for id, r := range s.labs[lab] {
			if !a.Includes(lab, id) {
				continue
			}
			last = latest(last, latest(r.best.received, r.finished.received))
			for _, try := range r.failed {
				last = latest(last, try.at)
			}
		}
	}
	return last
}

// hasUsed reports whether a student's evidence or answers name a version of a lab.
func (s *student) hasUsed(lab string, v Version) bool {
	for _, r := range s.labs[lab] {
		if r.proof.exists() && r.proof.LabVersion == v.Name {
			return true
		}
		for a := range r.answers {
			if a.version == v.Name {
				return true
			}
		}
	}
	return false
}

// predates reports whether a student has done all work for an assignment before an exercise was a part of it, or with
// a version of the lab that lacks the exercise.
func (b *Board) predates(s *student, a class.Assignment, x exerciseID) bool {
	last := b.lastWorkFor(s, a)
	if last.IsZero() || s.labs[x.lab][x.id] != nil {
		return false
	}
	if history := b.course.history(x.lab); len(history) > 1 {
		then := offeredAt(history, last)
		for _, v := range history {
			if s.hasUsed(x.lab, v) {
				then = v
			}
		}
		if !then.has(x.id) {
			return len(renamings(then, history[len(history)-1])) == 0
		}
	}
	return last.Before(a.Added[x.lab+"/"+x.id])
}

// addedFindings returns the findings for such points in an assignment, unless the student still has time.
func (b *Board) addedFindings(s *student, a class.Assignment, marks []Mark, now time.Time) (list []attention.Finding) {
	isEdited := func(lab string) bool { return len(b.course.history(lab)) > 1 }
	due := a.DueFor(s.Student)
	if due.After(now) || (len(a.Added) == 0 && !slices.ContainsFunc(b.labsOf(a), isEdited)) {
		return nil
	}
	for _, at := range b.exercisesIn(a) {
		x, _ := b.course.exercise(at.lab, at.id)
		m := markAmong(marks, at.lab, at.id)
		isDecided := m.Set || b.isAccepted(place{s.ID, at.lab, at.id}, time.Time{})
		switch {
		case x.Optional || m.Points >= float64(x.Worth) || m.doubtful() || isDecided:
		case b.course.isAddedAfter(at, due):
			list = append(list, b.addedFinding(a, at, m.Points, "after "+a.Name+" was due"))
		case b.predates(s, a, at):
			list = append(list, b.addedFinding(a, at, m.Points, "after the version of "+a.Name+" that was worked on"))
		}
	}
	return list
}

func (b *Board) addedFinding(a class.Assignment, at exerciseID, earned float64, when string) attention.Finding {
	x, _ := b.course.exercise(at.lab, at.id)
	name := at.lab + "/" + at.id
	f := attention.Finding{Exercises: []string{name}, Points: float64(x.Worth) - earned,
		Kind: attention.Added, Why: "the exercise was added " + when}
	var others []string
	for _, other := range b.exercisesIn(a) {
		if other != at && !b.course.isAddedAfter(other, a.Due) {
			others = append(others, other.lab+"/"+other.id)
		}
	}
	if len(others) > 0 {
		keep := append(others, "--name", a.Name)
		f.Choices = append(f.Choices, attention.Choice("to leave it out of "+a.Name, "assign", keep...))
	}
	f.Choices = append(f.Choices, attention.Choice("to give everybody its points", "mark",
		"--all", name, fmt.Sprint(x.Worth), "--reason", "added later"))
	return f
}
