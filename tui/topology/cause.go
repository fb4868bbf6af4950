package topology

import (
	"math"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/internal/figure"
)

// call is a link as the diagnosis sees it.
type call struct {
	load
	from, to string
	usual    float64 // its median latency in normal times; 0 if unknown
	broken   bool    // it is cut or its target is down, which the picture shows anyway
	noisy    bool    // the machine is busy, which explains small delays
	backlog  float64 // messages that the subscriber at its end is behind, if these are too many
}

// suspect is a node as the diagnosis sees it.
type suspect struct {
	name     string
	siblings string // the same for nodes that should behave alike; "" if it has none
	shard    bool
	accused  bool // in the previous diagnosis, so that lower limits apply
}

// verdict is the diagnosis of a node.
type verdict struct {
	trouble Strain // what its callers suffer from, unless it is a victim
	hot     Strain // it gets far more requests than its siblings
	victim  bool   // its own calls are in trouble
}

// Limits of the diagnosis. Those of shares and factors are lower for a node that is already accused.
const (
	minErrors   = 0.05 // share
	minFailures = 3    // requests in the period
	minWaiting  = 3    // requests
	slowerBy    = 4    // than usual, or than the siblings
	minDelay    = 0.04 // seconds that count as slower
	noisyDelay  = 0.25 // the same on a busy machine
	hotShard    = 1.6  // times the mean rate of the siblings
	hotReplica  = 2.5
	minHotRate  = 10
	minSiblings = 3 // including the node itself
)

// diagnose follows errors, waiting requests and latency down the links, to the deepest nodes whose own calls do not
// explain them. Nodes that start requests come first in suspects.
func diagnose(suspects []suspect, calls []call) map[string]verdict {
	d := diagnosis{suspects: map[string]suspect{}, in: map[string]load{}, out: map[string][]call{}, siblings: map[string][]string{},
		verdicts: map[string]verdict{}, open: map[string]bool{}, late: map[string]bool{}}
	for _, s := range suspects {
		d.suspects[s.name] = s
	}
	calls = slices.DeleteFunc(slices.Clone(calls), func(c call) bool { // the members of a cluster keep streams open to each other
		siblings := d.suspects[c.from].siblings
		return !c.broken && siblings != "" && siblings == d.suspects[c.to].siblings
	})
	for _, c := range calls {
		d.out[c.from] = append(d.out[c.from], c)
		if in := d.in[c.to]; !c.broken && !c.messages {
			in.add(c.load)
			d.in[c.to] = in
		}
	}
	for _, s := range suspects {
		if in := d.in[s.name]; s.siblings != "" && in.rate > in.chatter {
			d.siblings[s.siblings] = append(d.siblings[s.siblings], s.name)
		}
	}
	for _, s := range suspects {
		d.visit(s.name)
	}
	for _, c := range calls {
		if v := d.verdicts[c.to]; !v.victim && !c.broken && v.trouble == (Strain{}) {
			v.trouble = d.symptom(c)
			d.verdicts[c.to] = v
		}
	}
	return d.verdicts
}

type diagnosis struct {
	suspects map[string]suspect
	in       map[string]load
	out      map[string][]call
	siblings map[string][]string // those that get work
	verdicts map[string]verdict
	open     map[string]bool // the nodes on the path that is being followed; a call back to them explains nothing
	late     map[string]bool // the nodes that are too slow for those who wait for their callers
}

// visit determines whether a node is hot, and whether it is a victim.
func (d *diagnosis) visit(name string) {
	if _, done := d.verdicts[name]; done || d.open[name] {
		return
	}
	d.open[name] = true
	v, in := verdict{hot: d.heat(d.suspects[name])}, d.in[name]
	for _, c := range d.out[name] {
		if d.open[c.to] && !c.broken {
			continue
		}
		d.visit(c.to)
		// A call that takes most of the time explains a slow node, also if it has always been that slow.
		takesTheTime := (in.errors() < minErrors || in.timesOut()) && c.p50 >= minDelay && c.p50 >= in.p50/2 && !c.background()
		d.late[c.to] = d.late[c.to] || takesTheTime && in.timesOut()
		v.victim = v.victim || c.broken || c.backlog == 0 && d.symptom(c) != (Strain{}) || takesTheTime
	}
	delete(d.open, name)
	d.verdicts[name] = v
}

// symptom returns what is wrong with a call.
func (d *diagnosis) symptom(c call) Strain {
	ease := 1.0
	if d.suspects[c.to].accused {
		ease = 0.5
	}
	least := minDelay * ease
	if c.noisy {
		least = noisyDelay
	}
	slower := func(than float64) bool { return than > 0 && c.p50 >= than*slowerBy*ease && c.p50-than >= least }
	switch {
	case c.backlog > 0:
		return Strain{Word: "behind", Text: figure.Count(c.backlog) + " behind", Cause: true}
	case c.messages:
	case c.waiting >= minWaiting:
		return Strain{Word: "no answer", Text: "does not answer", Cause: true}
	case c.errors() >= minErrors*ease && c.failed*c.period >= minFailures*ease:
		return Strain{Word: "fails", Text: "fails " + figure.Percent(c.errors()), Cause: true}
	case (c.rate-c.chatter)*c.period >= minFailures && (d.late[c.to] || slower(c.usual) || slower(d.siblingLatency(c.to))):
		return Strain{Word: "slow", Text: "slow: " + figure.Seconds(c.p50), Cause: true}
	}
	return Strain{}
}

// siblingLatency returns the median latency of a node's typical sibling, or 0 if it has none.
func (d *diagnosis) siblingLatency(name string) float64 {
	var times []float64
	for _, other := range d.siblings[d.suspects[name].siblings] {
		if p50 := d.in[other].p50; other != name && p50 > 0 {
			times = append(times, p50)
		}
	}
	if len(times) < minSiblings-1 {
		return 0
	}
	slices.Sort(times)
	return times[(len(times)-1)/2]
}

// heat compares the work of a node with that of its siblings. The difference must be more than chance.
func (d *diagnosis) heat(s suspect) Strain {
	all, in := d.siblings[s.siblings], d.in[s.name]
	own, others := in.rate-in.chatter, 0.0
	if len(all) < minSiblings || own < minHotRate {
		return Strain{}
	}
	for _, name := range all {
		if name != s.name {
			others += (d.in[name].rate - d.in[name].chatter) / float64(len(all)-1)
		}
	}
	limit, deviations := hotReplica, 4.0
	if s.shard {
		limit = hotShard
	}
	if s.accused {
		limit, deviations = 1+(limit-1)/2, 1
	}
	if own < others*limit || (own-others)*in.period < deviations*math.Sqrt(own*in.period) {
		return Strain{}
	}
	return Strain{Word: "hot", Text: "hot: " + strconv.FormatFloat(own/others, 'f', 1, 64) + "× the others"}
}
