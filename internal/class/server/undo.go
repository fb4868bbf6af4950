package server

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// An undo takes effect once, however often it is sent. Its query names the mark in one of three ways:
//
//   - set=ID is that mark.
//   - points=P is the mark that applies, if it has those points, and the marks directly before it that have them too.
//   - Otherwise, it is the mark that applies, unless an earlier undo has restored it.

// undoable is the set marks in an exercise, for one student or for all.
type undoable struct {
	place // student is "" for all
	// applying returns the mark that applies, or nil.
	applying func(context.Context) (*class.SetMark, error)
	// remove takes a mark back. It returns errOutdated if that mark no longer applies.
	remove func(context.Context, class.SetMark) error
}

var errNoMark = errors.New("no grade was set")

// undo takes back the marks that a query names. It returns errNoMark if none applies.
func (s *Server) undo(ctx context.Context, marks undoable, query url.Values) (undone class.Undone, err error) {
	m, err := marks.applying(ctx)
	if err != nil {
		return undone, err
	}
	if err := checkNamed(m, query); err != nil {
		return undone, err
	}

	for {
		if err := s.noteUndo(ctx, marks.student, *m, query.Has("set") || query.Has("points")); err != nil {
			return undone, err
		}
		if err := marks.remove(ctx, *m); err != nil {
			return undone, err
		}
		undone.Marks = append(undone.Marks, *m)

		m, err = marks.applying(ctx)
		if err != nil || !query.Has("points") || checkNamed(m, query) != nil {
			undone.Restored = m
			return undone, err
		}
	}
}

// checkNamed returns an error if a query does not name the mark that applies, which may be nil.
func checkNamed(m *class.SetMark, query url.Values) error {
	switch {
	case query.Has("set") && (m == nil || m.ID() != query.Get("set")):
		return conflictf("this grade is already undone or was replaced")
	case m == nil:
		return errNoMark
	case !query.Has("points"):
		return nil
	}

	if points, err := strconv.ParseFloat(query.Get("points"), 64); err != nil || points != m.Points {
		return conflictf("nothing was undone, because the grade is %s, not %.20s", m, query.Get("points"))
	}
	return nil
}

// noteUndo records that a mark is about to be taken back. Unless the request has named the mark, it refuses one that
// the previous undo has restored.
func (s *Server) noteUndo(ctx context.Context, student string, m class.SetMark, isNamed bool) error {
	return s.store.ChangeUndos(ctx, student, func(undos []store.Undo) ([]store.Undo, error) {
		next := store.Undo{Mark: m, Time: s.options.Now().UTC()}
		i := slices.IndexFunc(undos, func(u store.Undo) bool {
			return u.Mark.Lab == m.Lab && u.Mark.Exercise == m.Exercise
		})
		if i < 0 {
			return append(undos, next), nil
		}

		last := undos[i]
		isRestored := m.Time.Before(last.Time) && m.ID() != last.Mark.ID() // else that undo was interrupted
		if isRestored && !isNamed {
			return nil, conflictf("the grade %s is already undone; to undo the earlier grade %s too, "+
				"write its points after the exercise: %s/%s %g --undo", last.Mark, m, m.Lab, m.Exercise, m.Points)
		}
		undos[i] = next
		return undos, nil
	})
}

// undoMark takes back the mark that applies to a student: their own, or the one for all students. The comment stays.
func (s *Server) undoMark(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "undo-mark", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	at := placeOf(r)
	var undone class.Undone
	_, effect, err := s.changeMarks(r.Context(), at, func() (err error) {
		undone, err = s.undo(r.Context(), s.marksOf(at), r.URL.Query())
		return err
	})
	if errors.Is(err, errNoMark) {
		err = refusef("no grade was set for %.64s/%.64s, or it is already undone", at.lab, at.exercise)
	}
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	e.Detail = inWords(effect) + ", instead of " + undone.Marks[0].String()
	s.audit.add(e)
	s.catchUp(r.Context()) // the page loads itself next
	s.answer(w, undone)
}

func (s *Server) marksOf(at place) undoable {
	applying := func(ctx context.Context) (*class.SetMark, error) {
		one, err := s.studentBoard(ctx, at.student)
		if _, isKnown := one.Student(at.student); err == nil && !isKnown {
			err = store.ErrNoStudent
		}
		return at.feedbackIn(one).Grade, err
	}
	remove := func(ctx context.Context, m class.SetMark) error { return s.removeMark(ctx, at.student, m) }
	return undoable{at, applying, remove}
}

// removeMark deletes a student's own mark, or exempts the student from a mark for all students.
func (s *Server) removeMark(ctx context.Context, id string, m class.SetMark) error {
	one, err := s.studentBoard(ctx, id)
	if err != nil {
		return err
	}
	who, _ := one.Student(id)
	record := one.SetIn(id, m.Lab, m.Exercise)
	own := class.SetMark{Lab: m.Lab, Exercise: m.Exercise, Time: one.SetAt(record, m.Lab, m.Exercise)}

	isForAll := false
	err = s.store.ChangeStandingMarks(ctx, func(history []standing.Mark) ([]standing.Mark, error) {
		i := standing.Applying(history, who, own)
		if isForAll = i >= 0; !isForAll {
			return history, nil
		}
		if history[i].ID() != m.ID() {
			return nil, errOutdated
		}
		history[i].Except = append(history[i].Except, id)
		return history, nil
	})
	if isForAll || err != nil {
		return err
	}

	return s.store.ChangeMarks(ctx, record, func(history []class.SetMark) ([]class.SetMark, error) {
		i := lastLike(history, m)
		if i < 0 || history[i].ID() != m.ID() {
			return nil, errOutdated
		}
		return slices.Delete(history, i, i+1), nil
	})
}

// undoMarkAll takes back the last mark for all students in an exercise.
func (s *Server) undoMarkAll(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "undo-mark", Actor: instructor, Address: address(r), Outcome: done}
	at := placeOf(r)
	undone, err := s.undo(r.Context(), s.marksForAll(at), r.URL.Query())
	if errors.Is(err, errNoMark) {
		err = refusef("%.64s/%.64s has no grade for all students, so there is nothing to undo", at.lab, at.exercise)
	}
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	e.Detail = at.lab + "/" + at.exercise + " for everybody: " + undone.Marks[0].String()
	s.audit.add(e)
	s.answer(w, undone)
}

func (s *Server) marksForAll(at place) undoable {
	last := func(history []standing.Mark) int {
		return standing.Applying(history, class.Student{}, class.SetMark{Lab: at.lab, Exercise: at.exercise})
	}
	applying := func(ctx context.Context) (*class.SetMark, error) {
		rules, err := s.store.Standing(ctx)
		if i := last(rules.Marks); i >= 0 {
			return &rules.Marks[i].SetMark, err
		}
		return nil, err
	}
	remove := func(ctx context.Context, m class.SetMark) error {
		return s.store.ChangeStandingMarks(ctx, func(history []standing.Mark) ([]standing.Mark, error) {
			i := last(history)
			if i < 0 || history[i].ID() != m.ID() {
				return nil, errOutdated
			}
			return slices.Delete(history, i, i+1), nil
		})
	}
	return undoable{at, applying, remove}
}
