package server

import (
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

const maxAssignment = 256 << 10 // size of an assignment as JSON, in bytes

// rule applies the class itself and the instructor's decisions to a board.
func rule(b *board.Board, c store.Change) {
	switch {
	case c.Class != nil:
		b.Made(c.Class.Made)
	case c.Assigned != nil:
		b.Assign(*c.Assigned)
	case c.Unassigned != "":
		b.Unassign(c.Unassigned)
	case c.Accepted != nil:
		b.Accept(*c.Accepted, true)
	case c.Rejected != nil:
		b.Accept(*c.Rejected, false)
	case c.Regrades != nil:
		b.Regrade(*c.Regrades)
	case c.SetForAll != nil:
		b.SetMarksForAll(*c.SetForAll)
	case c.Set != nil:
		b.SetMarks(c.Set.Student, c.Set.History)
	}
}

func (s *Server) assignments(w http.ResponseWriter, r *http.Request) {
	list, err := s.store.Assignments(r.Context())
	if err != nil {
		s.broken(w, r, Entry{Action: "assignments", Actor: instructor}, err)
		return
	}
	s.answer(w, list)
}

func (s *Server) assign(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "assign", Actor: instructor, Address: address(r), Outcome: done}
	var a class.Assignment
	err := read(w, r, maxAssignment, &a)
	if err == nil {
		err = a.Check()
	}
	if err == nil && a.Name != r.PathValue("name") {
		err = fmt.Errorf("%w request: the name in the path differs from the one in the assignment", class.ErrMalformed)
	}
	if err != nil {
		s.malformed(w, r, e, err)
		return
	}
	e.Detail = a.Name
	others, err := s.store.Assignments(r.Context())
	if err != nil {
		s.broken(w, r, e, err)
		return
	}

	var old class.Assignment
	a.Added = nil
	if i := slices.IndexFunc(others, func(o class.Assignment) bool { return o.Name == a.Name }); i >= 0 {
		old = others[i]
	}
	a = a.Replacing(old)
	if a.Excused == nil {
		a.Excused = old.Excused
	}
	if old.Name != "" {
		a.Added = s.addedTo(old, a)
	}

	if err := s.assignable(a, others); err != nil {
		s.fail(w, http.StatusUnprocessableEntity, err.Error())
		return
	}
	kept, err := s.store.Assign(r.Context(), a)
	switch {
	case errors.Is(err, store.ErrAssignmentChanged):
		s.fail(w, http.StatusConflict, err.Error())
		return
	case err != nil:
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)
	s.answer(w, kept)
}

// addedTo returns Assignment.Added for the next state of an assignment.
func (s *Server) addedTo(old, next class.Assignment) map[string]time.Time {
	added := map[string]time.Time{}
	for _, name := range next.Exercises {
		lab, _, _ := strings.Cut(name, "/")
		for _, x := range s.exercises(lab) {
			since := old.Added[lab+"/"+x.ID]
			if !old.Includes(lab, x.ID) {
				since = s.options.Now().UTC()
			}
			if next.Includes(lab, x.ID) && !since.IsZero() {
				added[lab+"/"+x.ID] = since
			}
		}
	}
	return added
}

// assignable returns an error if the server does not know an exercise of an assignment, or if it belongs to another
// assignment, which may be due at another time.
func (s *Server) assignable(a class.Assignment, others []class.Assignment) error {
	for _, name := range a.Exercises {
		hadIt := func(old class.Assignment) bool { return old.Name == a.Name && slices.Contains(old.Exercises, name) }
		if !s.has(name) && !slices.ContainsFunc(others, hadIt) { // its lab may have lost it since
			return fmt.Errorf("the server's catalogue has no %s; for a lab of your own, add --labs FOLDER, "+
				"or restart the server with it", name)
		}
		lab, _, _ := strings.Cut(name, "/")
		for _, other := range others {
			for _, x := range s.exercises(lab) {
				if other.Name != a.Name && a.Includes(lab, x.ID) && other.Includes(lab, x.ID) {
					return fmt.Errorf("%s/%s already belongs to the assignment %s", lab, x.ID, other.Name)
				}
			}
		}
	}
	return nil
}

// has reports whether the class has a lab or an exercise. A lecturer's lab without exercises is not in the course, but
// students get it only if it is assigned.
func (s *Server) has(name string) bool {
	isIt := func(o class.Offer) bool { return o.Lab == name }
	return s.options.Course.Covers(name) || slices.ContainsFunc(s.options.Offers, isIt)
}

func (s *Server) unassign(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "unassign", Actor: instructor, Address: address(r), Outcome: done}
	switch err := s.store.Unassign(r.Context(), r.PathValue("name")); {
	case errors.Is(err, store.ErrNoAssignment):
		s.fail(w, http.StatusNotFound, err.Error())
	case err != nil:
		s.broken(w, r, e, err)
	default:
		e.Detail = r.PathValue("name")
		s.audit.add(e)
		w.WriteHeader(http.StatusNoContent)
	}
}
