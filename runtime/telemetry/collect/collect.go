// Package collect reads the sources of a running lab (the engine, its wire helper, its traffic client, its components)
// and returns a stream of Snapshots.
//
//	for snapshot, err := range collect.Watch(ctx, engine, collect.Options{About: about}) { ... }
//
// Each source has its own goroutines. If a source is lost, they keep reconnecting, and Snapshot.Sources reports it. If
// a cheap source is unavailable, a more expensive one replaces it at a lower frequency, for example the engine's
// statistics instead of the cgroups. All goroutines have ended when the loop over the stream ends.
package collect

import (
	"context"
	"io"
	"iter"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
)

// Engine contains the engine's methods that this package needs.
type Engine interface {
	State(ctx context.Context, project string) (engine.State, error)
	Events(ctx context.Context, project string) (<-chan engine.Event, <-chan error)
	OpenExec(ctx context.Context, id string, command []string) (io.ReadWriteCloser, error)
	Statistics
}

// Statistics contains the more expensive ways to read a container's figures.
type Statistics interface {
	Usage(ctx context.Context, id string) (engine.Usage, error)
	Detail(ctx context.Context, id string) (engine.Detail, error)
	Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error)
}

// DefaultInterval is the default time between Snapshots.
const DefaultInterval = 500 * time.Millisecond

// Options configure Watch.
type Options struct {
	About assemble.About // its Project is the one to watch
	// Components describes how to read the metrics of each service. Other services are not read.
	Components map[string]probe.Component
	// Probes contains the readiness probes by service.
	Probes   map[string][]ready.Probe
	Interval time.Duration // between Snapshots; 0 means DefaultInterval
	Window   time.Duration // for rates; 0 means assemble.DefaultWindow
	// Healthchecks contains the checks that the engine runs by itself, by service.
	Healthchecks map[string]ready.Probe
	// Tap selects single requests for Snapshot.Exchanges. nil means none.
	Tap *telemetry.Tap
	// Routes are what the project declares about its requests.
	Routes []telemetry.Route
	// Printers are repeated while the lab is watched. Their metrics need About.Series.
	Printers []Printer
	// Prompt adds a Snapshot as soon as the wire is connected or the first CPU figures have come from the engine, and
	// whenever a fault or a node's phase has changed. It is for people who wait for the screen; measurements need
	// Snapshots at regular intervals.
	Prompt bool
	// Wire, if set, lends an open connection to the wire, which Watch then uses instead of its own.
	Wire func(ctx context.Context) (*control.Client, error)
}

// Watch yields a Snapshot at every interval until the loop ends or ctx is done. It yields an error, and ends, only if
// the lab cannot be read at the start. Sources that are lost later are reported in the Snapshots. A slow reader gets
// fewer Snapshots, not old ones.
func Watch(ctx context.Context, e Engine, options Options) iter.Seq2[telemetry.Snapshot, error] {
	if options.Interval <= 0 {
		options.Interval = DefaultInterval
	}
	if options.Window <= 0 {
		options.Window = assemble.DefaultWindow
	}
	return func(yield func(telemetry.Snapshot, error) bool) {
		state, err := e.State(ctx, options.About.Project)
		if err != nil {
			yield(telemetry.Snapshot{}, err)
			return
		}
		ctx, cancel := context.WithCancel(ctx)
		c := &collector{engine: e, options: options, latest: newLatest(state)}
		c.latest.sidecars.Update(helper.Nodes(state))
		var all sync.WaitGroup
		defer all.Wait()
		defer cancel()
		for _, follow := range []func(context.Context){c.followEngine, c.followWire, c.followClient, c.pollUsage, c.pollInside, c.followLoopbacks} {
			all.Go(func() { follow(ctx) })
		}
		all.Go(func() { c.pollStarting(ctx) })
		for i := range options.Printers {
			all.Go(func() { c.pollPrinter(ctx, i) })
		}
		listed := make(chan struct{})
		all.Go(func() { c.pollSockets(ctx, listed) })
		assembler := assemble.New(options.About, options.Window)
		ticker := time.NewTicker(options.Interval)
		defer ticker.Stop()
		pause(ctx, minListEvery, listed) // so that links do not change their names after the first Snapshot
		var news <-chan struct{}
		if options.Prompt {
			news = c.latest.news
		}
		for inStep := false; ; {
			var now time.Time
			select {
			case <-ctx.Done():
				return
			case now = <-ticker.C:
			case <-news:
				pause(ctx, newsSettle, nil)
				if !inStep { // the wire's streams have just begun, so each tick now follows their latest data
					ticker.Reset(options.Interval)
				}
				now, inStep = time.Now(), true
			}
			if !yield(c.snapshot(assembler, now), nil) {
				return
			}
		}
	}
}

// newsSettle is how long a prompt Snapshot waits for the data that other sources send at the same moment.
const newsSettle = 30 * time.Millisecond

type collector struct {
	engine  Engine
	options Options
	latest  *latest
}

// Pauses before reconnecting to a lost source, and between rounds of expensive queries.
const (
	againAfter   = time.Second
	stateEvery   = 2 * time.Second
	usageEvery   = 2 * time.Second
	insideEvery  = 2 * time.Second
	commandEvery = 5 * time.Second
)

// pause waits, but not longer than until ctx is done or wake (which may be nil) is closed.
func pause(ctx context.Context, d time.Duration, wake <-chan struct{}) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	case <-wake:
	}
}

// awaitHelper waits before the next connection to a helper. It returns at once when a helper runs that did not run in
// the earlier state.
func (c *collector) awaitHelper(ctx context.Context, earlier engine.State, kind string) {
	lost, absent := helper.Find(earlier, kind)
	ctx, cancel := context.WithTimeout(ctx, againAfter)
	defer cancel()
	for ctx.Err() == nil {
		state, changed := c.latest.current()
		if found, err := helper.Find(state, kind); err == nil && (absent != nil || found.ID != lost.ID) {
			return
		}
		pause(ctx, againAfter, changed)
	}
}

// notify wakes the reader of a channel with room for one signal, without waiting for it.
func notify(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
