// Package watcher is the side of package probe that runs in the wire helper. It reads the nodes and streams Samples:
//
//	handlers := control.Merge(agent.Handlers(), watcher.Handlers(watcher.Options{}))
package watcher

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"math"
	"net"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component/reader"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
)

// Options configure the watcher. The zero value is right for a helper.
type Options struct {
	Cgroups fs.FS        // nil means /sys/fs/cgroup
	Dialer  ready.Dialer // nil means NewDialer()
}

// The interval at which a component and its probes are queried, and the timeout. The interval is not shorter because
// each query costs the component time.
const (
	readEvery   = time.Second
	readTimeout = 2 * time.Second
)

// The minimum and default time between Samples.
const (
	defaultInterval = 500 * time.Millisecond
	minInterval     = 50 * time.Millisecond
)

// Handlers returns the handler for MethodWatch.
func Handlers(options Options) control.Handlers {
	if options.Cgroups == nil {
		options.Cgroups = os.DirFS("/sys/fs/cgroup")
	}
	if options.Dialer == nil {
		options.Dialer = NewDialer()
	}
	known := &pages{reasons: map[page]string{}}
	stream := control.Stream(func(ctx context.Context, ask probe.Ask, emit func(any) error) error {
		return watch(ctx, options, known, ask, emit)
	})
	return control.Handlers{probe.MethodWatch: stream}
}

// watch reads the nodes until ctx is done or the client leaves. Each node has its own goroutines, so one that does not
// respond delays nothing else. All goroutines have ended when watch returns.
func watch(ctx context.Context, options Options, known *pages, ask probe.Ask, emit func(any) error) error {
	known.keep(ask.Nodes)
	ctx, cancel := context.WithCancel(ctx)
	watchers := make([]*watcher, len(ask.Nodes))
	var all sync.WaitGroup
	defer all.Wait()
	defer cancel()
	for i, node := range ask.Nodes {
		w := &watcher{node: node, dialer: options.Dialer, pages: known}
		watchers[i] = w
		if !node.Address.IsValid() {
			continue
		}
		if node.Component != nil {
			all.Go(func() { every(ctx, readEvery, w.read) })
		}
		if len(node.Probes) > 0 {
			all.Go(func() { every(ctx, readEvery, w.check) })
		}
	}
	groups, err := NewCgroupReader(options.Cgroups, time.Now)
	why := ""
	if err != nil {
		why = err.Error()
	}
	machine, waited := &processors{}, &waits{}
	all.Go(func() { waited.measure(ctx) })
	ticker := time.NewTicker(max(cmp.Or(ask.Interval, defaultInterval), minInterval))
	defer ticker.Stop()
	for {
		s := sample(watchers, groups, why)
		s.Busy, s.Waited = machine.busy(ctx), waited.take()
		if err := emit(s); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

func every(ctx context.Context, interval time.Duration, do func(context.Context)) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		do(ctx)
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

func sample(watchers []*watcher, groups *CgroupReader, why string) probe.Sample {
	s := probe.Sample{Time: time.Now(), CgroupWhy: why, Nodes: make(map[string]probe.Result, len(watchers))}
	seen := 0
	for _, w := range watchers {
		result := w.last()
		if groups != nil {
			if usage, err := groups.Read(cmp.Or(w.node.RuntimeID, w.node.ID)); err == nil {
				seen++
				result.Usage = &usage
			} else if !errors.Is(err, ErrNoCgroup) {
				s.CgroupWhy = err.Error()
			}
		}
		s.Nodes[w.node.ID] = result
	}
	switch {
	case groups == nil:
	case seen > 0:
		s.Cgroup = groups.Version()
	case len(watchers) > 0 && s.CgroupWhy == "":
		s.CgroupWhy = "the control groups of other containers are not visible (version " + groups.Version() + ")"
	}
	return s
}

// watcher holds the latest results of one node.
type watcher struct {
	node   probe.Node
	dialer ready.Dialer
	pages  *pages

	mu     sync.Mutex
	result probe.Result
}

func (w *watcher) last() probe.Result {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.result
}

func (w *watcher) read(ctx context.Context) {
	client, ok := reader.ByKind()[w.node.Component.Kind]
	if !ok {
		w.failed(ctx, "no reader for "+w.node.Component.Kind)
		return
	}
	at := page{w.node.ID, *w.node.Component}
	if why := w.pages.whyMissing(at); why != "" {
		w.failed(ctx, why)
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	port := cmp.Or(w.node.Component.Port, client.DefaultPort())
	reading, err := client.Read(ctx, w.dialer, reader.Target{
		Address: net.JoinHostPort(w.node.Address.String(), strconv.Itoa(int(port))),
		Names:   w.node.Names,
		Path:    w.node.Component.Path, User: w.node.Component.User, Password: w.node.Component.Password,
	})
	w.pages.note(at, err)
	if err != nil {
		w.failed(ctx, err.Error())
		return
	}
	// JSON cannot represent them, and a Snapshot leaves out unknown values.
	for _, figures := range []map[string]float64{reading.Gauges, reading.Counters} {
		maps.DeleteFunc(figures, func(_ string, v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) })
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.result.Reading, w.result.ReadError = &probe.Reading{Time: time.Now(), Reading: reading}, ""
}

func (w *watcher) failed(ctx context.Context, why string) {
	if errors.Is(ctx.Err(), context.Canceled) {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.result.ReadError = why
}

func (w *watcher) check(ctx context.Context) {
	held, why := true, ""
	for _, p := range w.node.Probes {
		if err := ready.Try(ctx, w.dialer, w.node.Address, p); err != nil {
			held, why = false, p.String()+": "+err.Error()
			break
		}
	}
	if ctx.Err() != nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.result.Ready, w.result.NotReady = &held, why
}
