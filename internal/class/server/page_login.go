package server

import (
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/secret"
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
	if !kept.Instructor.Is(r.PostFormValue("token")) {
		s.refuseLogin(w, r, "login.html", "That is not the instructor's token.")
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

func (s *Server) logout(w http.ResponseWriter, r *http.Request) {
	s.setCookie(w, s.cookie(), "", -time.Second)
	http.Redirect(w, r, "/", http.StatusSeeOther)
}
