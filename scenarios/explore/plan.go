package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Trial is a fault to try.
type Trial struct {
	Kind   string `json:"kind"` // kill, pause, slow, cut, delay, loss, pair
	Target string `json:"target"`
	// Fault contains the arguments of `ddsctl fault inject`.
	Fault []string `json:"fault"`
	// Like contains other targets that have the same place in the system. The result holds for them, too.
	Like []string `json:"like,omitempty"`
	// Role is the role of the target if nodes with the same place take turns in it, such as leader, or leader->follower for
	// a link. It is "" for all others.
	Role string `json:"role,omitempty"`
	// alternatives are all targets with the same place, one of which has the role when the trial begins.
	alternatives []string
	// restricted is set if the selection has left out targets with the same place.
	restricted bool
	// selection is the one that the trial was planned with.
	selection Selection
	// required is set if an earlier result has measured the fault, so that a comparison needs it.
	required bool
}

// Words describes the trial briefly, such as "kill redis-2".
func (t Trial) Words() string {
	if t.Kind == pairKind {
		return "kill " + t.Name()
	}
	return t.Kind + " " + t.Name()
}

// trialKind is a kind of trial with the parameters of its fault.
type trialKind struct {
	name   string
	links  bool
	fault  string
	params []string
	// situation describes the fault in a finding. NAME is the target, and FROM and TO are the ends of a link.
	situation string
}

// kinds are the trials, the most informative first. A pause is like a cut of all links to the node, so it reaches them
// sooner.
var kinds = []trialKind{
	{name: "kill", fault: "kill", situation: "without NAME"},
	{name: "pause", fault: "pause", situation: "while NAME does not respond"},
	{name: "cut", links: true, fault: "cut", situation: "while FROM cannot reach TO"},
	{name: "delay", links: true, fault: "delay", params: []string{"--delay", "300ms"},
		situation: "while packets from FROM to TO take 300 ms longer"},
	{name: "slow", fault: "delay", params: []string{"--delay", "100ms"},
		situation: "while everything that NAME sends or receives takes 100 ms longer"},
	{name: "loss", links: true, fault: "loss", params: []string{"--probability", "20%"},
		situation: "while 20 % of the packets from FROM to TO are lost"},
}

// kind returns the trial's entry in kinds. A pair has none.
func (t Trial) kind() trialKind {
	if i := slices.IndexFunc(kinds, func(k trialKind) bool { return k.name == t.Kind }); i >= 0 {
		return kinds[i]
	}
	return trialKind{}
}

// killsOne reports whether the trial ends the process of a single node.
func (t Trial) killsOne() bool { return fault.TraitsOf(t.kind().fault).EndsProcess }

// Kinds returns the names of the kinds of trials.
func Kinds() []string {
	names := make([]string, len(kinds), len(kinds)+1)
	for i, k := range kinds {
		names[i] = k.name
	}
	return append(names, pairKind)
}

// Plan returns the trials for a healthy lab. It tries only one of several nodes or links that have the same place in
// the system and a similar load. Within a kind, targets that get writes come first, and then those with much traffic.
// Idle nodes come after all others, and pairs of nodes last.
func Plan(s telemetry.Snapshot, selection Selection) ([]Trial, error) {
	p, roles := newPlaces(s), changing(s)
	var all []Trial
	for _, kind := range kinds {
		groups := p.nodes
		if kind.links {
			groups = p.links
		}
		for _, targets := range groups {
			t := Trial{Kind: kind.name, Fault: append([]string{kind.fault, ""}, kind.params...)}
			for _, inRole := range t.inRoles(targets, roles) {
				all = append(all, selection.split(inRole)...)
			}
		}
	}

	var alike [][]string
	for _, nodes := range p.nodes {
		alike = append(alike, selection.partition(pairKind, nodes)...)
	}
	all = append(all, pairs(alike)...)

	if err := selection.Check(all); err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(t Trial) bool { return !selection.selects(t) })
	for i := range all {
		all[i].selection = selection
	}
	return prioritize(byLoad(all, loadsIn(s)), []telemetry.Snapshot{s}), nil
}

// places groups nodes and links with the same place in the system, those with the most traffic first.
type places struct{ nodes, links [][]string }

func newPlaces(s telemetry.Snapshot) places {
	described := map[string]string{}
	traffic := map[string]float64{}
	for _, n := range s.Nodes {
		if isTarget(n) {
			described[n.Name] = describe(n)
		}
	}
	neighbours := map[string][]string{}
	for _, l := range s.Links {
		rate := l.Forward.BytesPerSecond + l.Backward.BytesPerSecond
		traffic[l.From], traffic[l.To] = traffic[l.From]+rate, traffic[l.To]+rate
		if described[l.To] != "" {
			neighbours[l.To] = append(neighbours[l.To], fmt.Sprint("from ", described[l.From], l.Port))
		}
		if described[l.From] != "" {
			neighbours[l.From] = append(neighbours[l.From], fmt.Sprint("to ", described[l.To], l.Port))
		}
	}
	place := func(name string) string {
		slices.Sort(neighbours[name])
		return described[name] + ": " + strings.Join(slices.Compact(neighbours[name]), ", ")
	}
	nodes, links := groups{}, groups{}
	for name := range described {
		nodes.add(place(name), name, traffic[name])
	}
	for _, l := range s.Links {
		if described[l.From] == "" || described[l.To] == "" || !l.Observed {
			continue // the users' own connections are not part of the system
		}
		if l.Loopback {
			continue // no fault can affect it
		}
		links.add(place(l.From)+" -> "+place(l.To), l.From+"->"+l.To, l.Forward.BytesPerSecond+l.Backward.BytesPerSecond)
	}
	return places{nodes.sorted(), links.sorted()}
}

// isTarget reports whether faults on a node are informative: it runs, and is not the traffic client.
func isTarget(n telemetry.Node) bool {
	return n.Kind != engine.HelperClient && n.Service != engine.HelperClient && n.Phase == engine.PhaseRunning && n.Health != telemetry.HealthCompleted
}

// describe describes a node without its name. Nodes of different services are only alike if their component and their
// role are known. A role that changes is not part of a node's place.
func describe(n telemetry.Node) string {
	if n.RoleReported {
		return n.Kind
	}
	if n.Kind != "" && n.Role != "" {
		return n.Kind + "/" + n.Role
	}
	return n.Service + "/" + n.Role
}

type group struct {
	names   []string
	traffic float64
}

type groups map[string]*group

func (g groups) add(place, name string, traffic float64) {
	if g[place] == nil {
		g[place] = &group{}
	}
	if !slices.Contains(g[place].names, name) {
		g[place].names = append(g[place].names, name)
	}
	g[place].traffic = max(g[place].traffic, traffic)
}

func (g groups) sorted() [][]string {
	all := make([]*group, 0, len(g))
	for _, one := range g {
		slices.Sort(one.names)
		all = append(all, one)
	}
	slices.SortFunc(all, func(a, b *group) int {
		return cmp.Or(cmp.Compare(b.traffic, a.traffic), cmp.Compare(a.names[0], b.names[0]))
	})
	names := make([][]string, len(all))
	for i, one := range all {
		names[i] = one.names
	}
	return names
}
