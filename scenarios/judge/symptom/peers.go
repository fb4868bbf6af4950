package symptom

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// task is an operation that one group of nodes asks of another.
type task struct {
	from, to, operation string
	port                uint16
}

// peerFigures describes how the nodes of a group do a task. Each figure is the lower median, so it is that of a healthy
// node as long as half of them are healthy.
type peerFigures struct {
	nodes             map[*node]bool
	errors, latencies []float64
	requests          float64
}

func (c *link) task(o operation) task { return task{c.from.group, c.to.group, o.Name, c.port} }

func (l *lab) peerFigures() map[task]*peerFigures {
	all := map[task]*peerFigures{}
	for _, c := range l.links {
		if c.broken || len(l.peers[c.to.group]) < 2 {
			continue
		}
		for _, o := range c.operations {
			if o.check || c.count(o.Rate) < minTimed {
				continue
			}
			f := remembered(all, c.task(o))
			if f.nodes == nil {
				f.nodes = map[*node]bool{}
			}
			f.nodes[c.to] = true
			f.requests += c.count(o.Rate)
			f.errors = append(f.errors, o.ErrorRate)
			if o.Typical > 0 {
				f.latencies = append(f.latencies, o.Typical)
			}
		}
	}
	for _, f := range all {
		slices.Sort(f.errors)
		slices.Sort(f.latencies)
	}
	return all
}

func lowerMedian(sorted []float64) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[(len(sorted)-1)/2]
}

// differs returns how a link is worse than those to the peers of its target.
func (l *lab) differs(c *link, peers map[task]*peerFigures) Symptom {
	for _, o := range c.operations {
		f := peers[c.task(o)]
		if f == nil || len(f.nodes) < 2 {
			continue
		}
		if share := lowerMedian(f.errors); c.failsBeyond(o, share, f.requests/float64(len(f.errors))) {
			return c.failing(o).because(", but " + numfmt.Percent(share) + " of those to its peers")
		}
		if typical := lowerMedian(f.latencies); len(f.nodes) > minPeers && l.slower(c, o, typical) {
			return c.slow(o, typical).because(", but " + numfmt.Seconds(typical) + " to its peers")
		}
	}
	if c.opaque() || c.silence < minWait || c.Waiting-c.open < minWaiting || c.overdue() == 0 {
		return Symptom{}
	}
	peerAnswers := func(other *link) bool { return other.to != c.to && other.to.group == c.to.group && l.works(other) }
	if slices.ContainsFunc(c.from.out, peerAnswers) {
		return c.waiting().because(", while its peers answer")
	}
	return Symptom{}
}

// works reports whether a link carries work, and gets timely responses.
func (l *lab) works(c *link) bool {
	failed, _ := c.newFailures()
	answered := c.count(c.work()) >= minTimed && c.silence == 0 && c.LongestWait < longWait
	return answered && !c.broken && failed < minErrors*c.work()
}

// Limits for a node that is hot, as multiples of the mean rate of its peers.
const (
	hotShard   = 1.8
	hotReplica = 2.5
	minHotRate = 10
)

// heatOf compares the work of a node with that of its peers. The difference must be more than chance.
func (l *lab) heatOf(n *node) Mark {
	own, period := n.work()
	if own < minHotRate || n.RoleReported || n.isBroker() { // leaders are meant to get more
		return Mark{}
	}
	group := l.groupWork(n.group)
	if group.nodes <= minPeers || slices.ContainsFunc(group.hindered, func(peer *node) bool { return peer != n }) {
		return Mark{}
	}
	others := (group.rate - own) / float64(group.nodes-1)
	limit, deviations := hotReplica, 4.0
	if n.Role == "shard" {
		limit = hotShard
	}
	if n.heat.shown.Kind != "" {
		limit *= 0.9
		deviations = 1
	}
	if own < others*limit || (own-others)*period < deviations*math.Sqrt(own*period) {
		return Mark{}
	}
	short := fmt.Sprintf("hot: %.1f×", own/others)
	return Mark{Kind: Hot, Text: short + " the others", Short: short,
		Reason: fmt.Sprintf("%s gets %s, but each of its peers %s.", n.Name, numfmt.Rate(own), numfmt.Rate(others))}
}

// groupWork is the work of those nodes of a group that get any.
type groupWork struct {
	nodes    int
	rate     float64
	hindered []*node
}

func (l *lab) groupWork(group string) groupWork {
	sum, known := l.workOf[group]
	if known {
		return sum
	}
	for _, peer := range l.peers[group] {
		if peer.hindered() {
			sum.hindered = append(sum.hindered, peer)
		}
		if rate, _ := peer.work(); rate > 0 {
			sum.nodes++
			sum.rate += rate
		}
	}
	l.workOf[group] = sum
	return sum
}

// hindered reports whether calls to a node fail, or it has just been broken. It may then get less than its share, which
// makes no peer hot.
func (n *node) hindered() bool {
	const averaged = 20 * time.Second // for so long, a gap lowers recentWork noticeably
	return slices.ContainsFunc(n.in, func(c *link) bool {
		fails := c.ErrorRate != nil && *c.ErrorRate > minErrors
		return fails || min(c.seen.Sub(c.faults.last()), c.seen.Sub(n.faults.last())) < averaged
	})
}

func (n *node) isBroker() bool {
	return slices.ContainsFunc(n.in, func(c *link) bool { return len(c.Topics) > 0 })
}

// slowReplica compares the response time that a node reports itself with those of its peers.
func (l *lab) slowReplica(n *node) Mark {
	own, reported := ResponseTime(n.Node)
	if !reported || own < max(minDelay, l.waits.Delay(hostload.TailLatency)) {
		return Mark{}
	}
	var times []float64
	for _, peer := range l.peers[n.group] {
		if seconds, ok := ResponseTime(peer.Node); ok && peer.Service == n.Service {
			times = append(times, seconds)
		}
	}
	slices.Sort(times)
	typical := lowerMedian(times)
	if len(times) <= minPeers || own < n.limit(Slow, slowerBy, slowerBy/2)*typical {
		return Mark{}
	}
	return Mark{Kind: Slow, Text: "slow: " + numfmt.Seconds(own), Reason: fmt.Sprintf(
		"%s reports %s for a request, but its peers %s.", n.Name, numfmt.Seconds(own), numfmt.Seconds(typical))}
}

// The endings of the statistics that a histogram of durations has.
const (
	SecondsSum   = "_seconds_sum_per_second"
	SecondsCount = "_seconds_count_per_second"
)

// ResponseTime returns the mean time in seconds that a node needs for a request, if its component has a histogram of
// them. Of several histograms, it uses the busiest.
func ResponseTime(n telemetry.Node) (float64, bool) {
	best, most := "", 0.0
	for name := range n.Stats {
		base, ok := strings.CutSuffix(name, SecondsSum)
		if !ok {
			continue
		}
		if count := n.Stats[base+SecondsCount]; count > most || count == most && base < best {
			best = base
			most = count
		}
	}
	if most == 0 {
		return 0, false
	}
	return n.Stats[best+SecondsSum] / most, true
}
