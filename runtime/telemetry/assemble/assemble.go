// Package assemble combines the data of a lab's sources into Snapshots. It is pure: it opens nothing and reads no
// clock, so a Snapshot depends only on its inputs.
//
//	a := assemble.New(about, assemble.DefaultWindow)
//	snapshot := a.Next(inputs)
//
// It only remembers what rates and events need. If a counter restarts (because a component was restarted, a helper
// died, or the kernel let an element expire), its rate is absent until there are two readings again, and its total
// continues from the previous value.
package assemble

import (
	"cmp"
	"net/netip"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// DefaultWindow is the period over which rates are averaged. It is long enough for steady rates and short enough to
// show a fault immediately.
const DefaultWindow = 2 * time.Second

// About contains what a lab's definition says about it. All fields may be empty.
type About struct {
	Lab, Project string
	Services     map[string]Service // by the name of the Compose service
	Links        []Link
	Possible     []Link // like Links, but not in a Snapshot until they have carried traffic
	Diagram      Diagram
	Series       bool // whether nodes get their Series
}

// Service contains the known properties of a service. Ends means that an exit with code 0 is its expected end and not a
// failure.
type Service struct {
	Kind, Role string
	Ends       bool
}

// Link is an expected connection between services, nodes, client or host. Port 0 means any port.
type Link struct {
	From, To string
	Port     uint16
	Protocol string
}

// Reading contains a component's metrics and the time at which they were read.
type Reading struct {
	Time time.Time
	component.Reading
}

// Inputs contains the sources' data at one moment. If a source is nil, it has no data (any more), and its figures are
// absent.
type Inputs struct {
	Time     time.Time
	State    engine.State
	Usage    map[string]engine.Usage // by container ID, like the following fields
	Readings map[string]Reading
	Printed  map[string][]Reading // by the commands of views
	Ready    map[string]bool      // whether the readiness probes succeed
	Busy     *float64             // the Snapshot's
	Waited   float64              // the Snapshot's
	Counters *wire.Counters
	// Requests contains the reports since the previous inputs, by stream. A stream that is being read has an entry.
	Requests map[string][]linkreport.Report
	Records  []wire.Record // the journal of faults; nil if it cannot be read
	States   []wire.State
	Traffic  []telemetry.Traffic
	Events   []engine.Event // since the previous inputs
	Sources  []telemetry.Source
}

// Assembler creates successive Snapshots of one lab. It is not safe for concurrent use.
type Assembler struct {
	about  About
	window time.Duration

	names     map[string]string // names of containers by ID, including removed ones
	cpu       map[string]*counter
	stats     map[string]map[string]*counter // by container ID and name of the component's counter
	series    map[string]map[string]*counter // the same for counters with labels
	links     map[wire.Link]*link
	requests  map[wire.Link]*readLink
	addresses map[string][]netip.Addr // the last ones of each node
	moved     map[string]bool         // the nodes whose addresses have changed
	topics    topicNames
	holders   map[netip.Addr]string // the node that has each address, or had it last
	members   map[string][]string   // the IDs in each consumer group, when it was last stable
	since     time.Time             // when the wire helper started to count
	counted   time.Time             // when it last counted
	wasReady  map[string]bool
	atLimit   map[string]bool   // by container ID: it was at its limit of tasks
	roles     map[string]string // by container ID
	faults    map[string]telemetry.Fault
	reached   map[string][]string // by the ID of a fault: the nodes that have reached its limit
	workloads map[string]telemetry.Traffic
	journal   bool // the journal of faults has been read before
	concealed bool // when it was last read, it had a curtain
	unjudged  bool // that curtain also hides verdicts
	client    bool // the traffic client has reported before
}

// New returns an Assembler that averages rates over window.
func New(about About, window time.Duration) *Assembler {
	return &Assembler{about: about, window: window, names: map[string]string{}, cpu: map[string]*counter{},
		stats: map[string]map[string]*counter{}, links: map[wire.Link]*link{}, wasReady: map[string]bool{}, roles: map[string]string{},
		faults: map[string]telemetry.Fault{}, workloads: map[string]telemetry.Traffic{}, requests: map[wire.Link]*readLink{},
		addresses: map[string][]netip.Addr{}, moved: map[string]bool{},
		series: map[string]map[string]*counter{}, atLimit: map[string]bool{},
		holders: map[netip.Addr]string{}, members: map[string][]string{}}
}

// Next returns the Snapshot for inputs.
func (a *Assembler) Next(in Inputs) telemetry.Snapshot {
	containers := helper.Nodes(in.State)
	names := engine.NodeNames(containers)
	for _, c := range in.State.Containers {
		a.names[c.ID] = cmp.Or(names[c.ID], c.Helper(), a.names[c.ID], c.Name)
	}
	if in.Records != nil {
		a.concealed = fault.Concealed(in.Records)
		a.unjudged = fault.VerdictsHidden(in.Records)
	}
	s := telemetry.Snapshot{Time: in.Time, Window: a.window, Lab: a.about.Lab, Project: a.about.Project, Busy: in.Busy, Concealed: a.concealed,
		Nodes: []telemetry.Node{}, Links: []telemetry.Link{}, Traffic: []telemetry.Traffic{}, Events: []telemetry.Event{},
		Faults: fault.Standings(in.Records, in.States), Sources: []telemetry.Source{}}
	s.Waited = in.Waited
	s.FiguresOnly = a.unjudged
	s.Traffic = append(s.Traffic, in.Traffic...)
	slices.SortFunc(s.Traffic, func(x, y telemetry.Traffic) int { return cmp.Compare(x.Workload, y.Workload) })
	s.Sources = append(s.Sources, in.Sources...)
	slices.SortStableFunc(s.Sources, func(x, y telemetry.Source) int {
		return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.Node, y.Node))
	})

	s.Events = append(s.Events, a.containerEvents(in)...)
	for _, c := range containers {
		node := a.node(c, names[c.ID], in)
		node.NetworkOf = names[c.NetworkOf]
		a.learnAddresses(c, node.Name)
		s.Events = append(s.Events, a.roleEvents(node, in.Time)...)
		s.Events = append(s.Events, a.taskLimitEvents(node, in)...)
		s.Nodes = append(s.Nodes, node)
	}
	a.verifyLimits(&s, in.Events)
	s.Events = append(s.Events, a.faultEvents(in, s.Faults)...)
	s.Events = append(s.Events, a.trafficEvents(in.Traffic, in.Time)...)
	slices.SortStableFunc(s.Events, func(x, y telemetry.Event) int { return x.Time.Compare(y.Time) })
	slices.SortFunc(s.Nodes, func(x, y telemetry.Node) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })

	a.learnTopics(in.Readings)
	a.addLags(&s, in.Readings)
	a.read(in.Requests, &s)
	topology := helper.Topology(a.about.Project, in.State)
	s.Links = append(s.Links, a.linksOf(topology, s.Nodes, in)...)
	if in.Counters != nil {
		total(s.Nodes, s.Links)
	}
	a.about.Diagram.Apply(&s)
	a.forget(in.State)
	return s
}

// forget drops the data of removed containers. Their names are kept for a while, for events that arrive late.
func (a *Assembler) forget(state engine.State) {
	there := map[string]bool{}
	for _, c := range state.Containers {
		there[c.ID] = true
	}
	for _, known := range []func(func(string) bool){
		func(gone func(string) bool) { deleteKeys(a.cpu, gone) },
		func(gone func(string) bool) { deleteKeys(a.stats, gone) },
		func(gone func(string) bool) { deleteKeys(a.series, gone) },
		func(gone func(string) bool) { deleteKeys(a.wasReady, gone) },
		func(gone func(string) bool) { deleteKeys(a.roles, gone) },
		func(gone func(string) bool) { deleteKeys(a.atLimit, gone) },
	} {
		known(func(id string) bool { return !there[id] })
	}
	const remembered = 1000
	if len(a.names) > remembered {
		deleteKeys(a.names, func(id string) bool { return !there[id] })
	}
}

func deleteKeys[V any](m map[string]V, gone func(string) bool) {
	for key := range m {
		if gone(key) {
			delete(m, key)
		}
	}
}
