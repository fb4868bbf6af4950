// Package topology draws the topology of a lab: services in layers that follow the flow of work, with the
// declared links and those that carry traffic. A node that dies keeps its place until it is removed.
package topology

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// outsiders are ends of links that are not nodes of the lab.
var outsiders = []string{"host", "outside"}

// node is a node of the lab in its last known state.
type node struct {
	telemetry.Node
	present  bool
	seen     time.Time
	outsider bool
	faults   []telemetry.Fault
	// Totals of the workloads that a client runs: their number, their requests, and the highest p99.
	workloads           int
	achieved, succeeded float64
	p99                 float64
	stalled             int // the requests that wait in workloads that get nothing

	family   string   // the nodes that are placed together and can be folded into one box
	alone    bool     // its family has no other node
	label    string   // its role, unless it has ever reported one, which can change
	reports  bool     // it has reported its role
	machine  string   // the same word for nodes that are drawn as one group
	finished bool     // a set-up container that has done its work
	strains  []Strain // the most important first
	severity int      // how much attention it needs, from 0 to 3

	inbound load // the requests that it gets
	work    work
	grown   map[string]time.Time // when each count of incidents last grew
	topic   *topic               // set if this is the box of a topic
}

// link combines all links from one node to another, over all ports.
type link struct {
	from, to           string
	declared, observed bool
	pull               bool    // the work moves from the server to the caller
	bytes, packets     float64 // per second, in both directions
	carried            uint64  // bytes since the lab started
	load               load
	habit              habit
	activity           activity
	lag                float64 // of a subscriber; negative if unknown
	faults             []telemetry.Fault
	present            bool
}

// course returns the ends of a link in the direction of the work.
func (l *link) course() (from, to string) {
	if l.pull {
		return l.to, l.from
	}
	return l.from, l.to
}

func (l *link) active() bool { return l.bytes > 0 || l.packets > 0 || l.load.rate > 0 }

// reset clears the figures of the last Snapshot.
func (l *link) reset() {
	*l = link{
		from: l.from, to: l.to, declared: l.declared, observed: l.observed, pull: l.pull,
		habit: l.habit, activity: l.activity, lag: -1,
	}
}

// withFaults returns faults with those of more that it does not contain yet.
func withFaults(faults, more []telemetry.Fault) []telemetry.Fault {
	for _, f := range more {
		if !slices.ContainsFunc(faults, func(o telemetry.Fault) bool { return o.ID == f.ID }) {
			faults = append(slices.Clip(faults), f)
		}
	}
	return faults
}

type linkName struct{ from, to string }

// Memory is the structure of a lab: its nodes and links. Its version changes together with the structure,
// but not if a node dies or a rate changes.
type Memory struct {
	// Ignored are the workloads whose requests are not those of users. A client's box leaves them out.
	Ignored []string

	nodes   map[string]*node
	links   map[linkName]*link
	order   []*node // clients first, then by service and number
	edges   []*link
	silent  int // the links that are left out of edges because they have never carried traffic
	topics  map[string]*topic
	flows   map[linkName]*link // to and from topics
	version int
	updates int // changes with every Snapshot
	clock   time.Time
	latest  telemetry.Snapshot
	marks   symptom.Tracker
	strains map[string]Strain
	byNeed  []telemetry.Node // nil after a change

	client, declared bool // the lab has had a client, and declared links
	unmeasured       bool // nothing is known about the traffic on links
}

// NewMemory returns an empty Memory.
func NewMemory() *Memory {
	return &Memory{nodes: map[string]*node{}, links: map[linkName]*link{}, topics: map[string]*topic{}, flows: map[linkName]*link{}}
}

// Reset forgets everything, so that Update can start again at an earlier Snapshot. Views keep their settings.
func (m *Memory) Reset() {
	old := *m
	*m = *NewMemory()
	m.Ignored, m.version, m.updates = old.Ignored, old.version+1, old.updates+1
}

// Update processes a Snapshot.
func (m *Memory) Update(s telemetry.Snapshot) { m.UpdateWith(s, s) }

// UpdateWith is like Update, but takes the figures on links and clients from a copy of s that covers another period.
// Marks are found in s.
func (m *Memory) UpdateWith(s, figures telemetry.Snapshot) {
	m.clock, m.byNeed = s.Time, nil
	m.latest = s
	m.latest.Exchanges = nil // they are large
	m.updates++
	unmeasured := series.LinksUnmeasured(s)
	changed := unmeasured != m.unmeasured
	m.unmeasured = unmeasured
	s = diagram.WithMissing(s)
	for _, n := range m.nodes {
		n.present = false
	}
	for _, seen := range s.Nodes {
		changed = m.see(seen, s, false) || changed
	}
	for _, l := range m.links {
		l.reset()
	}
	drawn := m.drawnOutsiders(s)
	for _, seen := range s.Links {
		if isOutsider(seen.From) && !drawn(seen) || isOutsider(seen.To) && !drawn(seen) {
			continue
		}
		for _, end := range []string{seen.From, seen.To} {
			if isOutsider(end) {
				changed = m.see(telemetry.Node{Name: end, Service: end}, s, true) || changed
			}
		}
		changed = m.seeLink(seen, s.Faults) || changed
	}
	changed = m.dropRenamed() || changed
	changed = m.seeDiagram(s) || changed
	changed = m.findCasual() || changed
	if m.expire() || changed {
		m.arrange()
	}
	m.listen(diagram.WithMissing(figures).Links)
	m.traffic(figures.Traffic)
	if m.seeTopics(s) {
		m.version++
	}
	m.judge(s)
}

// dropRenamed forgets links to the owner of a shared address that have turned out to end at one of its sidecars.
func (m *Memory) dropRenamed() (dropped bool) {
	for name, l := range m.links {
		if owner := m.nodes[l.to].NetworkOf; l.present && owner != "" {
			old := linkName{name.from, owner}
			if before := m.links[old]; before != nil && !before.present {
				delete(m.links, old)
				dropped = true
			}
		}
	}
	return dropped
}

// listen adds up the requests on the ports of each link. The links are sorted by their ends.
func (m *Memory) listen(links []telemetry.Link) {
	var latest telemetry.Counts
	waiting, wait := 0, 0.0
	for i, seen := range links {
		l := m.links[linkName{seen.From, seen.To}]
		if l == nil {
			continue
		}
		if r := seen.Requests; r != nil && m.nodes[seen.From].mark().Word != "down" { // its rates are of the past
			l.load.add(loadOf(r))
			latest = telemetry.Counts{Period: r.Latest.Period, Sent: latest.Sent + r.Latest.Sent, Ended: latest.Ended + r.Latest.Ended,
				Unanswered: latest.Unanswered + r.Latest.Unanswered}
			waiting, wait = waiting+r.Waiting, max(wait, r.LongestWait)
		}
		if i+1 == len(links) || links[i+1].From != seen.From || links[i+1].To != seen.To {
			l.listen(latest, waiting, wait)
			latest, waiting, wait = telemetry.Counts{}, 0, 0
		}
	}
}

func isOutsider(name string) bool { return slices.Contains(outsiders, name) }

// drawnOutsiders returns which links from or to the outside belong to the drawing. They are declared, so that the drawing
// does not change if a learner or a probe of ddsctl connects to a node. If a lab has a client, the host is left out, and
// if it declares no links at all, all links are drawn. Both stay true while ddsctl recreates the client.
func (m *Memory) drawnOutsiders(s telemetry.Snapshot) func(telemetry.Link) bool {
	m.client = m.client || slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Role == "client" || n.Kind == "client" })
	m.declared = m.declared || slices.ContainsFunc(s.Links, func(l telemetry.Link) bool { return l.Declared })
	return func(l telemetry.Link) bool {
		if m.client && l.From == "host" {
			return false
		}
		return l.Declared || l.Observed && !m.declared
	}
}

func (m *Memory) see(seen telemetry.Node, s telemetry.Snapshot, outsider bool) (fresh bool) {
	n := m.nodes[seen.Name]
	if n == nil {
		n, fresh = &node{}, true
		m.nodes[seen.Name] = n
	}
	before := *n
	*n = node{Node: seen, present: true, seen: s.Time, outsider: outsider, family: before.family}
	n.machine, n.finished = before.machine, before.finished
	n.alone, n.grown = before.alone, before.grown
	n.noteGrowth(before.Stats)
	n.reports = before.reports || seen.RoleReported
	if !n.reports {
		n.label = cmp.Or(seen.Role, before.label)
	}
	fresh = fresh || n.label != before.label
	if seen.Machine != before.Machine {
		n.machine, fresh = "", true
	}
	for _, f := range s.Faults {
		if diagram.Carries(seen, f) {
			n.faults = append(n.faults, f)
		}
	}
	return fresh
}

func (m *Memory) seeLink(seen telemetry.Link, faults []telemetry.Fault) (fresh bool) {
	if m.nodes[seen.From] == nil || m.nodes[seen.To] == nil || seen.From == seen.To {
		return false
	}
	name := linkName{seen.From, seen.To}
	l := m.links[name]
	if l == nil {
		l, fresh = &link{from: seen.From, to: seen.To}, true
		m.links[name] = l
	}
	if m.silent > 0 && seen.Observed && !l.observed {
		fresh = true
	}
	l.present = true
	l.activity.see(seen, m.clock)
	l.declared, l.observed = l.declared || seen.Declared || seen.Loopback, l.observed || seen.Observed
	l.bytes += seen.Forward.BytesPerSecond + seen.Backward.BytesPerSecond
	l.carried += seen.Forward.Bytes + seen.Backward.Bytes
	l.packets += seen.Forward.PacketsPerSecond + seen.Backward.PacketsPerSecond
	for i, f := range faults {
		if slices.Contains(seen.Faults, f.ID) {
			l.faults = withFaults(l.faults, faults[i:i+1])
		}
	}
	return fresh
}

func (m *Memory) arrange() {
	m.version++
	m.byNeed = nil
	m.families()
	m.order, m.edges = m.order[:0], m.edges[:0]
	for _, n := range m.nodes {
		m.order = append(m.order, n)
	}
	slices.SortFunc(m.order, func(a, b *node) int {
		return cmp.Or(-compareBool(a.root(), b.root()), cmp.Compare(a.family, b.family), natural(a.Service, b.Service), cmp.Compare(a.Number, b.Number), cmp.Compare(a.Name, b.Name))
	})
	for _, l := range m.links {
		if !l.activity.dormant && !l.activity.casual {
			m.edges = append(m.edges, l)
		}
	}
	slices.SortFunc(m.edges, func(a, b *link) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
	})
	m.dropSilent()
}

// root reports whether a node belongs at the left edge, because it sends requests and receives none.
func (n *node) root() bool {
	return n.outsider && n.Name == "host" || n.Role == "client" || n.Kind == "client"
}

func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// Names returns the existing nodes in the order in which they are drawn.
func (m *Memory) Names() []string {
	var names []string
	for _, n := range m.order {
		if n.present && !n.outsider {
			names = append(names, n.Name)
		}
	}
	return names
}
