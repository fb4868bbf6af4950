package server

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
)

// labTimeout limits how long it takes to send a lab: a whole room may fetch it at once.
const labTimeout = 5 * time.Minute

// assignedLabs returns the lecturer's labs that students get now.
func (s *Server) assignedLabs(ctx context.Context) ([]class.Offer, error) {
	if len(s.options.Offers) == 0 {
		return nil, nil
	}
	assignments, err := s.store.Assignments(ctx)
	return handout.Assigned(s.options.Offers, assignments), err
}

// lab responds with the archive of a lab that is assigned.
func (s *Server) lab(w http.ResponseWriter, r *http.Request) {
	actor := s.owner(w, r, "lab", false)
	if actor == "" {
		return
	}

	offers, err := s.assignedLabs(r.Context())
	if err != nil {
		s.broken(w, r, Entry{Action: "lab", Actor: actor, About: about(r)}, err)
		return
	}
	s.sendLab(w, r, actor, offers)
}

// labForFile responds with the archive of any lab of the class, for the instructor's program.
func (s *Server) labForFile(w http.ResponseWriter, r *http.Request) {
	s.sendLab(w, r, instructor, s.options.Offers)
}

func (s *Server) sendLab(w http.ResponseWriter, r *http.Request, actor string, offers []class.Offer) {
	i := slices.IndexFunc(offers, func(o class.Offer) bool { return o.Version == r.PathValue("version") })
	if i < 0 {
		s.fail(w, http.StatusNotFound, "the class does not offer this version of the lab")
		return
	}
	if actor != instructor && !s.student.take(actor) {
		s.busy(w)
		return
	}
	offer := offers[i]
	e := Entry{Action: "lab", Actor: actor, About: about(r), Address: address(r), Outcome: done}
	e.Detail = offer.Lab + " " + offer.Version
	archive, err := s.store.Archive(r.Context(), offer)
	if err != nil {
		s.broken(w, r, e, err)
		return
	}
	s.audit.add(e)
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(labTimeout)) // otherwise the usual one applies
	w.Header().Set("Content-Type", "application/zip")
	_, _ = w.Write(archive) // the client may have disconnected
}
