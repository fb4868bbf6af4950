package server

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

const maxCorrection = 16 << 10 // size of a request, in bytes

// refusalError is the reason why a correction is not possible.
type refusalError struct{ error }

func refusef(format string, args ...any) error { return refusalError{fmt.Errorf(format, args...)} }

// errOutdated means that a request names a grade that no longer applies.
var errOutdated = errors.New("this grade has changed in the meantime, so nothing was done")

// notCorrected responds to a correction that has failed.
func (s *Server) notCorrected(w http.ResponseWriter, r *http.Request, e Entry, err error) {
	switch {
	case errors.As(err, new(refusalError)):
		s.fail(w, http.StatusUnprocessableEntity, err.Error())
	case errors.Is(err, errOutdated):
		s.fail(w, http.StatusConflict, err.Error())
	case errors.Is(err, store.ErrNoStudent):
		s.fail(w, http.StatusNotFound, err.Error())
	default:
		s.broken(w, r, e, err)
	}
}

// regrade grades the stored answers to questions again, or takes that back.
func (s *Server) regrade(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "regrade", Actor: instructor, Address: address(r), Outcome: done}
	var asked class.RegradeRequest
	if err := read(w, r, maxCorrection, &asked); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	plan := s.withRegrade
	if asked.Undo {
		e.Action, plan = "undo-regrade", withoutRegrade
	}
	var report class.Regraded
	err := s.store.ChangeRegrades(r.Context(), func(old []class.Regrade) ([]class.Regrade, error) {
		history, questions, err := plan(slices.Clone(old), asked.Exercises)
		if err != nil {
			return nil, err
		}
		whole, err := s.judgedBoard(r.Context())
		if err != nil {
			return nil, err
		}
		if err := whole.CheckRegrade(questions); err != nil && !asked.Undo {
			return nil, refusalError{err}
		}
		report = whole.Compare(history, questions)
		if asked.DryRun {
			return old, nil
		}
		return history, nil
	})
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}
	if !asked.DryRun {
		e.Detail = strings.Join(report.Exercises, " ")
		s.audit.add(e)
		for _, c := range report.Changes {
			e.About, e.Detail = c.Student, inWords(c)
			s.audit.add(e)
		}
	}
	s.answer(w, report)
}

func inWords(c class.MarkChange) string {
	return fmt.Sprintf("%s/%s from %g to %g of %d points", c.Lab, c.Exercise, c.Before, c.After, c.Worth)
}

// withRegrade adds the questions in some labs or exercises to the history of regradings, and also returns them.
func (s *Server) withRegrade(history []class.Regrade, names []string) (all, questions []class.Regrade, err error) {
	now := s.options.Now().UTC()
	for _, name := range names {
		found := s.options.Course.Questions(name, now)
		switch {
		case !s.options.Course.Covers(name):
			return nil, nil, refusef("the class has no %.140s", name)
		case len(found) == 0:
			return nil, nil, refusef("%s has no answer key: only questions with choices can be graded again, and "+
				"those about a number that your own answers file has; "+
				"`ddsctl class mark` sets a student's points", name)
		}
		for _, q := range found {
			if !slices.Contains(questions, q) {
				questions = append(questions, q)
			}
		}
	}
	for _, q := range questions {
		if !s.isRegraded(history, q) {
			history = append(history, q)
		}
	}
	return history, questions, nil
}

// isRegraded reports whether a question was graded again since its lab has last changed.
func (s *Server) isRegraded(history []class.Regrade, q class.Regrade) bool {
	var changed time.Time
	for _, l := range s.options.Course.Labs {
		if l.Slug == q.Lab && len(l.Versions) > 0 {
			changed = l.Versions[len(l.Versions)-1].Since
		}
	}
	return slices.ContainsFunc(history, func(old class.Regrade) bool {
		return old.Lab == q.Lab && old.Exercise == q.Exercise && !old.Time.Before(changed)
	})
}

// withoutRegrade removes the last regrading of each of some labs or exercises from the history, and returns its
// questions.
func withoutRegrade(history []class.Regrade, names []string) (rest, questions []class.Regrade, err error) {
	for _, name := range names {
		named := class.Assignment{Exercises: []string{name}}
		var last []class.Regrade
		for _, old := range slices.Backward(history) {
			if named.Has(old.Lab, old.Exercise) && (last == nil || old.Time.Equal(last[0].Time)) {
				last = slices.Insert(last, 0, old)
			}
		}
		if last == nil {
			return nil, nil, refusef("%.140s was not graded again, so there is nothing to undo", name)
		}
		history = slices.DeleteFunc(history, func(old class.Regrade) bool { return slices.Contains(last, old) })
		questions = append(questions, last...)
	}
	return history, questions, nil
}

// judgedBoard returns the whole class, after its evidence has been judged.
func (s *Server) judgedBoard(ctx context.Context) (*board.Board, error) {
	whole, err := s.readBoard(ctx)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, judgeTimeout)
	defer cancel()
	s.awaitJudgements(ctx)
	if ctx.Err() != nil {
		return nil, refusef("the server is still grading evidence; try again in a minute")
	}
	return whole, nil
}

// setMark sets a student's mark or comment (PUT), or takes a mark back (DELETE): the one whose ID is in the parameter
// set, or else the last one.
func (s *Server) setMark(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "mark", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	var m class.SetMark
	change := s.addMark
	if r.Method == http.MethodDelete {
		e.Action = "undo-mark"
		change = func(ctx context.Context, id string, m class.SetMark) error {
			return s.undoMark(ctx, id, m, r.URL.Query().Get("set"))
		}
	} else if err := read(w, r, maxCorrection, &m); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	m.Lab, m.Exercise = r.PathValue("lab"), r.PathValue("exercise")

	id := r.PathValue("student")
	before, after := board.New(s.options.Course), board.New(s.options.Course)
	err := s.store.ReadStudent(r.Context(), id, fold(before))
	if err == nil {
		err = change(r.Context(), id, m)
	}
	if err == nil {
		err = s.store.ReadStudent(r.Context(), id, fold(after))
	}
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	c := class.MarkChange{Lab: m.Lab, Exercise: m.Exercise, Worth: s.worthOf(m)}
	c.Before = pointsIn(before.Marks(id), m)
	c.After = pointsIn(after.Marks(id), m)
	e.Detail = inWords(c)
	switch {
	case m.Comment != nil:
		e.Action, e.Detail = "comment", m.Lab+"/"+m.Exercise+": "+*m.Comment
	case m.Reason != "":
		e.Detail += ": " + m.Reason
	}
	s.audit.add(e)
	w.WriteHeader(http.StatusNoContent)
}

func pointsIn(marks []board.Mark, of class.SetMark) float64 {
	for _, m := range marks {
		if m.Lab == of.Lab && m.Exercise == of.Exercise {
			return m.Points
		}
	}
	return 0
}

// worthOf returns what the exercise of a mark is worth now, or 0 if the course does not have it.
func (s *Server) worthOf(m class.SetMark) int {
	for _, x := range s.exercises(m.Lab) {
		if x.ID == m.Exercise {
			return x.Worth
		}
	}
	return 0
}

// completed checks a mark, and adds what the server sets.
func (s *Server) completed(m class.SetMark) (class.SetMark, error) {
	if m.Worth = s.worthOf(m); m.Worth == 0 {
		return m, refusef("the class has no exercise %.64s/%.64s", m.Lab, m.Exercise)
	}
	if err := m.Check(); err != nil {
		return m, refusalError{err}
	}

	m.Points = math.Round(m.Points*100) / 100
	m.Time = s.options.Now().UTC()
	return m, nil
}

// addMark stores a mark or a comment, unless the same one applies already. Otherwise a repeated request would have to
// be undone twice.
func (s *Server) addMark(ctx context.Context, id string, m class.SetMark) error {
	m, err := s.completed(m)
	if err != nil {
		return err
	}
	rules, err := s.store.Standing(ctx)
	if err != nil {
		return err
	}

	return s.store.ChangeMarks(ctx, id, func(history []class.SetMark) ([]class.SetMark, error) {
		i := lastLike(history, m)
		if i < 0 || !saysTheSame(history[i], m) {
			return append(history, m), nil
		}
		if m.Comment == nil && standing.Applying(rules.Marks, class.Student{ID: id}, history[i]) >= 0 {
			return append(history, m), nil // a mark for all students has replaced it
		}
		return history, nil
	})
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

func saysTheSame(a, b class.SetMark) bool {
	if a.Comment != nil {
		return *a.Comment == *b.Comment
	}
	a.Time = b.Time
	return a == b
}

// undoMark takes back the mark that applies to a student: their own, or the one for all students. If named is not
// "", it must be the ID of that mark.
func (s *Server) undoMark(ctx context.Context, id string, m class.SetMark, named string) error {
	one := board.New(s.options.Course)
	if err := s.store.ReadStudent(ctx, id, fold(one)); err != nil {
		return err
	}

	record := one.SetIn(id, m.Lab, m.Exercise)
	if who, known := one.Student(id); known {
		m.Time = one.SetAt(record, m.Lab, m.Exercise)
		if applied, err := s.except(ctx, who, m, named); applied || err != nil {
			return err
		}
	}

	return s.store.ChangeMarks(ctx, record, func(history []class.SetMark) ([]class.SetMark, error) {
		i := lastLike(history, m)
		switch {
		case named != "" && (i < 0 || history[i].ID() != named):
			return nil, errOutdated
		case i < 0:
			return nil, refusef("no grade was set for %.64s/%.64s, so there is nothing to undo", m.Lab, m.Exercise)
		}
		return slices.Delete(history, i, i+1), nil
	})
}
