// Package web is a small HTTP service for labs. It can respond slowly, fail, start slowly, read a configuration file
// and keep a processor busy, so that the components around it (a load balancer, a sidecar, an adapter) have something
// to do.
//
//	server := web.New(web.Options{Name: "web-1", Version: "v1", Latency: 5 * time.Millisecond})
//	err := server.Serve(ctx, listener)
//
// README.md describes its API.
package web

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/label"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures the service. With the zero value, it responds immediately and never fails.
type Options struct {
	// Name and Version are in the headers X-Served-By and X-Version of each response.
	Name, Version string
	// StartDelay is how long the service is not ready after it starts: it returns 503.
	StartDelay time.Duration
	// Latency is the duration of a response. With Exponential, it is the mean of an exponential distribution.
	Latency     time.Duration
	Exponential bool
	// Workers is the maximum number of requests that are processed at the same time, and the others wait. 0 means no
	// limit.
	Workers int
	// Errors is the fraction of responses with status 500, from 0 to 1.
	Errors float64
	// Drain is how long the service continues to respond, but reports that it is not ready, after it has been asked to
	// stop.
	Drain time.Duration
	// ConfigFile is served at /config. It is read at the start and by Reload.
	ConfigFile string
	// Seed is the seed for random choices.
	Seed uint64
	Log  *slog.Logger // nil discards the log
}

// Server is an instance of the service.
type Server struct {
	options Options
	ready   atomic.Bool
	ending  atomic.Bool
	workers chan struct{}
	config  atomic.Pointer[config]

	mu   sync.Mutex
	draw *rand.Rand

	registry *prometheus.Registry
	requests *prometheus.CounterVec
	seconds  prometheus.Histogram
	busy     prometheus.Gauge
	loaded   *prometheus.GaugeVec
}

type config struct {
	text  string
	loads int
	err   error
}

// New returns a Server. It is not ready until Serve is called.
func New(options Options) *Server {
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	s := &Server{options: options, draw: rand.New(rand.NewPCG(options.Seed, 1)), registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "http_requests_total", Help: "Responses, by status code."}, []string{"code"}),
		seconds: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "http_request_duration_seconds", Help: "Duration of responses.",
			Buckets: prometheus.ExponentialBuckets(0.001, 2, 14)}),
		busy: prometheus.NewGauge(prometheus.GaugeOpts{Name: "http_requests_in_flight", Help: "Active requests."}),
	}
	s.loaded = prometheus.NewGaugeVec(
		prometheus.GaugeOpts{Name: "config_loaded", Help: "The configuration in use, by its first line."},
		[]string{"line"})
	s.registry.MustRegister(s.requests, s.seconds, s.busy, s.loaded)
	if options.Workers > 0 {
		s.workers = make(chan struct{}, options.Workers)
	}
	s.config.Store(&config{})
	s.Reload()
	return s
}

// Reload reads the configuration file again. If that fails, the previous configuration remains in use.
func (s *Server) Reload() {
	if s.options.ConfigFile == "" {
		return
	}
	before := s.config.Load()
	text, err := os.ReadFile(s.options.ConfigFile)
	if err != nil {
		s.options.Log.Error("cannot read the configuration; the previous one remains in use", "error", err)
		s.config.Store(&config{before.text, before.loads, err})
		return
	}
	s.config.Store(&config{string(text), before.loads + 1, nil})
	s.mu.Lock()
	s.loaded.Reset()
	s.loaded.WithLabelValues(label.FirstLine(s.config.Load().text)).Set(1)
	s.mu.Unlock()
	s.options.Log.Info("configuration loaded", "loads", before.loads+1, "bytes", len(text))
}

// drainTimeout limits how long active requests may take when the service stops.
const drainTimeout = 10 * time.Second

// Serve handles requests on listener until ctx ends. Then it reports that it is not ready for the duration of Drain,
// completes active requests, and returns nil.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	ending := func(ctx context.Context) {
		s.ending.Store(true)
		_ = stoppable.Sleep(ctx, s.options.Drain)
	}
	return serving.HTTP(ctx, listener, s.Handler(), serving.Options{Drain: drainTimeout + s.options.Drain, Ending: ending}, func(ctx context.Context) {
		if stoppable.Sleep(ctx, s.options.StartDelay) == nil {
			s.ready.Store(true)
			s.options.Log.Info("ready", "name", s.options.Name, "version", s.options.Version)
		}
	})
}

// Handler returns the service's API.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		switch {
		case s.ending.Load():
			http.Error(w, "ending", http.StatusServiceUnavailable)
		case !s.ready.Load():
			http.Error(w, "starting", http.StatusServiceUnavailable)
		default:
			_, _ = fmt.Fprintln(w, "ready")
		}
	})
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /config", s.showConfig)
	mux.HandleFunc("POST /reload", func(w http.ResponseWriter, r *http.Request) { s.Reload(); s.showConfig(w, r) })
	mux.HandleFunc("POST /hog", s.hog)
	mux.HandleFunc("/", s.answer)
	return mux
}

func (s *Server) showConfig(w http.ResponseWriter, _ *http.Request) {
	c := s.config.Load()
	w.Header().Set("X-Config-Loads", strconv.Itoa(c.loads))
	if c.err != nil {
		w.Header().Set("X-Config-Error", strings.ReplaceAll(c.err.Error(), "\n", " "))
	}
	s.sign(w)
	_, _ = fmt.Fprint(w, c.text)
}

func (s *Server) sign(w http.ResponseWriter) {
	w.Header().Set("X-Served-By", s.options.Name)
	w.Header().Set("X-Version", s.options.Version)
}

// answer handles all other paths, with the configured latency and errors.
func (s *Server) answer(w http.ResponseWriter, r *http.Request) {
	start := time.Now()
	s.busy.Inc()
	defer s.busy.Dec()
	s.sign(w)
	code := http.StatusOK
	defer func() {
		s.requests.WithLabelValues(strconv.Itoa(code)).Inc()
		s.seconds.Observe(time.Since(start).Seconds())
	}()
	if !s.ready.Load() {
		code = http.StatusServiceUnavailable
		http.Error(w, "starting", code)
		return
	}
	if s.workers != nil {
		select {
		case s.workers <- struct{}{}:
			defer func() { <-s.workers }()
		case <-r.Context().Done():
			code = 499 // the client has disconnected
			return
		}
	}
	delay, fails := s.fate()
	if text := r.URL.Query().Get("sleep"); text != "" {
		d, err := time.ParseDuration(text)
		if err != nil || d < 0 || d > time.Minute {
			code = http.StatusBadRequest
			http.Error(w, "sleep must be a duration of up to 1m, for example 200ms", code)
			return
		}
		delay += d
	}
	if err := stoppable.Sleep(r.Context(), delay); err != nil {
		code = 499
		return
	}
	if fails {
		code = http.StatusInternalServerError
		http.Error(w, "simulated error", code)
		return
	}
	_, _ = fmt.Fprintf(w, "%s %s %s\n", s.options.Name, s.options.Version, r.URL.Path)
}

// fate chooses at random what happens to a request.
func (s *Server) fate() (time.Duration, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delay := s.options.Latency
	if s.options.Exponential {
		delay = time.Duration(float64(delay) * s.draw.ExpFloat64())
	}
	return delay, s.draw.Float64() < s.options.Errors
}

// hog keeps one processor busy for a while, and then responds.
func (s *Server) hog(w http.ResponseWriter, r *http.Request) {
	d, err := time.ParseDuration(r.URL.Query().Get("for"))
	if err != nil || d <= 0 || d > time.Minute {
		http.Error(w, "for must be a duration of up to 1m, for example 10s", http.StatusBadRequest)
		return
	}
	end := time.Now().Add(d)
	rounds := 0
	for time.Now().Before(end) && r.Context().Err() == nil {
		for range 100_000 {
			rounds++
		}
	}
	s.sign(w)
	_, _ = fmt.Fprintf(w, "%d rounds\n", rounds)
}
