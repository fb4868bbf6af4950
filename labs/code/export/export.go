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

	"github.com/ddsctl/ddsctl/labs/code/export/internal/manifest"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/lib/plural"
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
	Steps []string // how to provide the images, reach private ports, or complete a picture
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
		g := GraphOf(lab)
		return Result{Text: []byte(mermaid(g)), Steps: g.Notes()}, nil
	case Dot:
		g := GraphOf(lab)
		return Result{Text: []byte(dot(g)), Steps: g.Notes()}, nil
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
	// Omitted is the number of links that are left out because they are only guessed from a shared block of addresses.
	Omitted int
}

// Notes returns what the reader of a picture has to know about it.
func (g Graph) Notes() []string {
	if g.Omitted == 0 {
		return nil
	}
	return []string{"the picture leaves out " + plural.Count(g.Omitted, "link") + " that only a shared block of " +
		"addresses suggests; to draw links, name them in depends_on or in lab.yaml"}
}

// GraphOf returns the topology of a lab. It replaces replicas in links with their service, and removes duplicate links.
func GraphOf(lab *labs.Lab) Graph {
	g := Graph{Title: lab.Title}
	services := lab.Project.ServiceNames()
	isService := func(name string) bool { _, ok := lab.Project.Services[name]; return ok }
	end := func(name string) string {
		if service, _, _ := strings.CutLast(name, "-"); !isService(name) && isService(service) {
			return service
		}
		return name
	}
	var outside []string
	seen := map[Link]bool{}
	for _, link := range lab.FoundLinks() {
		if link.Shared {
			g.Omitted++
			continue
		}
		l := Link{From: end(link.From), To: end(link.To), Words: link.Label, Port: portOf(link.Link), Pull: link.Pull}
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
