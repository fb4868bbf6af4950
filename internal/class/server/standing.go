package server

import (
	"fmt"
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// standingRules responds with the standing extensions and the marks for all students.
func (s *Server) standingRules(w http.ResponseWriter, r *http.Request) {
	rules, err := s.store.Standing(r.Context())
	if err != nil {
		s.broken(w, r, Entry{Action: "standing", Actor: instructor}, err)
		return
	}

	s.answer(w, standing.Rules{
		Extensions: append([]standing.Extension{}, rules.Extensions...),
		Marks:      append([]standing.Mark{}, rules.Marks...),
	})
}

// extendAll changes the standing extensions that a request lists, and responds with all of them.
func (s *Server) extendAll(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "extend-all", Actor: instructor, Address: address(r), Outcome: done}
	var changes []class.Extension
	if err := read(w, r, maxAssignment, &changes); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	if err := checkStanding(changes); err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	all, err := s.store.ExtendAll(r.Context(), changes...)
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	if len(changes) > 0 {
		s.audit.add(e)
	}
	s.answer(w, all)
}

func checkStanding(changes []class.Extension) error {
	for _, e := range changes {
		if _, err := assign.Time(e.Standing, time.UTC); err == nil || (e.Student == "") == (e.Group == "") {
			return refusef("a standing extension needs a student or a group, and a duration such as 2d")
		}
		if _, err := assign.Later(e.Standing, time.Time{}, time.UTC); err != nil && e.Standing != standing.Withdrawn {
			return refusalError{err}
		}
	}
	return nil
}

// markAll sets a mark for all present and future students.
func (s *Server) markAll(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "mark", Actor: instructor, Address: address(r), Outcome: done}
	var m class.SetMark
	if err := readMark(w, r, &m); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	m.Lab = r.PathValue("lab")
	m.Exercise = r.PathValue("exercise")

	if m.Comment != nil {
		s.notCorrected(w, r, e, refusef("a comment is about the work of one student"))
		return
	}

	m, err := s.completed(m)
	if err == nil {
		err = s.store.ChangeStandingMarks(r.Context(), func(history []standing.Mark) ([]standing.Mark, error) {
			return append(history, standing.Mark{SetMark: m}), nil
		})
	}
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}

	e.Detail = fmt.Sprintf("%s/%s to %g of %d points for everybody: %s", m.Lab, m.Exercise, m.Points, m.Worth, m.Reason)
	s.audit.add(e)
	w.WriteHeader(http.StatusNoContent)
}
