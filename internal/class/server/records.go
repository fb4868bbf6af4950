package server

import (
	"net/http"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/roster"
)

// merge makes a record a part of another student (PUT), or a student of its own again (DELETE).
func (s *Server) merge(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "merge", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	var asked class.MergeRequest
	id := r.PathValue("student")
	change := func(known []class.Student) ([]class.Student, error) { return roster.Merge(known, id, asked.Into) }
	if r.Method == http.MethodDelete {
		e.Action = "undo-merge"
		change = func(known []class.Student) ([]class.Student, error) { return roster.Separate(known, id) }
	} else if err := read(w, r, maxCorrection, &asked); err != nil {
		s.malformed(w, r, e, err)
		return
	}
	err := s.store.Edit(r.Context(), func(known []class.Student) ([]class.Student, error) {
		changed, err := change(known)
		if err != nil {
			return nil, refusalError{err}
		}
		return changed, nil
	})
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}
	e.Detail = asked.Into
	s.audit.add(e)
	w.WriteHeader(http.StatusNoContent)
}

// drop leaves a student out of the roster and the exports (PUT), or no longer (DELETE). The server still accepts the
// submissions of a dropped student, so that nothing is late after a return.
func (s *Server) drop(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "drop", Actor: instructor, About: about(r), Address: address(r), Outcome: done}
	if r.Method == http.MethodDelete {
		e.Action = "readmit"
	}
	_, err := s.store.Change(r.Context(), r.PathValue("student"), func(who *class.Student) error {
		who.Dropped = r.Method != http.MethodDelete
		return nil
	})
	if err != nil {
		s.notCorrected(w, r, e, err)
		return
	}
	s.audit.add(e)
	w.WriteHeader(http.StatusNoContent)
}
