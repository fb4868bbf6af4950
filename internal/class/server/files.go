package server

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// overview responds with what the instructor's program needs to write the class file and to import work files.
func (s *Server) overview(w http.ResponseWriter, r *http.Request) {
	out := class.Overview{Labs: s.options.Offers, Submitted: map[string][]string{}}
	err := s.store.Read(r.Context(), func(c store.Change) {
		switch {
		case c.Class != nil:
			out.Class = c.Class.Name
			out.Made = c.Class.Made
			out.Collected = c.Class.Collected
		case c.Assigned != nil:
			out.Assignments = append(out.Assignments, *c.Assigned)
		case c.Joined != nil:
			c.Joined.Secret = secret.Hashed{}
			out.Students = append(out.Students, *c.Joined)
		case c.Submitted != nil:
			out.Submitted[c.Submitted.Student] = append(out.Submitted[c.Submitted.Student], c.Submitted.Key)
		}
	})
	if err != nil {
		s.broken(w, r, Entry{Action: "overview", Actor: instructor}, err)
		return
	}
	s.answer(w, out)
}

// submitFor stores a submission that the instructor has imported from a file, with the time at which it counts.
func (s *Server) submitFor(w http.ResponseWriter, r *http.Request) {
	e := Entry{Action: "import-work", Actor: instructor, About: about(r), Address: address(r)}
	received, err := time.Parse(time.RFC3339Nano, r.URL.Query().Get("received"))
	if err != nil || received.IsZero() || e.About == "" {
		s.malformed(w, r, e, fmt.Errorf("%w request: it needs a student and the time of receipt", class.ErrMalformed))
		return
	}
	s.keep(w, r, e, received.UTC())
}

// maxSettings is the size of a request that changes the settings, in bytes. It can have a note for every student.
const maxSettings = 8 << 20

// keepNotes stores what an import has found besides the work.
func (s *Server) keepNotes(ctx context.Context, notes class.ImportNotes) error {
	err := s.store.Edit(ctx, func(all []class.Student) (changed []class.Student, _ error) {
		for _, who := range all {
			upload, hasUpload := notes.Uploads[who.ID]
			if hasUpload {
				who.Upload = &upload
			}
			who.Uploaded = cmp.Or(notes.Uploaded[who.ID], who.Uploaded)
			who.WithoutWork = cmp.Or(notes.WithoutWork[who.ID], who.WithoutWork)
			if hasUpload || !notes.Uploaded[who.ID].IsZero() || notes.WithoutWork[who.ID] != "" {
				changed = append(changed, who)
			}
		}
		return changed, nil
	})
	if err != nil || len(notes.Collected) == 0 {
		return err
	}
	return s.store.ChangeClass(ctx, func(kept *store.Class) {
		if kept.Collected == nil {
			kept.Collected = map[string]time.Time{}
		}
		maps.Copy(kept.Collected, notes.Collected)
	})
}
