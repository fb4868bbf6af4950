package topology

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// blame is the diagnosis of a node over time.
type blame struct{ trouble, hot settled }

// settled is a finding that does not flicker: it appears and disappears only after several Snapshots that agree.
type settled struct {
	shown   Strain
	dissent int // Snapshots in a row that disagree
}

// busyMachine is the use of the processors from which any node may be slow for a moment.
const busyMachine = 0.8

const appearAfter, disappearAfter = 2, 4

func (s *settled) see(now Strain) {
	s.dissent++
	shown := s.shown != (Strain{})
	if shown == (now != (Strain{})) || !shown && s.dissent >= appearAfter || s.dissent >= disappearAfter {
		*s = settled{shown: now}
	}
}

// accuse runs the diagnosis. A node whose own calls are in trouble loses the strains that follow from that.
func (m *Memory) accuse() {
	var suspects []suspect
	for _, n := range m.order {
		s := suspect{name: n.Name, siblings: n.siblings(), shard: n.Role == "shard", accused: n.blame.trouble.shown.Cause || n.blame.hot.shown.Word != ""}
		suspects = append(suspects, s)
	}
	calls := make([]call, 0, len(m.edges))
	for _, l := range m.edges {
		from, to := m.nodes[l.from], m.nodes[l.to]
		if from.family != to.family {
			to.inbound.add(l.load)
		}
		if l.present && l.observed && !from.out() {
			cut := slices.ContainsFunc(l.faults, func(f telemetry.Fault) bool { return FaultSymbol(f.Kind) == '✗' })
			calls = append(calls, call{load: l.load, from: l.from, to: l.to, usual: l.habit.usual, broken: cut || to.out(),
				noisy: m.busy >= busyMachine && len(l.faults)+len(to.faults) == 0})
		}
	}
	for name, l := range m.flows {
		if t := m.topics[name.from]; t != nil && t.behind(l.lag) {
			calls = append(calls, call{load: l.load, from: l.from, to: l.to, backlog: l.lag})
		}
	}
	verdicts := diagnose(suspects, calls)
	for _, n := range m.order {
		v := verdicts[n.Name]
		if n.RoleReported || m.isBroker(n) { // leaders are meant to get more
			v.hot = Strain{}
		}
		n.blame.hot.see(v.hot)
		n.blame.trouble.see(v.trouble)
		if v.victim || n.out() {
			n.blame.trouble = settled{}
		}
		if v.victim && (n.strain.Word == "queue" || n.strain.Word == "slow") {
			n.strain = Strain{}
		}
	}
}

// out reports whether a node is known not to serve requests.
func (n *node) out() bool {
	mark := n.mark()
	return !n.present || mark.Ink == cell.Warn || mark.Word == "down"
}

// siblings returns a name for the nodes that do the same work: a family, or services such as shard-a and shard-b.
func (n *node) siblings() string {
	stem := n.family
	if i := strings.LastIndexAny(stem, "-_"); i > 0 && i == len(stem)-2 {
		stem = stem[:i]
	}
	return stem + "/" + n.Kind
}

// reasons returns why a running node needs attention, the most important first.
func (n *node) reasons() (out []Strain) {
	for _, s := range []Strain{n.blame.trouble.shown, n.blame.hot.shown, n.strain} {
		if s != (Strain{}) && !slices.ContainsFunc(out, func(o Strain) bool { return o.Word == s.Word }) {
			out = append(out, s)
		}
	}
	return out
}
