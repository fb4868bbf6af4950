package server

import (
	"errors"
	"net/http"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// accept makes a doubtful mark count (PUT), or no longer (DELETE). The parameter work may have the WorkID of the mark
// that the instructor has seen, so that the request does not cover what the student has submitted since.
func (s *Server) accept(w http.ResponseWriter, r *http.Request) {
	a := class.Acceptance{Student: r.PathValue("student"), Lab: r.PathValue("lab"), Exercise: r.PathValue("exercise")}
	e := Entry{Action: "accept", Actor: instructor, About: about(r), Address: address(r), Outcome: done, Detail: a.Lab + "/" + a.Exercise}
	if !s.options.Course.Covers(a.Lab+"/"+a.Exercise) && !s.hadExercise(a.Lab, a.Exercise) {
		s.fail(w, http.StatusUnprocessableEntity, "the server's catalogue has no "+a.Lab+"/"+a.Exercise+", so its points cannot count")
		return
	}
	if seen := r.URL.Query().Get("work"); seen != "" && s.markOf(a.Student, a.Lab, a.Exercise).WorkID() != seen {
		s.notCorrected(w, r, e, errOutdated)
		return
	}

	var err error
	if r.Method == http.MethodDelete {
		e.Action = "reject"
		err = s.store.Reject(r.Context(), a)
	} else {
		err = s.store.Accept(r.Context(), a, s.options.Now().UTC())
	}
	switch {
	case errors.Is(err, store.ErrNoStudent):
		s.fail(w, http.StatusNotFound, err.Error())
	case err != nil:
		s.broken(w, r, e, err)
	default:
		s.audit.add(e)
		s.catchUp(r.Context()) // the page loads itself next
		w.WriteHeader(http.StatusNoContent)
	}
}

// hadExercise reports whether any version of a lecturer's lab has an exercise.
func (s *Server) hadExercise(lab, id string) bool {
	has := func(v board.Version) bool {
		return slices.ContainsFunc(v.Exercises, func(x board.Exercise) bool { return x.ID == id })
	}
	return slices.ContainsFunc(s.options.Course.Labs, func(l board.Lab) bool {
		return l.Slug == lab && slices.ContainsFunc(l.Versions, has)
	})
}
