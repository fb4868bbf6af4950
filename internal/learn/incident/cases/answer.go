package cases

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Diagnosis is a kind of fault as far as measurements can tell: a node that was killed is as dead as one that was stopped.
type Diagnosis struct {
	Name    string
	Means   string
	OnLinks bool

	also []string // the kinds of faults, and other words for it
	look string   // the first hint
}

const (
	lookAtState     = "Look at the state of each node."
	lookAtResources = "The network is fine. Compare what each node uses with its limits, and read the logs."
	lookInside      = "The network is fine, and the nodes have enough of everything. Read the logs, and look inside the nodes."
	lookAtLinks     = "The nodes are fine. Follow the failing or slow requests from link to link, until the next link is healthy."
)

// The causes that are not faults.
var (
	badChange = &Diagnosis{Name: "change",
		look: "The network and the machines are fine. Find where the trouble starts, and which change explains it."}
	badMessage = &Diagnosis{Name: "message", Means: "it is stuck on a message", also: []string{"poison"},
		look: "The network is fine, and no change is to blame. Find out what the busy node is working on."}
)

var diagnoses = []*Diagnosis{
	{Name: "dead", Means: "it has ended", also: []string{"kill", "stop", "restart", "killed", "stopped", "down", "crashed", "crash"}, look: lookAtState},
	{Name: "frozen", Means: "it does not run", also: []string{"pause", "paused", "hung"}, look: lookAtState},
	{Name: "cpu", Means: "too little processor time", also: []string{"stress", "processor"}, look: lookAtResources},
	{Name: "memory", Means: "too little memory", also: []string{"oom"}, look: lookAtResources},
	{Name: "full", Means: "a full disk", also: []string{"disk"}, look: lookAtResources},
	{Name: "io", Means: "a slow or failing disk", look: lookInside},
	{Name: "dns", Means: "its name lookups are slow or fail", look: lookInside},
	{Name: "clock", Means: "its clock is wrong", also: []string{"time"}, look: lookInside},
	{Name: "cut", Means: "no packet arrives", OnLinks: true, also: []string{"isolate", "isolated", "partition"}, look: lookAtLinks},
	{Name: "slow", Means: "packets arrive late", OnLinks: true, also: []string{"delay", "rate", "reorder", "latency", "bandwidth"}, look: lookAtLinks},
	{Name: "lossy", Means: "some packets are lost", OnLinks: true, also: []string{"loss"}, look: lookAtLinks},
	{Name: "reset", Means: "connections are refused or reset", OnLinks: true, also: []string{"refused"}, look: lookAtLinks},
	{Name: "corrupt", Means: "wrong data arrives", OnLinks: true, also: []string{"corrupted"}, look: lookAtLinks},
	badMessage,
	badChange,
}

// Diagnoses returns all that a learner can say about a node or a link.
func Diagnoses() []*Diagnosis {
	return slices.DeleteFunc(slices.Clone(diagnoses), func(d *Diagnosis) bool { return d == badChange })
}

// StartsAnswer reports whether a word is a kind, or a place in a lab.
func StartsAnswer(word string, lab telemetry.Snapshot) bool {
	return slices.ContainsFunc(names(word), func(name string) bool {
		_, err := nodesOf(name, lab)
		return err == nil || named(name) != nil
	})
}

// named returns the diagnosis for a word, or nil.
func named(word string) *Diagnosis {
	word = strings.ToLower(word)
	i := slices.IndexFunc(diagnoses, func(d *Diagnosis) bool { return d.Name == word || slices.Contains(d.also, word) })
	if i < 0 {
		return nil
	}
	return diagnoses[i]
}

// diagnose returns what a fault looks like, or nil if users cannot feel it.
func diagnose(spec fault.Spec) *Diagnosis { return named(spec.Resembles()) }

// Answer names the place and the kind of a fault. For a fault on links, two names are the link between them, in either
// direction, and one name is all links of that node.
type Answer struct {
	Place     []string // nodes or services, or the number of a change
	Diagnosis *Diagnosis
}

// String returns the answer in the form that ParseAnswer accepts. It is the same for both directions of a link.
func (a Answer) String() string {
	if a.IsChange() {
		return badChange.Name + " " + strings.Join(a.Place, " ")
	}
	return strings.Join(append(slices.Sorted(slices.Values(a.Place)), a.Diagnosis.Name), " ")
}

// IsChange reports whether the answer blames a recent change.
func (a Answer) IsChange() bool { return a.Diagnosis == badChange }

var separators = lazyre.New(`<?->|<-|[\s,'"→↔]+`)

func names(text string) []string { return strings.Fields(separators.ReplaceAllString(text, " ")) }

// ParseAnswer reads a place and a kind, in either order.
func ParseAnswer(text string) (Answer, error) {
	words := names(text)
	if len(words) < 2 {
		return Answer{}, hint.Wrap(errors.New("an answer has a place and a kind"), "for example: web-2 dead, or: web db slow")
	}
	last := len(words) - 1
	if d := named(words[last]); d != nil {
		return Answer{words[:last], d}, nil
	}
	if d := named(words[0]); d != nil {
		return Answer{words[1:], d}, nil
	}
	var known []string
	for _, d := range diagnoses {
		known = append(known, d.Name)
	}
	return Answer{}, hint.Wrap(fmt.Errorf("%q is not a kind of fault", words[last]), "use one of: %s", strings.Join(known, ", "))
}

// Judgement says which parts of an answer are right. Both can be right, but for different answers that count alike.
type Judgement struct{ Right, Place, Kind bool }

// Judge compares an answer with the case, in the topology of the healthy lab. It returns an error if the answer names
// a place that does not exist.
func (c Case) Judge(a Answer, healthy telemetry.Snapshot) (j Judgement, err error) {
	if a.IsChange() {
		return c.judgeChange(a)
	}
	if m := c.Message; m != nil && a.Diagnosis == badMessage && strings.EqualFold(strings.Join(a.Place, " "), m.Part) {
		a.Place = []string{m.Node}
	}
	if _, err := spots(a.Place, a.Diagnosis.OnLinks, healthy); err != nil {
		return j, err
	}
	accepted := []Answer{c.Truth()}
	for _, text := range c.Alike {
		alike, _ := ParseAnswer(text) // it was validated
		accepted = append(accepted, alike)
	}
	for _, right := range accepted {
		is, err := spots(right.Place, right.Diagnosis.OnLinks, healthy)
		if err != nil {
			continue // Truth has been injected, so this is a mistake in alike, which must not be shown
		}
		said, _ := spots(a.Place, right.Diagnosis.OnLinks, healthy)
		place, kind := maps.Equal(said, is), a.Diagnosis == right.Diagnosis
		j = Judgement{Right: j.Right || place && kind, Place: j.Place || place, Kind: j.Kind || kind}
	}
	return j, nil
}

// Nodes returns the nodes at the place of the case's fault.
func (c Case) Nodes(healthy telemetry.Snapshot) (all []string) {
	for _, name := range c.Truth().Place {
		nodes, _ := nodesOf(name, healthy) // a pattern or a label names none
		all = append(all, nodes...)
	}
	return all
}

// spots returns the nodes or the links that a place stands for. So a node with a single link is the same place as that link.
func spots(place []string, onLinks bool, s telemetry.Snapshot) (map[string]bool, error) {
	var groups [][]string
	for _, name := range place {
		nodes, err := nodesOf(name, s)
		if err != nil {
			return nil, err
		}
		groups = append(groups, nodes)
	}
	found := map[string]bool{}
	if !onLinks {
		for _, node := range slices.Concat(groups...) {
			found[node] = true
		}
		return found, nil
	}
	if len(groups) > 2 {
		return nil, hint.Wrap(errors.New("a link has two ends"), "name both, or one node for all of its links")
	}
	within := func(group []string, end string) bool {
		return slices.ContainsFunc(group, func(node string) bool { return owner(node, s) == end })
	}
	users := map[string]bool{} // a node's link to the users only counts if it has no other
	for _, l := range links(s) {
		for _, ends := range [][2]string{l, {l[1], l[0]}} {
			key := min(l[0], l[1]) + " " + max(l[0], l[1])
			switch {
			case !within(groups[0], ends[0]):
			case len(groups) == 1 && isClient(ends[1], s):
				users[key] = true
			case len(groups) == 1 || within(groups[1], ends[1]):
				found[key] = true
			}
		}
	}
	if len(found) == 0 {
		found = users
	}
	if len(found) == 0 {
		return nil, hint.Wrap(fmt.Errorf("no link of %s has carried traffic", strings.Join(place, " and ")), "`ddsctl lab watch` shows the links")
	}
	return found, nil
}

// nodesOf returns the node with a name, or the nodes of a service.
func nodesOf(name string, s telemetry.Snapshot) ([]string, error) {
	var found, all []string
	for _, n := range s.Nodes {
		all = append(all, n.Name)
		if strings.EqualFold(n.Name, name) || strings.EqualFold(n.Service, name) {
			found = append(found, n.Name)
		}
	}
	if len(found) > 0 {
		return found, nil
	}
	err := fmt.Errorf("there is no node %q", name)
	if near := spelling.Nearest(name, all); near != "" {
		return nil, hint.Wrap(err, "did you mean %s?", near)
	}
	return nil, hint.Wrap(err, "the nodes are: %s", strings.Join(all, ", "))
}

// owner returns the node whose network a node uses, or "" if there is no such node.
func owner(name string, s telemetry.Snapshot) string {
	i := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name })
	switch {
	case i < 0:
		return ""
	case s.Nodes[i].NetworkOf != "":
		return s.Nodes[i].NetworkOf
	}
	return name
}

func isClient(name string, s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name && n.Kind == engine.HelperClient })
}

// links returns the caller and the callee of the links between nodes that a fault can affect.
func links(s telemetry.Snapshot) (all [][2]string) {
	for _, l := range s.Links {
		ends := [2]string{owner(l.From, s), owner(l.To, s)}
		if (l.Observed || l.Declared) && ends[0] != "" && ends[1] != "" && ends[0] != ends[1] && !slices.Contains(all, ends) {
			all = append(all, ends)
		}
	}
	return all
}
