// Package leaf is a leaf of a search tree. It holds the part of a corpus that the root assigns to it, and answers
// queries about that part.
//
//	l, err := leaf.New(leaf.Options{Name: "leaf-1", Corpus: "/corpus/kjv.txt"})
//	err = l.Serve(ctx, listener)
//
// images/node/search/README.md describes its API.
package leaf

import (
	"cmp"
	"context"
	"fmt"
	"hash/fnv"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/search/index"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Leaf.
type Options struct {
	// Name is in each response. Together with Seed it also determines which responses are slow, so different leaves are
	// slow at different times.
	Name string
	// Corpus is the file with all documents.
	Corpus string
	Config Config
	Seed   uint64
	Log    *slog.Logger // nil discards the log
}

// Leaf is a leaf of a search tree.
type Leaf struct {
	options Options
	workers chan struct{}
	index   atomic.Pointer[index.Index]
	// building is held while an index is built, so that only one is built at a time.
	building sync.Mutex

	mu   sync.Mutex
	dice *rand.Rand

	registry *prometheus.Registry
	requests *prometheus.CounterVec
	slow     prometheus.Counter
	canceled prometheus.Counter
	size     *prometheus.GaugeVec
}

// New returns a leaf that does not hold anything yet. The corpus must exist.
func New(options Options) (*Leaf, error) {
	if err := options.Config.check(); err != nil {
		return nil, err
	}
	if _, err := os.Stat(options.Corpus); err != nil {
		return nil, fmt.Errorf("find the corpus: %w", err)
	}
	options.Log = cmp.Or(options.Log, slog.New(slog.DiscardHandler))
	h := fnv.New64a()
	_, _ = h.Write([]byte(options.Name))
	l := &Leaf{options: options, dice: rand.New(rand.NewPCG(options.Seed, h.Sum64())), registry: prometheus.NewRegistry(),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "leaf_requests_total", Help: "Queries, by type."}, []string{"what"}),
		slow:     prometheus.NewCounter(prometheus.CounterOpts{Name: "leaf_slow_total", Help: "Responses that were slowed down."}),
		canceled: prometheus.NewCounter(prometheus.CounterOpts{Name: "leaf_canceled_total", Help: "Queries whose client disconnected before the response."}),
		size:     prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "leaf_held", Help: "Size of the part that the leaf holds."}, []string{"what"}),
	}
	l.registry.MustRegister(l.requests, l.slow, l.canceled, l.size)
	if n := options.Config.Workers; n > 0 {
		l.workers = make(chan struct{}, n)
	}
	return l, nil
}

// Hold replaces the part of the corpus that the leaf holds. Until the new index is ready, the leaf answers queries with
// the old one.
func (l *Leaf) Hold(holding index.Holding) (*index.Index, error) {
	l.building.Lock()
	defer l.building.Unlock()
	if have := l.index.Load(); have != nil && have.Holding().Equal(holding) {
		return have, nil
	}
	begin := time.Now()
	x, err := l.build(holding)
	if err != nil {
		return nil, err
	}
	l.index.Store(x)
	// Much more was read than is kept, and several leaves share a machine, so the memory is released now.
	debug.FreeOSMemory()
	size := x.Size()
	for what, n := range map[string]int{"documents": size.Documents, "words": size.Words, "postings": size.Postings} {
		l.size.WithLabelValues(what).Set(float64(n))
	}
	l.options.Log.Info("holding", "documents", holding.Documents, "words", holding.Words, "size", size, "took", time.Since(begin))
	return x, nil
}

func (l *Leaf) build(holding index.Holding) (*index.Index, error) {
	corpus, err := index.Read(l.options.Corpus)
	if err != nil {
		return nil, err
	}
	return index.Build(corpus, holding), nil
}

// Serve handles requests on listener until ctx ends, and then completes active requests.
func (l *Leaf) Serve(ctx context.Context, listener net.Listener) error {
	return serving.HTTP(ctx, listener, l.Handler(), serving.Options{})
}

// work waits for a worker, and then for the duration of the response; done releases the worker. It returns an error if
// the client disconnects.
func (l *Leaf) work(ctx context.Context, e effort) (done func(), err error) {
	done = func() {}
	if l.workers != nil {
		select {
		case l.workers <- struct{}{}:
			done = func() { <-l.workers }
		case <-ctx.Done():
			l.canceled.Inc()
			return nil, ctx.Err()
		}
	}
	l.mu.Lock()
	took, slow := l.options.Config.draw(l.dice, e)
	l.mu.Unlock()
	if slow {
		l.slow.Inc()
	}
	if took <= 0 {
		return done, nil
	}
	if err := stoppable.Sleep(ctx, took); err != nil {
		l.canceled.Inc()
		done()
		return nil, err
	}
	return done, nil
}
