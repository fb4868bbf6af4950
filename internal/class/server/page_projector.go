package server

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// The page has room for this many labs and exercises if it is read from the last row.
const (
	maxProjectorLabs    = 12
	maxProjectorHardest = 5
	maxProjectorRows    = 14 // of labs and their exercises
)

// projectorPage is the data of the page for a lecture hall. It has no field for the name of a student, and shows only
// labs and exercises of the course, because students can choose the names of others.
type projectorPage struct {
	Class                   string
	Version                 uint64
	Stale                   bool
	Students, Passed, Stuck int
	Labs                    []projectorLab
	// Named is set if there is room for a row with the name of each exercise.
	Named   bool
	Hardest []board.Hard
	Chart   chart
}

type projectorLab struct {
	board.Tally
	last time.Time
}

// projectorToken returns the token of the projector view. It gives access to nothing else, and new tokens of the class
// replace it, too.
func projectorToken(kept store.Class) string {
	h := hmac.New(sha256.New, kept.Tickets)
	h.Write([]byte("projector"))
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

func isProjectorToken(kept store.Class, token string) bool {
	return len(kept.Tickets) > 0 && hmac.Equal([]byte(token), []byte(projectorToken(kept)))
}

func (s *Server) projectorCookie() string { return s.cookie() + "-projector" }

// audience reports whether a request may see the projector view: it comes from the instructor, or from a browser that
// has opened the view's own link.
func (s *Server) audience(r *http.Request) bool {
	cookie, err := r.Cookie(s.projectorCookie())
	return err == nil && isProjectorToken(s.live.kept(), cookie.Value) || s.instructor(r)
}

// enterProjector exchanges the token of the view's link for a cookie.
func (s *Server) enterProjector(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 4<<10)
	token := r.PostFormValue("token")
	if !isProjectorToken(s.live.kept(), token) {
		s.refuseLogin(w, r, "enter.html", "This link is not valid any more.")
		return
	}
	s.setCookie(w, s.projectorCookie(), token, ticketLife)
	http.Redirect(w, r, "/projector", http.StatusSeeOther)
}

func (s *Server) projector(w http.ResponseWriter, r *http.Request) {
	kept := s.live.kept()
	if !s.audience(r) {
		s.render(w, http.StatusOK, "enter.html", entrance{Class: kept.Name})
		return
	}
	now := s.live.summary()
	if unchanged(w, r, now.version) {
		return
	}
	out := s.anonymous(now)
	out.Class = kept.Name
	s.render(w, http.StatusOK, "projector.html", out)
}

// anonymous returns what the audience may see.
func (s *Server) anonymous(now summary) projectorPage {
	out := projectorPage{Version: now.version, Stale: now.stale, Students: len(now.view.Students)}
	out.Passed = now.view.Passed()
	last := map[string]time.Time{}
	var times []time.Time
	for _, m := range now.export.Marks {
		if m.Passed == nil || !s.inCourse(m.Lab, m.Exercise) {
			continue
		}
		at := *m.Passed
		if m.Received != nil {
			at = *m.Received // the student's clock may be wrong
		}
		times = append(times, at)
		if at.After(last[m.Lab]) {
			last[m.Lab] = at
		}
	}
	stuck := map[string]bool{}
	for _, x := range now.view.Stuck {
		stuck[x.Student] = true
	}
	out.Stuck = len(stuck)

	rows := 0
	for _, t := range now.view.Tallies {
		if t.Of > 0 {
			out.Labs = append(out.Labs, projectorLab{t, last[t.Name]})
			rows += 1 + len(t.Exercises)
		}
	}
	out.Named = len(out.Labs) == 1 || rows <= maxProjectorRows
	out.Labs = latest(out.Labs, maxProjectorLabs)

	for _, h := range now.view.Hardest {
		if h.Passed < h.Tried && len(out.Hardest) < maxProjectorHardest && s.inCourse(h.Lab, h.Exercise) {
			out.Hardest = append(out.Hardest, h)
		}
	}
	out.Chart = newChart(times, s.options.Now())
	return out
}

func (s *Server) inCourse(lab, exercise string) bool {
	return slices.ContainsFunc(s.exercises(lab), func(x board.Exercise) bool { return x.ID == exercise })
}

// latest returns the n labs with the latest results, in their original order.
func latest(labs []projectorLab, n int) []projectorLab {
	if len(labs) <= n {
		return labs
	}
	byTime := slices.Clone(labs)
	slices.SortStableFunc(byTime, func(x, y projectorLab) int { return y.last.Compare(x.last) })
	return slices.DeleteFunc(labs, func(l projectorLab) bool {
		return !slices.ContainsFunc(byTime[:n], func(kept projectorLab) bool { return kept.Name == l.Name })
	})
}
