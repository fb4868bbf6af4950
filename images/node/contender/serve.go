package contender

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
)

// Handler returns the contender's HTTP pages.
func (c *Contender) Handler() http.Handler {
	registry := prometheus.NewRegistry()
	registry.MustRegister((*collector)(c))
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(c.Figures())
	})
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") })
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	return mux
}

// Serve competes for the lock, and serves the pages on listener, until ctx ends.
func (c *Contender) Serve(ctx context.Context, listener net.Listener) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	server := &http.Server{Handler: readable.Routes(c.Handler()), ReadHeaderTimeout: 5 * time.Second}
	ended := make(chan error, 1)
	go func() { ended <- c.Run(ctx) }()
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	err := server.Serve(listener)
	cancel()
	if running := <-ended; running != nil {
		return running
	}
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return fmt.Errorf("serve: %w", err)
}

// collector exports the statistics to Prometheus.
type collector Contender

var (
	holds   = prometheus.NewDesc("contender_holds", "1 while the contender believes that it owns the lock.", nil, nil)
	token   = prometheus.NewDesc("contender_token", "Fencing token of the current lock, or of the last one.", nil, nil)
	lost    = prometheus.NewDesc("contender_lost", "Locks lost without being released.", nil, nil)
	uses    = prometheus.NewDesc("contender_uses_total", "Uses of the resource.", nil, nil)
	refused = prometheus.NewDesc("contender_refused", "Uses rejected by the resource.", nil, nil)
)

// Describe implements prometheus.Collector.
func (c *collector) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{holds, token, lost, uses, refused} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(to chan<- prometheus.Metric) {
	f := (*Contender)(c).Figures()
	for d, value := range map[*prometheus.Desc]float64{holds: truth(f.Holds), token: float64(f.Token), lost: float64(f.Lost), refused: float64(f.Refused)} {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value)
	}
	to <- prometheus.MustNewConstMetric(uses, prometheus.CounterValue, float64(f.Uses))
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
