package collect

import (
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/sidecar"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// The names of the sources.
const (
	sourceEngine   = telemetry.SourceEngine
	sourceWire     = "wire"
	sourceCgroup   = "cgroup"
	sourceTraffic  = "traffic"
	sourceRequests = telemetry.SourceRequests
)

// The states of a source.
const (
	stateOK       = "ok"
	stateDegraded = "degraded"
	stateAbsent   = telemetry.SourceAbsent
)

// latest contains the most recent data of each source. The sources' goroutines write it, and the ticker reads it.
type latest struct {
	mu      sync.Mutex
	state   engine.State
	changed chan struct{} // closed and replaced when the state changes
	events  []engine.Event
	starts  int // see startCount

	wireUsed chan struct{} // signals that a command has closed its connection to the wire
	sampled  chan struct{} // signals that the wire has sent a sample
	news     chan struct{} // signals a change for Options.Prompt

	counters   *wire.Counters
	countersAt time.Time
	records    []wire.Record
	states     []wire.State
	sample     *probe.Sample
	sampleAt   time.Time
	reports    reports
	requests   map[string]*requestStream // by node; "" for the lab's wire

	usage    map[string]engine.Usage // from the engine's statistics
	limits   map[string]engine.Detail
	inside   map[string]assemble.Reading // from commands in the containers
	refused  map[string]string           // why a command failed, by container ID
	printed  map[int][]printout          // by the index of the Printer
	commands map[string]bool             // whether the readiness commands succeed
	passed   map[string]bool             // the containers that have passed their healthcheck since their start

	sidecars sidecar.Names
	unread   map[string]error // why the loopback interface of a shared namespace is not read, by the ID of its owner

	sources map[string]telemetry.Source
}

func newLatest(state engine.State) *latest {
	return &latest{state: state, changed: make(chan struct{}), usage: map[string]engine.Usage{}, limits: map[string]engine.Detail{},
		inside: map[string]assemble.Reading{}, refused: map[string]string{}, commands: map[string]bool{}, sources: map[string]telemetry.Source{},
		requests: map[string]*requestStream{}, unread: map[string]error{}, printed: map[int][]printout{},
		passed: map[string]bool{}, wireUsed: make(chan struct{}, 1), sampled: make(chan struct{}, 1),
		news: make(chan struct{}, 1)}
}

// set changes the data.
func (l *latest) set(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change()
}

// source records the state of a source.
func (l *latest) source(name, state, text string) {
	l.set(func() { l.sources[name] = telemetry.Source{Name: name, State: state, Text: text} })
}

// current returns the state, and a channel that is closed when the state changes.
func (l *latest) current() (engine.State, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state, l.changed
}

// startCount returns how many starts of containers the engine has reported.
func (l *latest) startCount() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.starts
}

func (l *latest) setState(state engine.State) {
	l.set(func() {
		l.state = state
		close(l.changed)
		l.changed = make(chan struct{})
	})
}

// silence is the number of intervals without data after which a source counts as not responding.
const silence = 6

func (l *latest) inputs(now time.Time, options Options) assemble.Inputs {
	l.mu.Lock()
	defer l.mu.Unlock()
	in := assemble.Inputs{Time: now, State: l.withPassed(l.state), Events: l.events,
		Records: l.records, States: l.states,
		Usage: map[string]engine.Usage{}, Readings: map[string]assemble.Reading{}, Ready: map[string]bool{}}
	l.events = nil
	bound := max(silence*options.Interval, 3*time.Second)
	if l.counters != nil && now.Sub(l.countersAt) < bound {
		in.Counters = l.counters
	}
	if r := l.reports.next(now); now.Sub(r.at) < bound {
		in.Traffic = r.traffic
	}
	sample := l.sample
	if sample != nil && now.Sub(l.sampleAt) >= bound {
		sample = nil
	}
	maps.Copy(in.Readings, l.inside)
	if sample != nil {
		in.Busy, in.Waited = sample.Busy, sample.Waited
		for id, result := range sample.Nodes {
			if result.Usage != nil {
				in.Usage[id] = *result.Usage
			}
			if result.Reading != nil && result.ReadError == "" {
				in.Readings[id] = assemble.Reading{Time: result.Reading.Time, Reading: result.Reading.Reading}
			}
			if result.Ready != nil {
				in.Ready[id] = *result.Ready
			}
		}
	}
	for id, held := range l.commands {
		if before, probed := in.Ready[id]; !probed || before {
			in.Ready[id] = held
		}
	}
	if len(in.Usage) == 0 {
		for id, usage := range l.usage {
			in.Usage[id] = l.withLimits(id, usage)
		}
	}
	in.Requests, in.Sources = l.takeRequests(now.Add(-bound))
	in.Sources = append(in.Sources, l.told(in, sample, options)...)
	l.addPrintouts(&in, len(options.Printers))
	return in
}

// withLimits adds the limits, which the engine's statistics do not contain.
func (l *latest) withLimits(id string, usage engine.Usage) engine.Usage {
	d, ok := l.limits[id]
	if !ok {
		return usage
	}
	if d.NanoCPUs > 0 {
		cores := float64(d.NanoCPUs) / 1e9
		usage.CPULimit = &cores
	}
	if d.MemoryBytes > 0 {
		limit := d.MemoryBytes
		usage.MemoryLimit = &limit
	}
	return usage
}

// told returns the current state of all sources.
func (l *latest) told(in assemble.Inputs, sample *probe.Sample, options Options) []telemetry.Source {
	sources := maps.Clone(l.sources)
	if s := sources[sourceWire]; s.State == stateOK && in.Counters == nil && !l.countersAt.IsZero() {
		sources[sourceWire] = telemetry.Source{Name: sourceWire, State: stateAbsent, Text: "the wire helper is not responding"}
	}
	if s := sources[sourceTraffic]; s.State == stateOK && in.Traffic == nil && !l.reports.shown.at.IsZero() {
		sources[sourceTraffic] = telemetry.Source{Name: sourceTraffic, State: stateAbsent, Text: "the traffic client is not responding"}
	}
	cgroup := telemetry.Source{Name: sourceCgroup, State: stateAbsent, Text: "not being read"}
	switch {
	case sample != nil && sample.Cgroup != "":
		cgroup.State, cgroup.Text = stateOK, "version "+sample.Cgroup
	case len(l.usage) > 0:
		cgroup.State, cgroup.Text = stateDegraded, fmt.Sprintf("using the engine's statistics instead, every %v", usageEvery)
		if sample != nil && sample.CgroupWhy != "" {
			cgroup.Text += ": " + sample.CgroupWhy
		}
	case sample != nil:
		cgroup.Text = sample.CgroupWhy
	}
	sources[sourceCgroup] = cgroup
	list := make([]telemetry.Source, 0, len(sources))
	for _, s := range sources {
		list = append(list, s)
	}
	return append(list, l.components(in, sample, options)...)
}

// components reports for each node with metrics whether they were read.
func (l *latest) components(in assemble.Inputs, sample *probe.Sample, options Options) []telemetry.Source {
	var list []telemetry.Source
	nodes := helper.Nodes(l.state)
	names := engine.NodeNames(nodes)
	for _, c := range nodes {
		component, read := options.Components[c.Service]
		if !read || c.Phase != engine.PhaseRunning {
			continue
		}
		s := telemetry.Source{Name: component.Kind, Node: names[c.ID], State: stateAbsent, Text: l.refused[c.ID]}
		if _, ok := in.Readings[c.ID]; ok {
			s.State, s.Text = stateOK, ""
		} else if sample != nil && s.Text == "" {
			s.Text = sample.Nodes[c.ID].ReadError
		}
		list = append(list, s)
	}
	return list
}
