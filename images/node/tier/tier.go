// Package tier is a service in a chain of services. For each request it works for a while, and then calls other
// services, with timeouts and repeated attempts. Such chains show how failures spread.
//
//	config, err := tier.ReadConfig("tier.yaml")
//	server := tier.New(tier.Options{Name: "shop", Config: config})
//	err = server.Serve(ctx, listener)
//
// README.md describes its API.
package tier

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Server.
type Options struct {
	// Name is part of each response, and of its header X-Served-By.
	Name   string
	Config Config
}

// Server is one instance of the service.
type Server struct {
	options Options
	workers chan struct{} // nil without a limit
	waiting atomic.Int64
	count   atomic.Int64 // requests that got a worker
	calls   []*caller
	tracer  *tracer // nil without tracing

	registry        *prometheus.Registry
	requests, tries *prometheus.CounterVec
	vain            prometheus.Counter
	incomplete      prometheus.Counter
	duration        prometheus.Histogram
	load            load
}

// New returns a Server.
func New(o Options) (*Server, error) {
	if err := o.Config.complete(); err != nil {
		return nil, err
	}
	s := &Server{options: o, registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "tier_requests_total", Help: "Requests, by status."}, []string{"code"}),
		tries:    prometheus.NewCounterVec(prometheus.CounterOpts{Name: "tier_calls_total", Help: "Calls to other services, by result."}, []string{"result"}),
		vain:     prometheus.NewCounter(prometheus.CounterOpts{Name: "tier_vain_total", Help: "Requests that were finished although their caller had left."}),
		duration: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "tier_request_seconds", Help: "How long requests took, with their calls.",
			Buckets: []float64{.01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10}}),
	}
	waiting := prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "tier_waiting", Help: "Requests that wait for a worker."},
		func() float64 { return float64(s.waiting.Load()) })
	s.incomplete = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "tier_incomplete_total", Help: "Successful responses that lack the result of a call.",
	})
	s.registry.MustRegister(s.requests, s.tries, s.vain, s.incomplete, s.duration, waiting)
	s.load = newLoad(s.registry)
	if s.tracer = newTracer(o.Name, o.Config.Tracing); s.tracer != nil {
		s.registry.MustRegister(s.tracer.sent)
	}
	if o.Config.Workers > 0 {
		s.workers = make(chan struct{}, o.Config.Workers)
	}
	for _, c := range o.Config.Calls {
		s.calls = append(s.calls, newCaller(c, s.tries))
	}
	return s, nil
}

// Serve handles requests on listener until ctx ends, and then returns nil.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	if s.tracer != nil {
		sending, stop := context.WithCancel(context.WithoutCancel(ctx))
		var done sync.WaitGroup
		done.Go(func() { s.tracer.run(sending) })
		defer done.Wait()
		defer stop() // after the last request
	}
	return serving.HTTP(ctx, listener, s.Handler(), serving.Options{})
}

// Handler returns the service's API.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ready") })
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.registry, promhttp.HandlerOpts{}))
	mux.HandleFunc("/", s.answer)
	return mux
}

func (s *Server) answer(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("X-Served-By", s.options.Name)
	ctx := r.Context()
	if !s.options.Config.Abandon {
		ctx = context.WithoutCancel(ctx)
	}
	var until time.Time
	if remaining, err := time.ParseDuration(r.Header.Get(remainingHeader)); err == nil {
		until = time.Now().Add(remaining)
	}
	begin := time.Now()
	ctx, span := s.tracer.start(ctx, r)
	missing, err := s.handle(ctx, r, until)
	s.tracer.end(span, err)
	s.duration.Observe(time.Since(begin).Seconds())
	if r.Context().Err() != nil && !errors.Is(err, errTooLate) {
		s.vain.Inc()
	}
	code := http.StatusOK
	if failed, ok := errors.AsType[*failure](err); ok {
		code = failed.code
	}
	s.requests.WithLabelValues(strconv.Itoa(code)).Inc()
	if err != nil {
		http.Error(w, s.options.Name+": "+err.Error(), code)
		return
	}
	if len(missing) > 0 {
		s.incomplete.Inc()
	}
	var text strings.Builder
	text.WriteString(s.options.Name + ": ok")
	for _, part := range missing {
		text.WriteString(", " + part + ": missing")
	}
	w.Header().Set("X-Missing", cmp.Or(strings.Join(missing, ", "), "nothing"))
	_, _ = fmt.Fprintln(w, text.String())
}

// failure is an error with the status of its response.
type failure struct {
	code int
	text string
}

func (f *failure) Error() string { return f.text }

// errTooLate rejects a request that has waited until its caller leaves.
var errTooLate = &failure{http.StatusGatewayTimeout, "not enough time remains for a response"}

// handle does the service's own work, and then makes the calls that the request needs. It returns the optional ones
// that did not respond.
func (s *Server) handle(ctx context.Context, r *http.Request, until time.Time) ([]string, error) {
	if err := s.occupy(ctx, r.Context()); err != nil {
		return nil, err
	}
	release := sync.OnceFunc(s.release)
	defer release()

	// After the wait in the queue, too little time may be left.
	needed := s.options.Config.MinRemaining
	if needed > 0 && !until.IsZero() && time.Until(until) < needed {
		return nil, errTooLate
	}

	work, fails := s.work()
	if stoppable.Sleep(ctx, work) != nil {
		return nil, &failure{clientClosed, "the caller has left"}
	}
	s.load.finish(r.Context())
	if fails {
		return nil, &failure{http.StatusInternalServerError, "the request failed"}
	}

	// A blocking service keeps its worker while it waits for its calls.
	if !s.options.Config.Blocking {
		release()
	}
	var missing []string
	for _, c := range s.calls {
		if c.Path != "" && c.Path != r.URL.Path {
			continue
		}
		err := s.call(ctx, c, until)
		switch {
		case err != nil && c.Optional:
			missing = append(missing, c.host)
		case err != nil:
			return nil, err
		}
	}
	return missing, nil
}

// call makes one of the calls of a request.
func (s *Server) call(ctx context.Context, c *caller, until time.Time) error {
	if s.options.Config.Blocking {
		defer s.load.block(c.host)()
	}
	return c.call(ctx, until)
}

// work returns how long the service works on the next request, and whether it fails.
func (s *Server) work() (work time.Duration, fails bool) {
	work = s.options.Config.Work
	number := s.count.Add(1)
	for _, r := range s.options.Config.Rare {
		if number%r.OneIn == 0 {
			work += r.Work
			fails = fails || r.Fail
		}
	}
	return work, fails
}

// clientClosed is nginx's status for a client that closed the connection before the response.
const clientClosed = 499

// occupy waits for a worker. caller ends when the request's caller leaves, even if ctx does not.
func (s *Server) occupy(ctx, caller context.Context) error {
	if s.workers == nil {
		return nil
	}
	select {
	case s.workers <- struct{}{}:
		return nil
	default:
	}

	// All workers are busy. Shed the request if the queue is full too.
	waiting := s.waiting.Add(1)
	defer s.waiting.Add(-1)
	limit := int64(s.options.Config.Queue)
	if limit > 0 && waiting > limit {
		return &failure{http.StatusServiceUnavailable,
			"too many requests are waiting"}
	}

	defer s.load.enqueue(caller)()
	select {
	case s.workers <- struct{}{}:
		return nil
	case <-ctx.Done():
		return &failure{clientClosed, "the caller has left"}
	}
}

// release frees the worker for the next request.
func (s *Server) release() {
	if s.workers != nil {
		<-s.workers
	}
}
