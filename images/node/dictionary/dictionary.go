// Package dictionary is the book's replicated service, which looks up words. Its words are the numbers from 0 to
// 999,999: the dictionary is large, and every entry can be checked.
//
//	server := dictionary.New(dictionary.Options{Name: "dictionary-1", Latency: 20 * time.Millisecond, Workers: 4})
//	err := server.Serve(ctx, listener)
//
// All replicas return the same answers, except that each of them can remember its own sessions. README.md describes its
// API.
package dictionary

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a replica. The zero value responds immediately.
type Options struct {
	// Name is part of each response, and of its header X-Served-By.
	Name string
	// Load is how long it takes to load the dictionary. Until then, the replica accepts connections but returns 503.
	Load time.Duration
	// Latency is the duration of a lookup. Workers limits how many lookups run at the same time, and the others wait; 0
	// means no limit. Together they determine the replica's capacity: Workers/Latency lookups per second.
	Latency time.Duration
	Workers int
	// Drain is how long the replica continues to respond, but reports that it is not ready, after it has been asked to
	// stop.
	Drain time.Duration
	// MaxAge is how long caches may store a response. If it is negative, they must not store it; 0 omits the header.
	MaxAge time.Duration
	// SessionCookie is the name of the cookie that identifies the session; if it is empty, there are no sessions.
	// SessionIdle is how long a session is kept without a lookup; 0 means 10 minutes.
	SessionCookie string
	SessionIdle   time.Duration
	Log           *slog.Logger // nil discards the log
}

const (
	maxSessions = 100_000
	defaultIdle = 10 * time.Minute
	// drainTimeout limits how long active requests may take when the replica stops.
	drainTimeout = 10 * time.Second
)

// Server is one replica.
type Server struct {
	options  Options
	ready    atomic.Bool
	ending   atomic.Bool
	workers  chan struct{}
	sessions *sessions // nil if sessions are off

	registry *prometheus.Registry
	lookups  *prometheus.CounterVec
	seconds  prometheus.Histogram
	busy     prometheus.Gauge
}

// New returns a replica. It is not ready until Serve is called.
func New(options Options) *Server {
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	if options.SessionIdle <= 0 {
		options.SessionIdle = defaultIdle
	}
	s := &Server{options: options, registry: prometheus.NewRegistry(),
		lookups: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "dictionary_lookups_total", Help: "Lookups, by status."}, []string{"code"}),
		seconds: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "dictionary_lookup_seconds", Help: "Duration of lookups, including the wait for a worker.",
			Buckets: prometheus.ExponentialBuckets(0.001, 2, 14)}),
		busy: prometheus.NewGauge(prometheus.GaugeOpts{Name: "dictionary_lookups_in_flight", Help: "Active lookups."}),
	}
	s.registry.MustRegister(s.lookups, s.seconds, s.busy, prometheus.NewGaugeFunc(
		prometheus.GaugeOpts{Name: "dictionary_loaded", Help: "1 once the dictionary is loaded."}, s.loaded))
	if options.Workers > 0 {
		s.workers = make(chan struct{}, options.Workers)
	}
	if options.SessionCookie != "" {
		s.sessions = newSessions(maxSessions, options.SessionIdle)
		s.registry.MustRegister(
			prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "dictionary_sessions", Help: "Sessions in memory."}, s.sessions.size),
			prometheus.NewCounterFunc(prometheus.CounterOpts{Name: "dictionary_sessions_started_total", Help: "Sessions that this replica did not know."}, s.sessions.begun))
	}
	return s
}

// Serve handles requests on listener until ctx ends. Then it reports that it is not ready for the duration of Drain,
// completes active requests, and returns nil.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	return serving.HTTP(ctx, listener, s.Handler(), serving.Options{Drain: s.options.Drain + drainTimeout, Ending: s.end}, s.load)
}

func (s *Server) load(ctx context.Context) {
	if stoppable.Sleep(ctx, s.options.Load) != nil {
		return
	}
	s.ready.Store(true)
	s.options.Log.Info("the dictionary is loaded", "name", s.options.Name, "entries", Most+1)
}

func (s *Server) loaded() float64 {
	if s.ready.Load() {
		return 1
	}
	return 0
}

func (s *Server) end(ctx context.Context) {
	s.ending.Store(true)
	_ = stoppable.Sleep(ctx, s.options.Drain)
}

// Handler returns the replica's API.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("X-Served-By", s.options.Name)
		_, _ = fmt.Fprintln(w, "alive")
	})
	mux.HandleFunc("GET /readyz", s.readiness)
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("DELETE /sessions", s.forget)
	readable.HandleNamed(mux, "GET /{word...}", s.answer, nil)
	return mux
}

func (s *Server) readiness(w http.ResponseWriter, _ *http.Request) {
	switch {
	case s.ending.Load():
		http.Error(w, "ending", http.StatusServiceUnavailable)
	case !s.ready.Load():
		http.Error(w, "loading", http.StatusServiceUnavailable)
	default:
		_, _ = fmt.Fprintln(w, "ready")
	}
}

func (s *Server) forget(w http.ResponseWriter, _ *http.Request) {
	if s.sessions == nil {
		http.Error(w, "this replica has no sessions", http.StatusNotFound)
		return
	}
	_, _ = fmt.Fprintln(w, s.sessions.forget())
}

// Entry is the response to a lookup.
type Entry struct {
	Number  int    `json:"number"`
	Name    string `json:"name"`
	Roman   string `json:"roman,omitempty"`
	Factors string `json:"factors"`
	// By is the name of the replica that responded.
	By string `json:"by"`
	// Lookups is the number of lookups in the session so far that this replica knows of.
	Lookups int `json:"lookups,omitempty"`
}

// clientClosed is nginx's status for a client that closed the connection before the response.
const clientClosed = 499

func (s *Server) answer(w http.ResponseWriter, r *http.Request) {
	start := time.Now()
	s.busy.Inc()
	defer s.busy.Dec()
	w.Header().Set("X-Served-By", s.options.Name)
	code := s.lookUp(w, r)
	s.lookups.WithLabelValues(strconv.Itoa(code)).Inc()
	s.seconds.Observe(time.Since(start).Seconds())
}

// lookUp responds to a lookup, and returns the status.
func (s *Server) lookUp(w http.ResponseWriter, r *http.Request) int {
	if !s.ready.Load() {
		http.Error(w, "the dictionary is still loading", http.StatusServiceUnavailable)
		return http.StatusServiceUnavailable
	}
	number, err := strconv.Atoi(strings.Trim(r.PathValue("word"), "/"))
	if err != nil || number < 0 || number > Most {
		http.Error(w, fmt.Sprintf("the dictionary contains the numbers from 0 to %d", Most), http.StatusNotFound)
		return http.StatusNotFound
	}
	if !s.work(r.Context()) {
		return clientClosed
	}
	entry := Entry{Number: number, Name: Name(number), Roman: Roman(number), Factors: Factors(number), By: s.options.Name}
	s.remember(w, r, &entry)
	switch {
	case s.options.MaxAge > 0:
		w.Header().Set("Cache-Control", fmt.Sprintf("public, max-age=%d", int(s.options.MaxAge.Seconds())))
	case s.options.MaxAge < 0:
		w.Header().Set("Cache-Control", "no-store")
	}
	w.Header().Set("Content-Type", "application/json; charset=utf-8")
	_ = json.NewEncoder(w).Encode(entry)
	return http.StatusOK
}

// work occupies a worker for the duration of a lookup. It returns false if the client has disconnected.
func (s *Server) work(ctx context.Context) bool {
	if s.workers != nil {
		select {
		case s.workers <- struct{}{}:
			defer func() { <-s.workers }()
		case <-ctx.Done():
			return false
		}
	}
	return stoppable.Sleep(ctx, s.options.Latency) == nil
}

// remember counts the lookup in the client's session.
func (s *Server) remember(w http.ResponseWriter, r *http.Request, entry *Entry) {
	if s.sessions == nil {
		return
	}
	cookie, err := r.Cookie(s.options.SessionCookie)
	if err != nil || cookie.Value == "" {
		return
	}
	lookups, fresh, kept := s.sessions.look(cookie.Value, time.Now())
	entry.Lookups = lookups
	state := "kept"
	switch {
	case !kept:
		state = "full"
	case fresh:
		state = "new"
	}
	w.Header().Set("X-Session", state)
}
