package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

const maxCorrection = 16 << 10 // size of a request, in bytes

// refusalError is the reason why a correction is not possible.
type refusalError struct{ error }

func refusef(format string, args ...any) error { return refusalError{fmt.Errorf(format, args...)} }

// conflictError means that a request is about a grade or a comment that no longer applies.
type conflictError struct{ error }

func conflictf(format string, args ...any) error { return conflictError{fmt.Errorf(format, args...)} }

var errOutdated = conflictf("this grade has changed in the meantime")

// readMark reads a request with a grade or a comment.
func readMark(w http.ResponseWriter, r *http.Request, into any) error {
	err := read(w, r, maxCorrection, into)
	if _, isTooLarge := errors.AsType[*http.MaxBytesError](err); isTooLarge {
		return class.ErrTooLong
	}
	return err
}

// notCorrected responds to a correction that has failed.
func (s *Server) notCorrected(w http.ResponseWriter, r *http.Request, e Entry, err error) {
	switch {
	case errors.As(err, new(refusalError)):
		s.fail(w, http.StatusUnprocessableEntity, err.Error())
	case errors.As(err, new(conflictError)):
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
		history, questions, err := plan(slices.Clone(old), asked)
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
		if len(history) > len(old) {
			report.ID = history[len(old)].ID()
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
func (s *Server) withRegrade(history []class.Regrade, asked class.RegradeRequest,
) (all, questions []class.Regrade, err error) {
	now := s.options.Now().UTC()
	for _, name := range asked.Exercises {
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

// withoutRegrade removes one regrading of each of some labs or exercises from the history, and returns its questions.
func withoutRegrade(history []class.Regrade, asked class.RegradeRequest) (rest, questions []class.Regrade, err error) {
	undone, restored := map[int]bool{}, map[int]bool{} // by position in the history
	for _, name := range asked.Exercises {
		named, id, isFound := class.Assignment{Exercises: []string{name}}, asked.ID, false
		for i, old := range slices.Backward(history) {
			if !named.Has(old.Lab, old.Exercise) {
				continue
			}

			id = cmp.Or(id, old.ID())
			switch {
			case old.ID() == id && old.Restored && asked.ID == "":
				return nil, nil, conflictf("the last regrading of %s is already undone; to undo the one of %s too: "+
					"ddsctl class regrade %s --undo --id %s", name, old.Time.Format("2 Jan 15:04 MST"), name, id)
			case old.ID() == id:
				undone[i], isFound = true, true
			case isFound:
				restored[i] = true
			}
		}
		if id == "" {
			return nil, nil, refusef("%.140s was not graded again, so there is nothing to undo", name)
		}
	}
	if len(undone) == 0 {
		return nil, nil, conflictf("these exercises have no regrading %.20q, or it is already undone", asked.ID)
	}

	for i, old := range history {
		old.Restored = old.Restored || restored[i]
		if undone[i] {
			questions = append(questions, old)
		} else {
			rest = append(rest, old)
		}
	}
	return rest, questions, nil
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
