// Package root is the root of a search tree. It divides a corpus among leaves, queries them, and combines their
// results.
//
//	r, err := root.New(root.Options{Config: root.Config{Leaves: []string{"leaf-1:8080", "leaf-2:8080"}, Distribution: root.Documents}})
//	err = r.Serve(ctx, listener)
//
// images/node/search/README.md describes its API.
package root

import (
	"context"
	"fmt"
	"log/slog"
	"math"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/serving"
)

// Options configures a Root.
type Options struct {
	Config Config
	// Resolver looks up host names; nil means the system's resolver.
	Resolver func(ctx context.Context, host string) ([]string, error)
	// Now returns the current time; nil means the system clock.
	Now func() time.Time
	Log *slog.Logger // nil discards the log
}

// Root is the root of a search tree.
type Root struct {
	config   Config
	resolver func(ctx context.Context, host string) ([]string, error)
	now      func() time.Time
	log      *slog.Logger
	client   *http.Client

	tree   atomic.Pointer[tree] // nil until the leaves have been found
	corpus atomic.Int64         // total number of documents
	load   *load
	asks   sync.WaitGroup // active requests to leaves

	registry *prometheus.Registry
	metrics  metrics
	origins  origins
}

type metrics struct {
	answers                                      *prometheus.CounterVec
	seconds                                      prometheus.Histogram
	requests, failures, hedges, denied, received prometheus.Counter
}

// connectTimeout limits how long connecting to a leaf may take before the next leaf is tried. Without it, the root
// would wait for a leaf whose container is gone, because nothing even refuses the connection.
const connectTimeout = 500 * time.Millisecond

// connectionsKept is the number of idle connections to keep for each leaf.
const connectionsKept = 64

// New returns a Root. It has no leaves until Serve is called.
func New(options Options) (*Root, error) {
	config, err := options.Config.withDefaults()
	if err != nil {
		return nil, fmt.Errorf("the root's configuration: %w", err)
	}
	r := &Root{config: config, resolver: options.Resolver, now: options.Now, log: options.Log, registry: prometheus.NewRegistry()}
	if r.resolver == nil {
		r.resolver = net.DefaultResolver.LookupHost
	}
	if r.now == nil {
		r.now = time.Now
	}
	if r.log == nil {
		r.log = slog.New(slog.DiscardHandler)
	}
	r.load = &load{now: r.now, tokens: math.MaxFloat64}
	r.client = &http.Client{Transport: &http.Transport{
		DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
		MaxIdleConnsPerHost: connectionsKept, IdleConnTimeout: time.Minute, DisableCompression: true,
	}}
	counter := func(name, help string) prometheus.Counter {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: name, Help: help})
		r.registry.MustRegister(c)
		return c
	}
	gauge := func(name, help string, read func() float64) {
		r.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, read))
	}
	r.metrics = metrics{
		answers: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "search_answers_total", Help: "Responses: complete, partial or none."}, []string{"answer"}),
		seconds: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "search_seconds", Help: "Duration of responses.",
			Buckets: prometheus.ExponentialBuckets(0.001, 2, 14)}),
		requests: counter("search_leaf_requests_total", "Requests to leaves."),
		failures: counter("search_leaf_failures_total", "Failed requests to leaves."),
		hedges:   counter("search_hedges_total", "Additional requests because a leaf was slow."),
		denied:   counter("search_hedges_denied_total", "Additional requests that were not sent because the budget was used up."),
		received: counter("search_leaf_bytes_total", "Bytes received from leaves."),
	}
	r.registry.MustRegister(r.metrics.answers, r.metrics.seconds)
	r.origins = newOrigins(r.registry)
	gauge("search_extra_load", "Additional requests per regular request to a leaf, over the last seconds.", r.load.share)
	gauge("search_leaves", "Leaves of the tree.", func() float64 { n, _ := r.leaves(); return float64(n) })
	gauge("search_leaves_usable", "Leaves that are not suspended.", func() float64 { _, n := r.leaves(); return float64(n) })
	return r, nil
}

func (r *Root) leaves() (all, usable int) {
	t := r.tree.Load()
	if t == nil {
		return 0, 0
	}
	return len(t.branches), len(r.usable(t.branches))
}

// Serve manages the leaves, and handles HTTP requests on listener, until ctx ends.
func (r *Root) Serve(ctx context.Context, listener net.Listener) error {
	defer r.client.CloseIdleConnections()
	defer r.asks.Wait()
	return serving.HTTP(ctx, listener, r.Handler(), serving.Options{}, (&keeper{root: r}).run)
}
