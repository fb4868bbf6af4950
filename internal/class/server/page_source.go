package server

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// sourcePage is the data of the page with a student's files for a task or a stage.
type sourcePage struct {
	Class    string
	Mark     board.Mark
	Versions []sourceVersion
}

// sourceVersion is the source of one attempt.
type sourceVersion struct {
	attempts.Attempt
	Files   []exercise.SourceFile
	Problem string // why there are no files
}

// sourceView shows the source that has earned a student's mark, and that of a later attempt.
func (s *Server) sourceView(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}

	out := sourcePage{Class: s.live.kept().Name}
	for _, m := range s.live.marks(r.PathValue("student")) {
		if m.Lab == r.PathValue("lab") && m.Exercise == r.PathValue("exercise") {
			out.Mark = m
		}
	}

	status := http.StatusNotFound
	e := Entry{Action: "source", Actor: instructor, About: about(r), Address: address(r)}
	for _, a := range attempts.Of(out.Mark) {
		version, err := s.sourceOf(r.Context(), out.Mark, a)
		if err != nil {
			s.broken(w, r, e, err)
			return
		}
		if version.Problem == "" {
			status = http.StatusOK
		}
		out.Versions = append(out.Versions, version)
	}

	if status == http.StatusOK {
		e.Outcome = done
		s.audit.add(e)
	}
	s.render(w, status, "source.html", out)
}

// sourceOf returns the files of an attempt. It returns an error only if the store fails.
func (s *Server) sourceOf(ctx context.Context, m board.Mark, a attempts.Attempt) (sourceVersion, error) {
	version := sourceVersion{Attempt: a}
	compressed, err := s.store.Evidence(ctx, m.Student, m.Lab, m.Exercise, a.Evidence)
	if err != nil && !errors.Is(err, store.ErrNoEvidence) {
		return version, err
	}

	var text []byte
	if err == nil {
		text, err = class.Unpack(compressed, a.Evidence)
	}
	if err == nil {
		version.Files, err = exercise.SourceIn(text)
	}
	if err != nil {
		version.Problem = err.Error()
	}
	return version, nil
}

// hasSource reports whether a mark has files to show.
func (s *Server) hasSource(m board.Mark) bool {
	return slices.ContainsFunc(attempts.Of(m), func(a attempts.Attempt) bool {
		if s.judges != nil {
			if judged, known := s.judges.Known(m.Lab, m.Exercise, a.Evidence); known {
				return judged.Source
			}
		}
		return !a.Passed && !a.IsGraded // such an attempt is never judged, and has nothing but source
	})
}
