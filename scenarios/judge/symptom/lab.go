package symptom

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// The ends of links that are not nodes.
const (
	host    = wire.Host
	outside = wire.Outside
)

// lab is one Snapshot, together with what is remembered about its nodes and links.
type lab struct {
	nodes   map[string]*node
	order   []*node
	links   []*link
	peers   map[string][]*node   // by group
	workOf  map[string]groupWork // by group, once it is needed
	traffic []telemetry.Traffic
	seconds float64 // since the previous Snapshot
	waits   hostload.Disturbance
	// harm describes how users suffer, or is "" if they do not.
	harm string
}

type node struct {
	telemetry.Node
	*nodeState
	group   string
	in, out []*link
}

// key identifies a link. Each port counts separately, because one may answer while another does not.
type key struct {
	from, to string
	port     uint16
}

type link struct {
	telemetry.Requests // the zero value if they are not read
	*linkState
	from, to   *node
	port       uint16
	operations []operation
	broken     bool // it is cut or its target is out, which needs no mark
	faulty     bool // it or its target has a fault, so the machine's load is no excuse

	symptom  Symptom // the zero value unless its past or its peers are a reason
	followed bool    // trouble has been followed along it
}

// operation is one kind of request on a link.
type operation struct {
	telemetry.Operation
	check bool // it only checks on the server
}

// forgetAfter is how long the past of a node or a link is kept after it is gone.
const forgetAfter = 10 * time.Minute

func (t *Tracker) read(s telemetry.Snapshot) *lab {
	if t.nodes == nil {
		t.nodes = map[string]*nodeState{}
		t.links = map[key]*linkState{}
	}
	const usualInterval, maxInterval = 0.5, 5
	l := &lab{nodes: map[string]*node{}, peers: map[string][]*node{}, workOf: map[string]groupWork{},
		traffic: s.Traffic, seconds: usualInterval}
	if !t.clock.IsZero() && s.Time.After(t.clock) {
		l.seconds = min(s.Time.Sub(t.clock).Seconds(), maxInterval)
	}
	t.clock = s.Time
	s = diagram.WithMissing(s)
	l.waits = t.disturbance(s)
	for _, seen := range slices.Concat(s.Nodes, []telemetry.Node{{Name: host}, {Name: outside}}) {
		n := &node{Node: seen, nodeState: remembered(t.nodes, seen.Name), group: groupOf(seen)}
		n.seen = s.Time
		l.nodes[n.Name] = n
		l.order = append(l.order, n)
		l.peers[n.group] = append(l.peers[n.group], n)
	}
	hasClient := slices.ContainsFunc(l.order, (*node).isClient)
	cancelled := telemetry.CancelledAmong(s.Exchanges)
	for _, seen := range s.Links {
		from, to := l.nodes[seen.From], l.nodes[seen.To]
		probe := hasClient && seen.From == host
		if from == nil || to == nil || from == to || !seen.Observed || from.isOut() || probe {
			continue
		}
		state := remembered(t.links, key{seen.From, seen.To, seen.Port})
		state.seen = s.Time
		c := &link{linkState: state, from: from, to: to, port: seen.Port, broken: to.isOut() || isCut(seen, s)}
		c.faulty = len(seen.Faults) > 0 || slices.ContainsFunc(s.Faults, func(f telemetry.Fault) bool {
			return slices.Contains(f.Nodes, seen.To)
		})
		for _, k := range faultsOn(seen, s) {
			c.faults.note(k, s.Time)
		}
		c.noteCancelled(s.Exchanges, cancelled)
		l.add(c, seen)
	}
	maps.DeleteFunc(t.nodes, func(_ string, n *nodeState) bool { return s.Time.Sub(n.seen) > forgetAfter })
	maps.DeleteFunc(t.links, func(_ key, c *linkState) bool { return s.Time.Sub(c.seen) > forgetAfter })
	l.noteCauses(s)
	l.harm = l.findHarm()
	return l
}

func remembered[K comparable, V any](all map[K]*V, name K) *V {
	if all[name] == nil {
		all[name] = new(V)
	}
	return all[name]
}

func (l *lab) add(c *link, seen telemetry.Link) {
	if seen.Requests != nil {
		c.Requests = *seen.Requests
		c.operations = operationsOf(c.Requests)
	}
	if c.Latest.Failed > 0 {
		c.failedAt = c.seen
	}
	c.overlookCancelled()
	c.overlookHangUp()
	c.listen(l.seconds)
	c.countWork(l.seconds)
	l.links = append(l.links, c)
	c.from.out = append(c.from.out, c)
	c.to.in = append(c.to.in, c)
}

// overlookHangUp leaves out a link's failures if they are the young requests of a single moment, and others have been
// answered since. That is how it looks when callers leave, for example because their traffic is restarted.
func (c *link) overlookHangUp() {
	if c.Latest.Failed > 0 {
		c.dropped = c.Latest.Unanswered
		return
	}
	failed, _ := c.failures()
	once := c.dropped > 0 && c.count(failed) < float64(c.dropped)+0.5
	if once && c.Latest.Ended > 0 && c.Latency.P99 < longWait {
		c.overlookFailures()
	}
}

// overlookFailures hides the failures of a link's operations from all rules, and from what is learned as usual.
func (c *link) overlookFailures() {
	for i := range c.operations {
		c.operations[i].ErrorRate = 0
	}
}

// operationsOf returns the operations on a link. If they have no latencies of their own, as in older recordings, one
// that makes up most of the requests gets the link's median.
func operationsOf(r telemetry.Requests) []operation {
	listed := r.Operations
	if len(listed) == 0 && r.Rate+r.Unanswered > 0 {
		listed = []telemetry.Operation{{Rate: max(r.Rate, r.Unanswered), ErrorRate: *cmp.Or(r.ErrorRate, new(0.0))}}
	}
	timed := slices.ContainsFunc(listed, func(o telemetry.Operation) bool { return o.Typical > 0 })
	all := make([]operation, len(listed))
	for i, o := range listed {
		if !timed && o.Rate > r.Rate/2 {
			o.Typical = r.Latency.P50
		}
		if r.ErrorRate == nil { // the responses cannot be read
			o.ErrorRate = 0
		}
		all[i] = operation{Operation: o, check: reqkind.IsBackground(o.Name)}
	}
	return all
}

func isCut(l telemetry.Link, s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Faults, func(f telemetry.Fault) bool {
		return slices.Contains(l.Faults, f.ID) && fault.TraitsOf(f.Kind).Cuts
	})
}

// groupOf returns the same name for nodes that do the same work: replicas, and services such as kafka-1 and kafka-2, or
// shard-a and shard-b.
func groupOf(n telemetry.Node) string {
	stem := strings.TrimRight(cmp.Or(n.Service, n.Name), "0123456789")
	stem = strings.TrimRight(stem, "-_")
	if i := strings.LastIndexAny(stem, "-_"); i > 0 && i == len(stem)-2 {
		stem = stem[:i]
	}
	return cmp.Or(stem, n.Name) + "/" + n.Kind
}

// isOut reports whether a node is known not to serve requests.
func (n *node) isOut() bool {
	running := n.Phase == engine.PhaseRunning || n.Phase == ""
	return !running || slices.Contains([]telemetry.Health{
		telemetry.HealthStarting, telemetry.HealthDown, telemetry.HealthOffline, telemetry.HealthMissing,
	}, n.Health)
}

func (n *node) isClient() bool { return n.Role == "client" || n.Kind == engine.HelperClient }

// isUser reports whether a node's requests are those of users.
func (n *node) isUser() bool { return n.isClient() || n.Name == host }

// work returns the requests per second that a node gets, without checks and without those of its peers, and for how
// many seconds they have been counted.
func (n *node) work() (rate, period float64) {
	for _, c := range n.in {
		if !c.broken && !c.internal() && c.recentWork > 0 {
			rate += c.recentWork
			period = min(cmp.Or(period, c.counted), c.counted)
		}
	}
	return rate, period
}

// internal reports whether a link connects members of a cluster, which keep streams open to each other.
func (c *link) internal() bool { return c.from.group == c.to.group }

func (c *link) opaque() bool { return reqkind.IsOpaque(c.Protocol) }

// work returns the rate of the requests that are not checks.
func (c *link) work() float64 {
	rate := 0.0
	for _, o := range c.operations {
		if !o.check {
			rate += o.Rate
		}
	}
	return rate
}

// count returns the number of requests behind one of the link's rates.
func (c *link) count(rate float64) float64 { return rate * c.Period.Seconds() }

func (c *link) operation(name string) (operation, bool) {
	i := slices.IndexFunc(c.operations, func(o operation) bool { return o.Name == name })
	if i < 0 {
		return operation{}, false
	}
	return c.operations[i], true
}

// disturbance returns how the lab has waited for a processor in the seconds that changed figures on links cover.
func (t *Tracker) disturbance(s telemetry.Snapshot) hostload.Disturbance {
	const within, maxSnapshots = 5 * time.Second, 100
	old := func(earlier telemetry.Snapshot) bool { return s.Time.Sub(earlier.Time).Abs() > within }
	t.recent = append(slices.DeleteFunc(t.recent[max(0, len(t.recent)-maxSnapshots):], old), s)
	d := hostload.Of(t.recent)
	begun := hostload.Of(t.recent[max(0, len(t.recent)-appearAfterSlow):]) // new load must count before a mark appears
	d.Typical = max(d.Typical, begun.Typical)
	d.Longest = max(d.Longest, begun.Longest)
	return d
}
