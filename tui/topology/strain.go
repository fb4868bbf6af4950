package topology

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// Strain is the reason why a node that is running is probably slow or fails. The zero value means that there is none.
type Strain struct {
	Word  string // one or two words, for a table
	Text  string // for a box
	Short string // for a narrow box, or "" if Text has no shorter form
	// Reason explains it in one sentence.
	Reason string
	// Cause is set if the node's callers suffer, and its own calls do not explain it.
	Cause bool
}

// Strains returns the nodes that are running but strained, by name. The caller must not change the result.
func (m *Memory) Strains() map[string]Strain { return m.strains }

// judge determines the marks and the severity of all nodes, after each Snapshot.
func (m *Memory) judge(s telemetry.Snapshot) {
	m.marks.Add(s)
	m.judgeLinks(s)
	m.strains = map[string]Strain{}
	for name, n := range m.nodes {
		n.strains = nil
		if n.present && !s.FiguresOnly {
			for _, found := range m.marks.Of(name) {
				n.strains = append(n.strains, m.strainFor(n, found))
				n.Health = symptom.HealthWith(found.Kind, n.Health)
			}
		}
		n.severity = n.need()
		if len(n.strains) > 0 {
			all := n.strains[0]
			for _, other := range n.strains[1:] {
				all.Text += ", " + other.Text
			}
			m.strains[name] = all
		}
	}
	m.measureWork()
}

// strainFor returns a mark as it is drawn. Its percentages are those of the node's links, which may cover another
// period than the mark.
func (m *Memory) strainFor(n *node, found symptom.Mark) Strain {
	if l := m.links[linkName{found.Caller, n.Name}]; l != nil {
		found = found.WithShares(n.inbound.errors(), l.load.errors())
	}
	return Strain{Word: string(found.Kind), Text: found.Text, Short: found.Short, Reason: found.Reason,
		Cause: found.Cause}
}

// judgeLinks sets apart the failures that are intended, and adds up the requests that each node gets.
func (m *Memory) judgeLinks(s telemetry.Snapshot) {
	rejects := func(found symptom.Mark) bool { return found.Kind == symptom.Rejects }
	for _, seen := range s.Links {
		l := m.links[linkName{seen.From, seen.To}]
		if l == nil {
			continue
		}
		if l.load.lost > 0 && m.marks.Cancels(seen) {
			l.load.cancelled, l.load.failed, l.load.lost = l.load.lost, 0, 0
		}
		l.load.rejected = !s.FiguresOnly && slices.ContainsFunc(m.marks.Of(seen.To), rejects)
	}
	if s.FiguresOnly {
		m.withholdWarnings()
	}
	for _, l := range m.edges {
		if to := m.nodes[l.to]; m.nodes[l.from].family != to.family {
			to.inbound.add(l.load)
		}
	}
}

// withholdWarnings takes the colours of trouble from links, nodes and topics, until the next Snapshot.
func (m *Memory) withholdWarnings() {
	for _, l := range m.links {
		l.load.neutral = true
	}
	for _, n := range m.nodes {
		n.inbound.neutral = true
	}
	for _, l := range m.flows {
		l.load.neutral = true
	}
	for _, t := range m.topics {
		t.neutral = true
	}
}

// isCause reports whether others suffer from a node.
func (n *node) isCause() bool { return len(n.strains) > 0 && n.strains[0].Cause }

// out reports whether a node is known not to serve requests.
func (n *node) out() bool {
	state := n.mark()
	return !n.present || state.Ink == cell.Warn || state.Symbol == '✗'
}

// serves reports whether a node runs, even if it is not ready yet.
func (n *node) serves() bool { return !n.out() || n.mark().Word == "starting" }

// need returns how much attention a node needs: 3 if it is down or failing or causes trouble, 2 if it is not ready or has
// a fault, 1 if it is strained.
func (n *node) need() int {
	switch mark := n.mark(); {
	case mark == ghost || n.outsider:
		return 0
	case mark.Ink == cell.Bad || n.isCause():
		return 3
	case mark.Ink == cell.Warn || len(n.faults) > 0:
		return 2
	case len(n.strains) > 0:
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
