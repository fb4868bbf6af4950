package symptom

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/judge/queues"
)

// nodeState is what is remembered about a node.
type nodeState struct {
	trouble, heat, strain settled
	seen                  time.Time
	cpu, memory           gauge              // fractions of the limits
	queue                 gauge              // requests
	lowestLags            map[string]float64 // by topic
	// What is known to be broken: in the node, in what it depends on, and on the links that lead to it.
	faults, downstream, upstream causes
	untroubledAt                 time.Time // when it last had no trouble of its own
	probe                        linkState // of its readiness probe
	unready                      Mark      // why that fails, if it is excused
}

// gauge is a figure of a node.
type gauge struct {
	now     float64 // averaged over a few Snapshots
	usual   float64
	watched float64 // seconds
}

// smoothing is the weight of the latest Snapshot in an average over a few.
const smoothing = 0.4

func (g *gauge) see(value float64, first bool) {
	g.now += smoothing * (value - g.now)
	if first {
		g.now = value
	}
}

func (g *gauge) learn(seconds float64) {
	g.watched += seconds
	g.usual += min(1, seconds/min(g.watched, declineWithin)) * (g.now - g.usual)
}

// wasBelow reports whether the gauge is known to be below a value usually.
func (g *gauge) wasBelow(value float64) bool { return g.watched >= minWatched && g.usual < value }

// judge updates the marks of a node.
func (n *node) judge(l *lab, f findings) {
	if n.isOut() {
		*n.nodeState = nodeState{seen: n.seen, faults: n.faults}
		return
	}
	own := cmp.Or(f.of(n), l.behind(n))
	if own.Kind == "" && n.trouble.shown.Kind == "" {
		n.untroubledAt = n.seen
	}
	own.Cause = own.Cause && !n.mayBePassingOn()
	n.trouble.see(own)
	if own.Kind == "" && (f.victims[n] || f.excused[n]) {
		n.trouble = settled{}
	}

	n.unready = Mark{}
	if !n.trouble.shown.Cause {
		n.unready = f.excuseProbe(n)
	}

	n.heat.see(l.heatOf(n))
	strain := cmp.Or(l.clientLimit(n), n.backlog(), l.strainOf(n, f.of(n).Kind != ""), l.slowReplica(n))
	if f.victims[n] && (strain.Kind == Queue || strain.Kind == Slow) { // it only waits for others
		n.strain = settled{}
		return
	}
	n.strain.see(strain)
	if strain.Kind == "" {
		for _, g := range []*gauge{&n.cpu, &n.memory, &n.queue} {
			g.learn(l.seconds)
		}
	}
}

// Limits for strain. A node keeps its mark until it is below the lower one.
const (
	fullCPU    = 0.9
	freeCPU    = 0.7
	fullMemory = 0.97
	freeMemory = 0.9
	longQueue  = 3
	shortQueue = 1
)

func (n *node) limit(kind Kind, high, low float64) float64 {
	if n.strain.shown.Kind == kind {
		return low
	}
	return high
}

// strainOf returns the mark for a node that is at one of its limits. blamed is true if its callers suffer from it.
// Otherwise only a node that serves requests can be strained: a worker is meant to use what it has.
func (l *lab) strainOf(n *node, blamed bool) Mark {
	first := n.cpu == gauge{} && n.memory == gauge{}
	if n.CPU != nil && n.CPULimit != nil && *n.CPULimit > 0 {
		n.cpu.see(*n.CPU / *n.CPULimit, first)
	} else {
		n.cpu.now = 0
	}
	if n.Memory != nil && n.MemoryLimit != nil && *n.MemoryLimit > 0 {
		n.memory.see(float64(*n.Memory)/float64(*n.MemoryLimit), true)
	} else {
		n.memory.now = 0
	}
	n.queue.see(n.Stats["in_queue"], false)

	reason := func(what string, of func(*node) *gauge, low float64) string {
		if blamed {
			return fmt.Sprintf("%s %s, and its callers suffer.", n.Name, what)
		}
		if rate, _ := n.work(); rate == 0 {
			return ""
		}
		if of(n).wasBelow(low) {
			return fmt.Sprintf("%s %s, which it did not before.", n.Name, what)
		}
		if l.mostPeers(n, func(peer *node) bool { return of(peer).now < low }) {
			return fmt.Sprintf("%s %s, unlike its peers.", n.Name, what)
		}
		return ""
	}
	var marks []Mark
	if n.cpu.now >= n.limit(CPULimit, fullCPU, freeCPU) {
		why := reason("uses all the processor time that it may", func(n *node) *gauge { return &n.cpu }, freeCPU)
		marks = append(marks, Mark{Kind: CPULimit, Text: "at its CPU limit", Reason: why})
	}
	if n.memory.now >= n.limit(Memory, fullMemory, freeMemory) {
		why := reason("uses all the memory that it may", func(n *node) *gauge { return &n.memory }, freeMemory)
		marks = append(marks, Mark{Kind: Memory, Text: "memory is full", Reason: why})
	}
	// The average alone would make one burst last for seconds.
	if min(n.queue.now, n.Stats["in_queue"]) >= n.limit(Queue, longQueue, shortQueue) {
		count := numfmt.Count(math.Round(n.queue.now))
		short := n.queue.now / slowerBy
		why := reason("keeps "+count+" requests in its queue", func(n *node) *gauge { return &n.queue }, short)
		marks = append(marks, Mark{Kind: Queue, Text: count + " in queue", Reason: why})
	}
	if i := slices.IndexFunc(marks, func(m Mark) bool { return m.Reason != "" }); i >= 0 {
		return marks[i]
	}
	return Mark{}
}

// mostPeers reports whether a node has enough working peers, and more than half of them meet a condition.
func (l *lab) mostPeers(n *node, meets func(*node) bool) bool {
	all, meeting := 0, 0
	for _, peer := range l.peers[n.group] {
		if peer == n || peer.isOut() {
			continue
		}
		all++
		if meets(peer) {
			meeting++
		}
	}
	return all >= minPeers && 2*meeting > all
}

// backlog returns the mark for a work queue in which items pile up.
func (n *node) backlog() Mark {
	if !queues.PilesUp(n.Node) {
		return Mark{}
	}

	count := numfmt.Count(n.Stats[queues.QueueBacklog])
	return Mark{Kind: Backlog, Text: "backlog " + count,
		Reason: n.Name + " has " + count + " unfinished items: its workers have fallen behind."}
}

// IsBacklog reports whether a subscriber's lag is much, for a topic that gets some messages per second.
func IsBacklog(lag, published float64) bool {
	const minLag, seconds = 50, 5
	return lag >= max(minLag, published*seconds)
}

// behind returns the mark for a subscriber whose lag has grown by a backlog. One that is catching up has none,
// although its lag also rises between two commits.
func (l *lab) behind(n *node) Mark {
	lags := map[string]float64{}
	for _, c := range n.out {
		for _, t := range c.Topics {
			if t.Lag != nil && !c.internal() && !strings.HasPrefix(t.Name, "__") { // those are the broker's own
				lags[t.Name] += float64(*t.Lag)
			}
		}
	}
	var found Mark
	most := 0.0
	for topic, lag := range lags {
		if n.lowestLags == nil {
			n.lowestLags = map[string]float64{}
		}
		lowest, known := n.lowestLags[topic]
		if !known || lag < lowest {
			lowest = lag
			n.lowestLags[topic] = lag
		}
		published := l.published(topic)
		if lag > most && IsBacklog(lag-lowest, published) {
			most = lag
			reason := fmt.Sprintf("%s is %s messages behind in %s, instead of %s before.",
				n.Name, numfmt.Count(lag), topic, numfmt.Count(lowest))
			found = Mark{Kind: Behind, Text: numfmt.Count(lag) + " behind", Reason: reason, Cause: true}
		}
	}
	return found
}

// published returns how many messages a topic gets per second.
func (l *lab) published(topic string) float64 {
	rate := 0.0
	for _, c := range l.links {
		for _, t := range c.Topics {
			if t.Name == topic && t.Published != nil && !c.internal() {
				rate += *t.Published
			}
		}
	}
	return rate
}
