package server

import (
	"context"
	"encoding/json"
	"errors"
	"hash/fnv"
	"net/http"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/source"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/internal/class/taught"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// sourcePage is the data of the page with a student's files for a task or a stage.
type sourcePage struct {
	Class    string
	Student  string // the name, with its tag
	Mark     studentMark
	Version  uint64
	Stale    bool
	Versions []sourceVersion
}

// version identifies the page's content. With the version of the whole class, every submission of another student
// would add an entry about this source to the audit log.
func (p sourcePage) version() uint64 {
	hash := fnv.New64a()
	_ = json.NewEncoder(hash).Encode([]any{p.Student, p.Stale, p.Mark.Mark, p.Mark.Stored}) // a hash cannot fail
	return hash.Sum64()
}

// sourceVersion is the source of one attempt.
type sourceVersion struct {
	attempts.Attempt
	Files   []exercise.SourceFile
	Problem string // why there are no files
	// Failed are the checks that the attempt has failed.
	Failed []string
	// Changes are the differences to the files that students start with. IsOutdated is set if the lab has changed since
	// the attempt.
	Changes    []change
	IsOutdated bool
}

// change is the diff of a file.
type change struct {
	Name  string
	Lines []diffLine
}

// diffLine is a line of a diff. Kind is its class on the page.
type diffLine struct{ Kind, Text string }

var diffKinds = map[byte]string{'+': "added", '-': "removed", '@': "hunk"}

func changesOf(lab taught.Lab, files []exercise.SourceFile) (list []change) {
	const headingLines = 2 // with the two names of the file

	for _, f := range source.ChangesTo(lab, files) {
		if f.Omitted != "" || f.Text == "" {
			continue
		}
		c := change{Name: f.Name}
		for _, line := range slices.Collect(strings.Lines(f.Text))[headingLines:] {
			c.Lines = append(c.Lines, diffLine{diffKinds[line[0]], line})
		}
		list = append(list, c)
	}
	return list
}

func (s *Server) taughtLabs() taught.Labs {
	return taught.StoredLabs(s.options.Offers, s.store.Archive)
}

// markOf returns a student's mark, or the zero value.
func (s *Server) markOf(student, lab, id string) board.Mark {
	for _, m := range s.live.marks(student) {
		if m.Lab == lab && m.Exercise == id {
			return m
		}
	}
	return board.Mark{}
}

// sourceView shows the source that has earned a student's mark, and that of a later attempt.
func (s *Server) sourceView(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}

	now, at := s.live.summary(), placeOf(r)
	out := sourcePage{Class: s.live.kept().Name, Stale: now.stale}
	out.Mark.Mark = s.markOf(at.student, at.lab, at.exercise)
	s.live.read(func(b *board.Board) { out.Mark.Stored = at.feedbackIn(b) })
	if row, err := now.view.Named(out.Mark.Student); err == nil {
		out.Student = row.Label()
	}
	out.Version = out.version()
	if unchanged(w, r, out.Version) {
		return
	}

	starts, status := s.taughtLabs(), http.StatusNotFound
	e := Entry{Action: "source", Actor: instructor, About: about(r), Address: address(r)}
	for _, a := range attempts.Of(out.Mark.Mark) {
		version, err := s.sourceOf(r.Context(), starts, out.Mark.Mark, a)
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
func (s *Server) sourceOf(ctx context.Context, starts taught.Labs, m board.Mark, a attempts.Attempt,
) (sourceVersion, error) {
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
		return version, nil
	}

	lab, err := starts.Lab(ctx, m.Lab)
	if err != nil {
		return version, err
	}
	version.Changes = changesOf(lab, version.Files)
	version.IsOutdated = exercise.LabVersionOf(text) != lab.Version
	version.Failed = exercise.FailedIn(text)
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
