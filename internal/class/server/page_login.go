package server

import (
	"context"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// ticketLife is how long a browser stays logged in.
const ticketLife = 12 * time.Hour

// entrance is the data of the pages for browsers that are not logged in.
type entrance struct{ Class, Problem string }

// sameOrigin refuses requests that another site makes with the instructor's ticket. It trusts the class's own
// addresses, because a proxy in front of the server may not pass them on.
func sameOrigin(urls []string) *http.CrossOriginProtection {
	protection := http.NewCrossOriginProtection()
	for _, url := range urls {
		_ = protection.AddTrustedOrigin(url) // an invalid address is not trusted
	}
	return protection
}

// url returns the address at which browsers reach the server, or "" if it is not known.
func (o Options) url() string {
	if len(o.URLs) == 0 {
		return ""
	}
	return o.URLs[0]
}

func (s *Server) cookie() string {
	if s.secure {
		return "__Host-class" // browsers accept this prefix only from this host and over TLS
	}
	return "class"
}

func (s *Server) setCookie(w http.ResponseWriter, name, value string, life time.Duration) {
	http.SetCookie(w, &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: int(life / time.Second), Secure: s.secure, HttpOnly: true, SameSite: http.SameSiteStrictMode})
}

func (s *Server) login(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 4<<10)
	kept := s.live.kept()
	token := strings.TrimSpace(r.PostFormValue("token"))
	if link, err := client.ParseLink(token); err == nil && link.Token != "" {
		token = link.Token
	}
	if !kept.Instructor.Is(token) {
		s.refuseLogin(w, r, "login.html", "That is not the instructor's token or link.")
		return
	}
	s.audit.add(Entry{Action: "login", Actor: instructor, Address: address(r), Outcome: done})
	s.setCookie(w, s.cookie(), secret.Sign(kept.Tickets, s.options.Now().Add(ticketLife)), ticketLife)
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

func (s *Server) refuseLogin(w http.ResponseWriter, r *http.Request, page, problem string) {
	if !s.failure.take(address(r)) {
		s.busy(w)
		return
	}
	s.audit.add(Entry{Action: "login", Actor: nobody, Address: address(r), Outcome: refused})
	s.render(w, http.StatusUnauthorized, page, entrance{Class: s.live.kept().Name, Problem: problem})
}

// ticket returns the ID of the ticket in a request, or "" if it has no valid one.
func (s *Server) ticket(r *http.Request, kept store.Class) string {
	cookie, err := r.Cookie(s.cookie())
	if err != nil || !secret.Signed(kept.Tickets, cookie.Value, s.options.Now()) {
		return ""
	}

	id := secret.TicketID(cookie.Value)
	if _, isLoggedOut := kept.LoggedOut[id]; isLoggedOut {
		return ""
	}
	return id
}

// logout ends a login on all servers of the class, so that a copy of its cookie opens nothing.
func (s *Server) logout(w http.ResponseWriter, r *http.Request) {
	s.setCookie(w, s.cookie(), "", -time.Second)
	kept := s.live.kept()
	if id := s.ticket(r, kept); id != "" {
		if err := s.revoke(r.Context(), id); err != nil {
			s.errors.Printf("log out: %v", err)
			const problem = "This browser is logged out. The class's data is unavailable, so a copy of its cookie " +
				"stays valid for up to 12 hours, unless you restart the server with --new-tokens."
			s.render(w, http.StatusServiceUnavailable, "login.html", entrance{Class: kept.Name, Problem: problem})
			return
		}
		s.audit.add(Entry{Action: "logout", Actor: instructor, Address: address(r), Outcome: done})
	}
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

func (s *Server) revoke(ctx context.Context, ticket string) error {
	now := s.options.Now().UTC()
	err := s.store.ChangeClass(ctx, func(kept *store.Class) {
		revoked := map[string]time.Time{ticket: now.Add(ticketLife)}
		maps.Copy(revoked, kept.LoggedOut)
		maps.DeleteFunc(revoked, func(_ string, until time.Time) bool { return until.Before(now) })
		kept.LoggedOut = revoked
	})
	if err == nil {
		s.catchUp(ctx) // otherwise it applies when the watch reports it
	}
	return err
}
