package root

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/search/index"
)

// traceHeader is the request header of the W3C's recommendation Trace Context.
const traceHeader = "Traceparent"

// newTrace returns a value of traceHeader. All requests of a query carry it, so that the wire can relate them.
func newTrace() string {
	return fmt.Sprintf("00-%016x%016x-%016x-00", rand.Uint64(), rand.Uint64(), rand.Uint64()|1)
}

// slowResponse is the duration from which a response counts as slow.
const slowResponse = 400 * time.Millisecond

// origins counts where the parts of answers come from, and how fast.
type origins struct {
	speeds, parts *prometheus.CounterVec
}

func newOrigins(registry *prometheus.Registry) origins {
	o := origins{
		speeds: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "search_speed_total",
			Help: "Responses of leaves and of the root, by whether they took 400 ms or more."},
			[]string{"of", "speed"}),
		parts: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "search_parts_total",
			Help: "Parts of the index that queries needed, by the leaf that responded."}, []string{"part", "leaf"}),
	}
	registry.MustRegister(o.speeds, o.parts)
	return o
}

// responded counts a response of a leaf or of the root.
func (o origins) responded(of string, begin time.Time) {
	speed := "fast"
	if time.Since(begin) >= slowResponse {
		speed = "slow"
	}
	o.speeds.WithLabelValues(of, speed).Inc()
}

// supplied counts a part of the index that the query needed. leaf is nil if none has responded.
func (q *question) supplied(part index.Shard, leaf *branch) {
	// A single name resolves to addresses that come and go, so the values of the label would have no limit.
	if len(q.tree.config.Leaves) == 1 {
		return
	}
	name := "none"
	if leaf != nil {
		host, _, _ := net.SplitHostPort(leaf.name) // empty if the name has no port
		name = cmp.Or(host, leaf.name)
	}
	q.root.origins.parts.WithLabelValues(part.String(), name).Inc()
}
