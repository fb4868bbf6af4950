package server

import (
	"context"
	"math"
	"net/http"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// feedback is a change to a student's grade, comment or both in one exercise. A part that is nil stays as it is.
type feedback struct {
	Grade   *grade  `json:"grade"`
	Comment *string `json:"comment"`
	// Seen is what the sender has read. Unless it is nil, a part is not replaced if it has changed since.
	Seen *seenFeedback `json:"seen"`
}

type grade struct {
	Points float64 `json:"points"`
	Reason string  `json:"reason"`
}

// seenFeedback identifies the grade and the comment in an exercise.
type seenFeedback struct {
	Grade   string `json:"grade"` // the ID, or "" if no grade is set
	Comment string `json:"comment"`
}

// storedFeedback is the content of the form for an exercise.
type storedFeedback struct {
	Grade   *class.SetMark `json:"grade"` // nil if none is set
	GradeID string         `json:"grade_id"`
	Comment string         `json:"comment"`
}

// place is an exercise of one student.
type place struct{ student, lab, exercise string }

func placeOf(r *http.Request) place {
	return place{r.PathValue("student"), r.PathValue("lab"), r.PathValue("exercise")}
}

func (p place) feedbackIn(b *board.Board) storedFeedback {
	stored := storedFeedback{Comment: b.Comment(p.student, p.lab, p.exercise)}
	if m, isSet := b.SetMark(p.student, p.lab, p.exercise); isSet {
		stored.Grade, stored.GradeID = &m, m.ID()
	}
	return stored
}

func (p place) pointsIn(b *board.Board) float64 {
	for _, m := range b.Marks(p.student) {
		if m.Lab == p.lab && m.Exercise == p.exercise {
			return m.Points
		}
	}
	return 0
}

// studentBoard reads one student from the store.
func (s *Server) studentBoard(ctx context.Context, id string) (*board.Board, error) {
	one := board.New(s.options.Course)
	return one, s.store.ReadStudent(ctx, id, fold(one))
}

// changeMarks runs a change to a student's exercise, and returns the result with its effect on the points.
func (s *Server) changeMarks(ctx context.Context, at place, change func() error,
) (now storedFeedback, effect class.MarkChange, err error) {
	before, err := s.studentBoard(ctx, at.student)
	if err != nil {
		return now, effect, err
	}
	if err := change(); err != nil {
		return now, effect, err
	}
	after, err := s.studentBoard(ctx, at.student)
	if err != nil {
		return now, effect, err
	}

	effect = class.MarkChange{
		Lab: at.lab, Exercise: at.exercise, Worth: s.worthOf(at.lab, at.exercise),
		Before: at.pointsIn(before), After: at.pointsIn(after),
	}
	return at.feedbackIn(after), effect, nil
}

// setMark sets a student's mark, comment or both, whatever they were before.
func (s *Server) setMark(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "mark", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	var m class.SetMark
	if err := readMark(w, r, &m); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	asked := feedback{Comment: m.Comment}
	if m.Comment == nil || m.Reason != "" || m.Points != 0 {
		asked.Grade = &grade{m.Points, m.Reason}
	}

	if _, err := s.giveFeedback(r.Context(), placeOf(r), asked, e); err != nil {
		s.notCorrected(w, r, e, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// saveFeedback stores the form of an exercise, and responds with its new content.
func (s *Server) saveFeedback(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "mark", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	var asked feedback
	if err := readMark(w, r, &asked); err != nil {
		s.malformed(w, r, e, err)
		return
	}

	now, err := s.giveFeedback(r.Context(), placeOf(r), asked, e)
	s.catchUp(r.Context()) // the page loads itself next, and must not go back to an earlier state
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}
	s.answer(w, now)
}

// giveFeedback stores all parts of a change or none, and adds them to the audit log.
func (s *Server) giveFeedback(ctx context.Context, at place, asked feedback, e Entry) (storedFeedback, error) {
	parts, err := s.partsOf(at, asked)
	if err != nil {
		return storedFeedback{}, err
	}
	now, effect, err := s.changeMarks(ctx, at, func() error { return s.addMarks(ctx, at, parts, asked.Seen) })
	if err != nil {
		return now, err
	}

	for _, m := range parts {
		e.Action, e.Detail = "mark", inWords(effect)+": "+m.Reason
		if m.Comment != nil {
			e.Action, e.Detail = "comment", m.Lab+"/"+m.Exercise+": "+*m.Comment
		}
		s.audit.add(e)
	}
	return now, nil
}

// partsOf checks a change, and returns its entries for the student's history.
func (s *Server) partsOf(at place, asked feedback) (parts []class.SetMark, err error) {
	if asked.Grade != nil {
		parts = append(parts, class.SetMark{Points: asked.Grade.Points, Reason: asked.Grade.Reason})
	}
	if asked.Comment != nil {
		parts = append(parts, class.SetMark{Comment: asked.Comment})
	}

	for i, m := range parts {
		m.Lab, m.Exercise = at.lab, at.exercise
		if parts[i], err = s.completed(m); err != nil {
			return nil, err
		}
	}
	return parts, nil
}

// worthOf returns what an exercise is worth now, or 0 if the course does not have it.
func (s *Server) worthOf(lab, id string) int {
	for _, x := range s.exercises(lab) {
		if x.ID == id {
			return x.Worth
		}
	}
	return 0
}

// completed checks a mark, and adds what the server sets.
func (s *Server) completed(m class.SetMark) (class.SetMark, error) {
	if m.Worth = s.worthOf(m.Lab, m.Exercise); m.Worth == 0 {
		return m, refusef("the class has no exercise %.64s/%.64s", m.Lab, m.Exercise)
	}
	if err := m.Check(); err != nil {
		return m, refusalError{err}
	}

	m.Points = math.Round(m.Points*100) / 100
	m.Time = s.options.Now().UTC()
	return m, nil
}

// addMarks stores marks and comments, except those that apply already. Otherwise a repeated request would have to be
// undone twice.
func (s *Server) addMarks(ctx context.Context, at place, parts []class.SetMark, seen *seenFeedback) error {
	return s.store.ChangeMarks(ctx, at.student, func(history []class.SetMark) ([]class.SetMark, error) {
		one, err := s.studentBoard(ctx, at.student) // if the history changes after this, the store calls again
		if err != nil {
			return nil, err
		}
		rules, err := s.store.Standing(ctx)
		if err != nil {
			return nil, err
		}

		for _, m := range parts {
			if err := seen.allows(m, at.feedbackIn(one)); err != nil {
				return nil, err
			}
			i := lastLike(history, m)
			isRepeated := i >= 0 && isSame(history[i], m)
			if isRepeated && m.Comment == nil { // unless a mark for all students has replaced it
				isRepeated = standing.Applying(rules.Marks, class.Student{ID: at.student}, history[i]) < 0
			}
			if !isRepeated {
				history = append(history, m)
			}
		}
		return history, nil
	})
}

// allows returns an error if a mark or a comment would replace a different one that the sender has not seen.
func (seen *seenFeedback) allows(m class.SetMark, stored storedFeedback) error {
	switch {
	case seen == nil:
	case m.Comment != nil:
		if stored.Comment != seen.Comment && stored.Comment != *m.Comment {
			return conflictf("the comment has changed in the meantime")
		}
	case stored.GradeID == seen.Grade:
	case stored.Grade == nil || !isSame(*stored.Grade, m):
		return conflictf("the grade has changed in the meantime")
	}
	return nil
}

// lastLike returns the index of the last mark in the exercise of m, or of the last comment if m is one. It may be -1.
func lastLike(history []class.SetMark, m class.SetMark) int {
	for i, old := range slices.Backward(history) {
		if old.Lab == m.Lab && old.Exercise == m.Exercise && (old.Comment == nil) == (m.Comment == nil) {
			return i
		}
	}
	return -1
}

// isSame reports whether two marks, or two comments, differ only in their time.
func isSame(a, b class.SetMark) bool {
	if a.Comment != nil {
		return *a.Comment == *b.Comment
	}
	a.Time = b.Time
	return a == b
}
