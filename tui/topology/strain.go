package topology

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/cell"
	"github.com/ddsctl/ddsctl/internal/figure"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Strain is the reason why a node that is running is probably slow or fails. The zero value means that there is none.
type Strain struct {
	Word string // one or two words, for a table
	Text string // for a box
	// Cause is set if the node's callers suffer, and its own calls do not explain it.
	Cause bool
}

// Limits for a Strain. A node keeps its Strain until it is clearly below the limit, so that lists and boxes do not
// flicker.
const (
	fullCPU, freeCPU       = 0.9, 0.7 // of the CPU limit, averaged over a few Snapshots
	fullMemory, freeMemory = 0.97, 0.9
	slowFactor, fastFactor = 4, 2 // response time compared with the median of the node's replicas
	slowSeconds            = 0.002
	longQueue, shortQueue  = 1, 0.5 // requests, averaged over a few Snapshots: a single one that waits is normal
	smoothing              = 0.4
)

// strained updates the Strain of a node. before is its previous state and can be nil.
func (n *node) strained(before *node) {
	n.strain = Strain{}
	if n.outsider || n.CPU == nil {
		return
	}
	was := Strain{}
	if before != nil {
		was, n.cpuShare, n.queue = before.strain, before.cpuShare, before.queue
	}
	limit := func(word string, full, free float64) float64 {
		if was.Word == word {
			return free
		}
		return full
	}
	if n.CPULimit != nil && *n.CPULimit > 0 {
		n.cpuShare += smoothing * (*n.CPU / *n.CPULimit - n.cpuShare)
		if n.cpuShare >= limit("CPU limit", fullCPU, freeCPU) {
			n.strain = Strain{Word: "CPU limit", Text: "at its CPU limit"}
			return
		}
	}
	if n.Memory != nil && n.MemoryLimit != nil && *n.MemoryLimit > 0 && float64(*n.Memory)/float64(*n.MemoryLimit) >= limit("memory", fullMemory, freeMemory) {
		n.strain = Strain{Word: "memory", Text: "memory is full"}
		return
	}
	n.queue += smoothing * (n.Stats["in_queue"] - n.queue)
	if n.queue >= limit("queue", longQueue, shortQueue) {
		n.strain = Strain{Word: "queue", Text: figure.Count(math.Round(n.queue)) + " in queue"}
	}
}

// slow finds nodes that respond much more slowly than the other replicas of their service.
func (m *Memory) slow(before map[string]Strain) {
	byService := map[string][]*node{}
	for _, n := range m.nodes {
		if _, ok := ResponseTime(n.Node); ok && n.present {
			byService[n.Service] = append(byService[n.Service], n)
		}
	}
	for _, replicas := range byService {
		if len(replicas) < 3 {
			continue
		}
		times := make([]float64, len(replicas))
		for i, n := range replicas {
			times[i], _ = ResponseTime(n.Node)
		}
		slices.Sort(times)
		median := times[(len(times)-1)/2]
		for _, n := range replicas {
			factor := float64(slowFactor)
			if before[n.Name].Word == "slow" {
				factor = fastFactor
			}
			if own, _ := ResponseTime(n.Node); n.strain == (Strain{}) && own >= slowSeconds && own > median*factor {
				n.strain = Strain{Word: "slow", Text: "slow: " + figure.Seconds(own)}
			}
		}
	}
}

// ResponseTime returns the mean time in seconds that a node needs for a request, if its component has a histogram of
// them.
func ResponseTime(n telemetry.Node) (float64, bool) {
	best := ""
	for name := range n.Stats {
		if base, ok := strings.CutSuffix(name, secondsSum); ok && n.Stats[base+secondsCount] > 0 && (best == "" || n.Stats[base+secondsCount] > n.Stats[best+secondsCount] ||
			n.Stats[base+secondsCount] == n.Stats[best+secondsCount] && base < best) {
			best = base
		}
	}
	if best == "" {
		return 0, false
	}
	return n.Stats[best+secondsSum] / n.Stats[best+secondsCount], true
}

// Names of the statistics that a histogram of durations has.
const (
	secondsSum   = "_seconds_sum_per_second"
	secondsCount = "_seconds_count_per_second"
)

// Strains returns the nodes that are running but strained, by name. The caller must not change the result.
func (m *Memory) Strains() map[string]Strain { return m.strains }

// judge determines the severity of all nodes, after each Snapshot.
func (m *Memory) judge() {
	before := m.strains
	m.slow(before)
	m.accuse()
	m.strains = map[string]Strain{}
	for name, n := range m.nodes {
		n.severity = n.need()
		if reasons := n.reasons(); n.present && len(reasons) > 0 {
			all := reasons[0]
			for _, r := range reasons[1:] {
				all.Text += ", " + r.Text
			}
			m.strains[name] = all
		}
	}
}

// need returns how much attention a node needs: 3 if it is down or failing or causes trouble, 2 if it is not ready or has
// a fault, 1 if it is strained.
func (n *node) need() int {
	switch mark := n.mark(); {
	case mark == ghost || n.outsider:
		return 0
	case mark.Ink == cell.Bad || n.blame.trouble.shown.Cause:
		return 3
	case mark.Ink == cell.Warn || len(n.faults) > 0:
		return 2
	case len(n.reasons()) > 0:
		return 1
	}
	return 0
}

// ByNeed returns the existing nodes, those that need attention first. The caller must not change the result.
func (m *Memory) ByNeed() []telemetry.Node {
	if m.byNeed != nil {
		return m.byNeed
	}
	var nodes []*node
	for _, n := range m.order {
		if n.present && !n.outsider {
			nodes = append(nodes, n)
		}
	}
	slices.SortStableFunc(nodes, func(a, b *node) int { return cmp.Compare(b.severity, a.severity) })
	out := make([]telemetry.Node, len(nodes))
	for i, n := range nodes {
		out[i] = n.Node
	}
	m.byNeed = out
	return out
}
