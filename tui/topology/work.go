package topology

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// work is what the links of a node show about its part in the pattern. Health checks do not count.
type work struct {
	share float64 // of the requests that its pool gets; 0 if it is alone, or if that is not known
	calls float64 // the requests per second that it sends to the pool that gets the most
	nodes int     // the size of that pool
	fails bool    // many of those requests fail
	// The nodes that it calls in pools of several, and how many of them respond.
	pooled, reached int

	links   int     // that it has used, or is declared to use
	failing float64 // the highest fraction of failures on one of them
	blocked bool    // one of them has a fault, waits, or leads to a node in trouble
	origin  bool    // requests to it fail, and nothing else in the picture explains that
}

// pool returns a word for the nodes that divide the same work among them.
func (n *node) pool() string {
	if n.label == "shard" || n.label == "replica" {
		return n.Kind + "/" + n.label // not a possible name of a family
	}
	return n.family
}

// factor returns how many calls a node makes for each request that it gets, or 0 if it gets too few to tell.
func (n *node) factor() float64 {
	const minRate = 1
	if n.inbound.working() < minRate {
		return 0
	}
	return n.work.calls / n.inbound.working()
}

// clearFactor is the factor from which a node multiplies its requests.
const clearFactor = 1.5

func (n *node) multiplies() bool { return n.factor() >= clearFactor }

// working returns the rate without health checks.
func (l load) working() float64 { return l.rate - l.chatter }

// measureWork compares the requests that each node gets with those of its pool, and with those that it sends.
func (m *Memory) measureWork() {
	type route struct {
		from *node
		pool string
	}
	routes, skewed := map[route]work{}, map[string]bool{}
	for _, l := range m.edges {
		from, to := m.nodes[l.from], m.nodes[l.to]
		if from.family == to.family {
			continue
		}
		from.work.follow(l, to)
		if l.pull || m.isBroker(to) {
			skewed[to.pool()] = true
			continue
		}

		r := routes[route{from, to.pool()}]
		r.calls += l.load.working()
		r.nodes++
		r.fails = r.fails || l.load.errors() >= minErrors
		if l.load.working() > l.load.lost && l.load.waiting == 0 && to.serves() {
			r.reached++
		}
		routes[route{from, to.pool()}] = r
		// The requests for a node that is out may fail before they are on any link.
		if to.out() && from.inbound.errors() >= minErrors {
			skewed[to.pool()] = true
		}
	}

	for key, r := range routes {
		w := &key.from.work
		if r.calls > w.calls {
			w.calls, w.nodes, w.fails = r.calls, r.nodes, r.fails
		}
		if r.nodes > 1 {
			w.pooled, w.reached = w.pooled+r.nodes, w.reached+r.reached
		}
	}
	for _, l := range m.edges {
		if l.load.errors() >= minShown && !m.inner(l) && !m.passedOn(l) && !m.failuresInBox(l) {
			m.nodes[l.to].work.origin = true
		}
	}
	m.measureShares(skewed)
}

// follow takes note of a link on which a node calls a server.
func (w *work) follow(l *link, server *node) {
	w.links++
	w.failing = max(w.failing, l.load.errors())
	if server.out() || server.isCause() || len(l.faults) > 0 || l.load.waiting >= minWaiting {
		w.blocked = w.blocked || l.observed
	}
}

// measureShares divides the requests of each pool among its nodes, except in the pools whose rates are skewed.
func (m *Memory) measureShares(skewed map[string]bool) {
	const minRate = 2 // below it, single requests make the shares jump
	totals, sizes := map[string]float64{}, map[string]int{}
	for _, n := range m.order {
		totals[n.pool()] += n.inbound.working()
		sizes[n.pool()]++
	}
	for _, n := range m.order {
		if pool := n.pool(); sizes[pool] > 1 && totals[pool] >= minRate && !skewed[pool] {
			n.work.share = n.inbound.working() / totals[pool]
		}
	}
}

// passedOn reports whether the trouble on a link comes from further down, where the picture shows it.
func (m *Memory) passedOn(l *link) bool {
	to := m.nodes[l.to]
	return to != nil && (to.work.blocked || to.work.failing > l.load.errors()/2)
}

// failuresInBox reports whether a box at an end of a link tells of its failures.
func (m *Memory) failuresInBox(l *link) bool {
	from, to := m.nodes[l.from], m.nodes[l.to]
	if from == nil || to == nil {
		return false
	}
	counts := func(s Strain) bool {
		return slices.Contains([]symptom.Kind{symptom.Fails, symptom.Rejects, symptom.NoAnswer}, symptom.Kind(s.Word))
	}
	callerFails := from.succeeded < from.achieved && from.work.links == 1
	return to.out() || slices.ContainsFunc(to.strains, counts) || callerFails
}

// recentTime is how long a count of incidents stands out after it has grown.
const recentTime = 10 * time.Second

// noteGrowth records when the counts of incidents have grown since the node's previous statistics.
func (n *node) noteGrowth(before map[string]float64) {
	for _, name := range incidentCounts {
		if old, known := before[name]; known && n.Stats[name] > old {
			if n.grown == nil {
				n.grown = map[string]time.Time{}
			}
			n.grown[name] = n.seen
		}
	}
}
