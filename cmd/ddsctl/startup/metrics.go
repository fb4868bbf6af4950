// Package startup postpones work that libraries do while the program initializes.
//
// Go initializes the packages whose imports are ready in the order of their import paths, so this one runs before
// etcd. Only the speed depends on that order.
package startup

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

func init() {
	registry := &lazyRegistry{registerer: prometheus.DefaultRegisterer, gatherer: prometheus.DefaultGatherer}
	prometheus.DefaultRegisterer, prometheus.DefaultGatherer = registry, registry
}

// lazyRegistry postpones MustRegister until another method is called. etcd registers over a hundred metrics during
// initialization, and each registration waits for a goroutine on another thread.
type lazyRegistry struct {
	registerer prometheus.Registerer
	gatherer   prometheus.Gatherer

	mu      sync.Mutex
	pending []prometheus.Collector
}

func (r *lazyRegistry) MustRegister(collectors ...prometheus.Collector) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pending = append(r.pending, collectors...)
}

func (r *lazyRegistry) Register(c prometheus.Collector) error {
	r.flush()
	return r.registerer.Register(c)
}

func (r *lazyRegistry) Unregister(c prometheus.Collector) bool {
	r.flush()
	return r.registerer.Unregister(c)
}

func (r *lazyRegistry) Gather() ([]*dto.MetricFamily, error) {
	r.flush()
	return r.gatherer.Gather()
}

func (r *lazyRegistry) flush() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.registerer.MustRegister(r.pending...)
	r.pending = nil
}
