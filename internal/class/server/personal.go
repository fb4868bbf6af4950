package server

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

func knowsPersonal(r *http.Request) bool { return r.Header.Get(class.PersonalHeader) != "" }

// tooOld returns what to tell a student whose program cannot ask the personal questions of a lab, or "" if it can or
// there are none. Released programs print only errors, so it has to be one, although the submission was stored.
func (s *Server) tooOld(r *http.Request, lab string) string {
	if knowsPersonal(r) {
		return ""
	}
	list, _ := s.store.Assignments(r.Context()) // after an error, the marks still say it
	for _, a := range list {
		if a.Personal && s.varies(a, lab) {
			return fmt.Sprintf("your ddsctl is too old for the personal questions of %s: update ddsctl, and answer the questions of %s again; your other results were saved",
				a.Name, lab)
		}
	}
	return ""
}

// varies reports whether an assignment has an exercise in a lab that can differ between students.
func (s *Server) varies(a class.Assignment, lab string) bool {
	return slices.ContainsFunc(s.exercises(lab), func(x board.Exercise) bool { return x.Varies && a.Has(lab, x.ID) })
}
