package server

import (
	"errors"
	"net/http"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/board"
	"github.com/ddsctl/ddsctl/scenarios/class/store"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// sourcePage is the data of the page with the files that passed a task or a stage.
type sourcePage struct {
	Class   string
	Mark    board.Mark
	Files   []exercise.SourceFile
	Problem string // why there are no files
}

// sourceView shows the source in the evidence of a student's mark.
func (s *Server) sourceView(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	out := sourcePage{Class: s.live.kept().Name, Problem: "no source was submitted for this exercise"}
	marks := s.live.summary().marks
	i := slices.IndexFunc(marks, func(m board.Mark) bool {
		return m.Student == r.PathValue("student") && m.Lab == r.PathValue("lab") && m.Exercise == r.PathValue("exercise") && m.Evidence != ""
	})
	if i < 0 {
		s.render(w, http.StatusNotFound, "source.html", out)
		return
	}
	out.Mark = marks[i]
	e := Entry{Action: "source", Actor: instructor, About: about(r), Address: address(r)}
	compressed, err := s.store.Evidence(r.Context(), out.Mark.Student, out.Mark.Lab, out.Mark.Exercise, out.Mark.Evidence)
	if err != nil && !errors.Is(err, store.ErrNoEvidence) {
		s.broken(w, r, e, err)
		return
	}
	var text []byte
	if err == nil {
		text, err = class.Unpack(compressed, out.Mark.Evidence)
	}
	if err == nil {
		out.Files, err = exercise.SourceIn(text)
	}
	if err != nil {
		out.Problem = err.Error()
		s.render(w, http.StatusNotFound, "source.html", out)
		return
	}
	e.Outcome = done
	s.audit.add(e)
	s.render(w, http.StatusOK, "source.html", out)
}
