package web

import (
	"crypto/rand"
	"embed"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/url"

	"golang.org/x/time/rate"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// A whole room may share one address. So an address only limits how many browsers can join, and after that, a flood
// uses up nothing but its own browser's allowance.
const (
	requestsPerSecond, requestsAtOnce = 5, 30
	joinsPerSecond, joinsAtOnce       = 5, 2000
	maxVoters                         = 50_000
	maxVoteSize                       = 100 // bytes
	cookieName                        = "ddsctl-voter"
	cookieAge                         = 180 * 24 * 60 * 60 // seconds; a lecture can be resumed weeks later
)

//go:embed page
var page embed.FS

func file(name string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) { http.ServeFileFS(w, r, page, "page/"+name) }
}

// Handler returns all that the network can reach.
func (h *Hall) Handler() http.Handler {
	routes := http.NewServeMux()
	routes.Handle("GET /{$}", file("phone.html"))
	routes.Handle("GET /phone.js", file("phone.js"))
	routes.Handle("GET /page.css", file("page.css"))
	routes.HandleFunc("GET /state", func(w http.ResponseWriter, r *http.Request) { h.state(r).write(w) })
	routes.HandleFunc("PUT /vote", func(w http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxVoteSize))
		if err != nil {
			http.Error(w, "the answer is too long", http.StatusRequestEntityTooLarge)
			return
		}
		h.vote(r, string(text)).write(w)
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		protect(w)
		if refusal := h.admit(w, r); refusal != nil {
			refusal.write(w)
			return
		}
		routes.ServeHTTP(w, r)
	})
}

func protect(w http.ResponseWriter) {
	w.Header().Set("Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
}

// reply is written after the hall is unlocked, so that a slow phone delays no other.
type reply struct {
	status int
	reason string // of a refusal
	view   view
}

func (r reply) write(w http.ResponseWriter) {
	switch r.status {
	case http.StatusOK:
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(r.view) // the phone asks again
	case http.StatusNoContent:
		w.WriteHeader(r.status)
	default:
		http.Error(w, r.reason, r.status)
	}
}

// voterOf returns the sender of a request, or nil if it has not joined.
func (h *Hall) voterOf(r *http.Request) *voter {
	cookie, err := r.Cookie(cookieName)
	if err != nil {
		return nil
	}
	return h.voters[cookie.Value]
}

// admit returns the refusal of a request, or nil. A browser joins by opening the page.
func (h *Hall) admit(w http.ResponseWriter, r *http.Request) *reply {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch v := h.voterOf(r); {
	case v != nil && v.requests.AllowN(h.now(), 1):
		return nil
	case v != nil:
		return &reply{status: http.StatusTooManyRequests, reason: "too many requests from this browser: wait a second"}
	case r.URL.Path != "/":
		return &reply{status: http.StatusForbidden, reason: "open the lecture's address first, and allow its cookie"}
	case len(h.voters) >= maxVoters:
		return &reply{status: http.StatusServiceUnavailable, reason: "the lecture is full: vote by a show of hands"}
	}
	address, _, _ := net.SplitHostPort(r.RemoteAddr) // the server has set it
	if h.addresses[address] == nil {
		h.addresses[address] = rate.NewLimiter(joinsPerSecond, joinsAtOnce)
	}
	if !h.addresses[address].AllowN(h.now(), 1) {
		return &reply{status: http.StatusTooManyRequests, reason: "too many new voters at this address: reload soon"}
	}

	id := identityOf(r)
	h.join(id)
	http.SetCookie(w, &http.Cookie{
		Name: cookieName, Value: id, MaxAge: cookieAge, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
	return nil
}

// wellFormed matches what rand.Text returns.
var wellFormed = lazyre.New(`^[A-Z2-7]{26,64}$`)

// identityOf returns the cookie for a browser that joins. It keeps the one from another lecture, which has its votes
// under that name and may be resumed.
func identityOf(r *http.Request) string {
	if cookie, err := r.Cookie(cookieName); err == nil && wellFormed.MatchString(cookie.Value) {
		return cookie.Value
	}
	return rand.Text()
}

// state answers a phone, which asks every second. Unlike a stream, that passes every proxy, and survives any gap.
func (h *Hall) state(r *http.Request) reply {
	h.mu.Lock()
	defer h.mu.Unlock()
	v := h.voterOf(r)
	v.seen = h.now()
	if r.URL.Query().Get("seen") == h.revision(v) {
		return reply{status: http.StatusNoContent}
	}
	return reply{status: http.StatusOK, view: h.viewOf(v)}
}

func (h *Hall) vote(r *http.Request, text string) reply {
	h.mu.Lock()
	defer h.mu.Unlock()

	v, sent := h.voterOf(r), request{r.URL.Query().Get("poll"), text}
	isOpen := h.topic.Open && sent.poll == h.common.Poll
	switch {
	case !isOpen && sent.poll != "" && sent == v.last: // it was in time, and only the response was lost
		return reply{status: http.StatusOK, view: h.viewOf(v)}
	case !isOpen:
		return reply{status: http.StatusConflict, reason: "the vote was already closed"}
	}

	if err := h.cast(v, text); err != nil {
		return reply{status: http.StatusUnprocessableEntity, reason: err.Error()}
	}
	v.last = sent
	return reply{status: http.StatusOK, view: h.viewOf(v)}
}

// Projector returns a page that shows the lecturer's screen, which draw returns as SVG. It is for a listener on
// 127.0.0.1, and refuses other names, with which a foreign page in the lecturer's browser could read it.
func Projector(draw func(light bool) string) http.Handler {
	routes := http.NewServeMux()
	routes.Handle("GET /{$}", file("projector.html"))
	routes.Handle("GET /projector.js", file("projector.js"))
	routes.Handle("GET /page.css", file("page.css"))
	routes.HandleFunc("GET /screen", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "image/svg+xml")
		_, _ = io.WriteString(w, draw(r.URL.Query().Has("light"))) // the page asks again
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		protect(w)
		if name := (&url.URL{Host: r.Host}).Hostname(); name != "127.0.0.1" && name != "localhost" {
			http.Error(w, "open this page at 127.0.0.1", http.StatusForbidden)
			return
		}
		routes.ServeHTTP(w, r)
	})
}
