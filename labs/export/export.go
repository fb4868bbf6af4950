// Package export converts a lab into other formats: a single Compose file, Kubernetes objects, or a drawing in Mermaid
// or Graphviz.
//
//	result, err := export.Of(lab, export.Mermaid)
//
// The result is deterministic.
package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/export/internal/manifest"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// Format is an output format.
type Format string

// The output formats.
const (
	Compose    Format = "compose"
	Kubernetes Format = "kubernetes"
	Mermaid    Format = "mermaid"
	Dot        Format = "dot"
)

// Formats returns all formats.
func Formats() []Format { return []Format{Compose, Kubernetes, Mermaid, Dot} }

// Result is an export, with what its user has to know before running it.
type Result struct {
	Text  []byte
	Lost  []string // the restrictions of the lab that the format cannot express
	Steps []string // how to provide the images, and how to reach private ports
}

// Of returns the lab in the given format.
func Of(lab *labs.Lab, as Format) (Result, error) {
	switch as {
	case Compose:
		return compose(lab)
	case Kubernetes:
		result, err := manifest.Of(lab)
		return Result(result), err
	case Mermaid:
		return Result{Text: []byte(mermaid(GraphOf(lab)))}, nil
	case Dot:
		return Result{Text: []byte(dot(GraphOf(lab)))}, nil
	}
	return Result{}, fmt.Errorf("there is no format %q; use one of %v", as, Formats())
}

// Node is a service of a lab, or a node outside it: the machine or the traffic client.
type Node struct {
	Name, Kind, Role string
	Nodes            int    // number of containers
	Outside          bool   // the machine or ddsctl's own traffic client
	Machine          string // the same word for nodes that are drawn as one group, or ""
}

// Link is a connection between two nodes.
type Link struct {
	From, To string // names of nodes: the caller and the server
	Words    string // label from the lab, or ""
	Port     string // such as :6379 or :53/udp, or "" if it is unknown
	Pull     bool   // the caller fetches its work from the server
}

// Graph is the declared topology of a lab.
type Graph struct {
	Title string
	Nodes []Node
	Links []Link
}

// GraphOf returns the topology of a lab. It replaces replicas in links with their service, and removes duplicate links.
func GraphOf(lab *labs.Lab) Graph {
	g := Graph{Title: lab.Title}
	services := lab.Project.ServiceNames()
	isService := func(name string) bool { _, ok := lab.Project.Services[name]; return ok }
	end := func(name string) string {
		if i := strings.LastIndexByte(name, '-'); i > 0 && !isService(name) && isService(name[:i]) {
			return name[:i]
		}
		return name
	}
	var outside []string
	seen := map[Link]bool{}
	for _, link := range lab.Links() {
		l := Link{From: end(link.From), To: end(link.To), Words: link.Label, Port: portOf(link), Pull: link.Pull}
		for _, name := range []string{l.From, l.To} {
			if !isService(name) && !slices.Contains(outside, name) {
				outside = append(outside, name)
			}
		}
		if !seen[l] {
			seen[l], g.Links = true, append(g.Links, l)
		}
	}
	slices.Sort(outside)
	for _, name := range outside {
		g.Nodes = append(g.Nodes, Node{Name: name, Nodes: 1, Outside: true})
	}
	for _, name := range services {
		about, config := lab.Service(name), lab.Project.Services[name]
		g.Nodes = append(g.Nodes, Node{Name: name, Kind: about.Kind, Role: about.Role, Nodes: config.GetScale()})
	}
	findMachines(lab, g.Nodes)
	return g
}

func findMachines(lab *labs.Lab, nodes []Node) {
	members := make([]layout.MachineMember, len(nodes))
	for i, n := range nodes {
		members[i] = layout.MachineMember{Name: n.Name, Declared: lab.Service(n.Name).Machine}
		if n.Outside && n.Name == format.ClientName {
			members[i].Declared = n.Name
		}
		if owner, shares := strings.CutPrefix(lab.Project.Services[n.Name].NetworkMode, types.ServicePrefix); shares {
			members[i].NetworkOf = owner
		}
	}
	words := layout.Machines(members)
	for i, n := range nodes {
		nodes[i].Machine = words[n.Name]
	}
}

// groups returns the names of the nodes on each machine.
func (g Graph) groups() (groups [][]string) {
	index := map[string]int{"": -1}
	for _, n := range g.Nodes {
		if _, known := index[n.Machine]; !known {
			index[n.Machine], groups = len(groups), append(groups, nil)
		}
		if i := index[n.Machine]; i >= 0 {
			groups[i] = append(groups[i], n.Name)
		}
	}
	return groups
}

func portOf(link format.Link) string {
	switch {
	case link.Port == 0:
		return ""
	case link.Protocol != "" && link.Protocol != "tcp":
		return fmt.Sprintf(":%d/%s", link.Port, link.Protocol)
	}
	return fmt.Sprintf(":%d", link.Port)
}

// Label returns the full label of a link.
func (l Link) Label() string { return strings.TrimSpace(l.Words + " " + l.Port) }

// About returns the text in a node below its name.
func (n Node) About() string {
	var parts []string
	if n.Kind != "" && n.Kind != n.Name {
		parts = append(parts, n.Kind)
	}
	if n.Role != "" && n.Role != n.Name && n.Role != n.Kind {
		parts = append(parts, n.Role)
	}
	return strings.Join(parts, ", ")
}

// Heading returns a node's name, with the number of its containers if there is more than one.
func (n Node) Heading() string {
	if n.Nodes == 1 {
		return n.Name
	}
	return fmt.Sprintf("%s x%d", n.Name, n.Nodes)
}
