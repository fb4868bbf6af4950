package curious

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
)

// try is something that was done to a lab and undone again, with the truth about it.
type try struct {
	Title string `json:"title"`
	// Broken are the nodes that must be marked. Altered ones may have trouble, but need not.
	Broken  []string `json:"broken,omitempty"`
	Altered []string `json:"altered,omitempty"`
	Link    bool     `json:"link,omitempty"`  // a link is broken
	Wire    bool     `json:"wire,omitempty"`  // the wire is dead
	Flood   bool     `json:"flood,omitempty"` // there is far too much traffic
	// Selected is the node that the user selects, if that is not the broken one.
	Selected string `json:"selected,omitempty"`
	// Refused is true if a command has failed, for example because the node has no disk to fill.
	Refused bool `json:"refused,omitempty"`
	// Recovered is false if the lab was still unwell at the end, and had to be started again.
	Recovered bool `json:"recovered"`

	// The try is in effect from Done to Healing.
	Begun   time.Time `json:"begun"`
	Done    time.Time `json:"done"`
	Healing time.Time `json:"healing"`
	Ended   time.Time `json:"ended"`

	do, undo [][]string
	longer   time.Duration // than other tries
}

// places are the parts of a lab that the tries aim at.
type places struct {
	entry, inner          telemetry.Node
	clientLink, innerLink telemetry.Link
	workload              string
}

// placesIn finds the node that the client calls, and chooses one of its neighbours.
func placesIn(t *testing.T, s telemetry.Snapshot, random *rand.Rand) (p places) {
	nodes := map[string]telemetry.Node{}
	for _, n := range s.Nodes {
		nodes[n.Name] = n
	}
	links := slices.DeleteFunc(slices.Clone(s.Links), func(l telemetry.Link) bool {
		return !l.Observed || !l.Declared || nodes[l.From].Address == "" || nodes[l.To].Address == ""
	})
	isInner := func(l telemetry.Link, node string) bool {
		return l.From != "client" && (l.From == node || l.To == node)
	}
	first := slices.IndexFunc(links, func(entry telemetry.Link) bool {
		return entry.From == "client" &&
			slices.ContainsFunc(links, func(l telemetry.Link) bool { return isInner(l, entry.To) })
	})
	require.NotEqual(t, -1, first, "the lab needs a client that calls a node with an address and a neighbour")
	p.clientLink, p.entry, p.workload = links[first], nodes[links[first].To], s.Traffic[0].Workload
	links = slices.DeleteFunc(links, func(l telemetry.Link) bool { return !isInner(l, p.entry.Name) })
	p.innerLink = links[random.IntN(len(links))]
	p.inner = nodes[p.innerLink.To]
	if p.inner.Name == p.entry.Name {
		p.inner = nodes[p.innerLink.From]
	}
	return p
}

// triesAt returns the entries of the menu, some pairs of them, each variant during a fault, and the other tries.
func triesAt(p places, project string, variants []string, random *rand.Rand) []try {
	const pairs = 4
	inner := slices.Concat(onNode(p.inner), onLink(p.innerLink))
	outer := slices.Concat(onNode(p.entry), onLink(p.clientLink))
	all := slices.Concat(inner, outer)
	for range pairs {
		all = append(all, together(inner[random.IntN(len(inner))], outer[random.IntN(len(outer))]))
	}
	for _, variant := range variants {
		all = append(all, switching(injected("kill", p.inner.Name), variant))
	}
	return append(all, otherTries(p, project)...)
}

func commands(lines ...string) (all [][]string) {
	for _, line := range lines {
		all = append(all, strings.Fields(line))
	}
	return all
}

func ofMenu(a act.Act) try {
	return try{Title: strings.Join(a.Args[2:], " "), do: [][]string{append([]string{"ddsctl"}, a.Args...)},
		undo: commands("ddsctl fault heal --all")}
}

func onNode(n telemetry.Node) (all []try) {
	for _, a := range (act.Lab{}).Faults(n.Name, nil) {
		one := ofMenu(a)
		one.Broken = []string{n.Name}
		all = append(all, one)
	}
	return all
}

// onLink returns the entries for a link, in the direction of its requests.
func onLink(l telemetry.Link) (all []try) {
	for _, a := range (act.Lab{}).LinkFaults(l) {
		if slices.Contains(a.Args, l.From+"->"+l.To) {
			one := ofMenu(a)
			one.Link = true
			all = append(all, one)
		}
	}
	return all
}

func together(a, b try) try {
	return try{Title: a.Title + " and " + b.Title, Broken: slices.Concat(a.Broken, b.Broken), Link: a.Link || b.Link,
		do: slices.Concat(a.do, b.do), undo: a.undo}
}

// switching returns a try that also switches to a variant while its fault lasts.
func switching(t try, variant string) try {
	t.Title += ", then variant " + variant
	t.do = append(t.do, commands("ddsctl lab apply --keep-faults --variant="+variant)...)
	t.undo = append(t.undo, commands("ddsctl lab apply --variant=")...)
	return t
}

// otherTries returns a partition, and what the menu does not offer. It ends with the flood,
// whose backlog can outlast it.
func otherTries(p places, project string) []try {
	container, service, inner := containerOf(project, p.inner), p.inner.Service, []string{p.inner.Name}
	all := []try{
		{Link: true, do: commands("ddsctl fault inject partition " + p.entry.Name + " " + p.inner.Name),
			undo: commands("ddsctl fault heal --all")},
		{Broken: inner, do: commands("docker pause " + container), undo: commands("docker unpause " + container)},
		{Wire: true, do: commands("docker kill " + project + "-ddsctl-wire-1")},
		{Broken: inner, Title: "docker network disconnect " + container, do: [][]string{{"sh", "-c",
			`for n in $(docker inspect -f '{{range $n, $_ := .NetworkSettings.Networks}}{{$n}} {{end}}' "$0"); do
				docker network disconnect "$n" "$0"; done`, container}}},
		{Broken: inner, do: commands("docker rm -f " + container)},
		{Broken: []string{service}, do: commands("ddsctl lab scale " + service + "=0")},
		{Altered: []string{service}, do: commands("ddsctl lab scale --no-wait " + service + "=10")},
		{Broken: []string{"client"}, Flood: true,
			do:   commands("ddsctl traffic set " + p.workload + " --rate 1000000"),
			undo: commands("ddsctl traffic set " + p.workload + " --rate 1")},
	}
	for i, one := range all {
		all[i].Title = cmp.Or(one.Title, strings.Join(one.do[0], " "))
		if one.undo == nil {
			all[i].undo = commands("ddsctl lab apply")
		}
	}
	return all
}
