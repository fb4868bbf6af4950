package patterns

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/patterns/sketch"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// diagram reads lanes if there is an axis, and otherwise a system.
func (p *page) diagram(ctx context.Context, of labVariant, axis, text string) (sketch.Diagram, error) {
	if axis != "" {
		return sketch.ParseLanes(axis, text)
	}
	return p.system(ctx, of, text)
}

// system reads a diagram, and fails unless the lab runs each of its parts, and those in a frame on one machine. A part
// that represents several containers gets their number.
func (p *page) system(ctx context.Context, of labVariant, diagram string) (sketch.System, error) {
	lab, err := p.open(ctx, of.slug, of.variant)
	if err != nil {
		return nil, err
	}
	system, err := sketch.Parse(diagram)
	if err != nil {
		return nil, err
	}

	var machines []string
	for _, column := range system {
		for i, part := range column {
			if part.Local {
				machines = append(machines, machineOf(lab, part.Node))
			}
			switch n := countOf(lab, part.Node); {
			case n == 0:
				return nil, fmt.Errorf("%s with the variant %q has no part %s", of.slug, of.variant, part.Node)
			case n > 1:
				column[i].Name = fmt.Sprintf("%s ×%d", part.Name, n)
			}
		}
	}
	if len(slices.Compact(machines)) > 1 {
		return nil, fmt.Errorf("%s does not run the framed parts of %q on one machine", of.slug, diagram)
	}
	return system, nil
}

// allClients is the name that a diagram can use for the traffic of any lab.
const allClients = "users"

// nodeNumber matches the end of a name such as leaf-3.
var nodeNumber = lazyre.New(`-\d+$`)

// countOf returns the number of a lab's nodes that have a name, with or without their number. A workload counts as one.
func countOf(lab *labs.Lab, name string) (count int) {
	for service, config := range lab.Project.Services {
		for i := range config.GetScale() {
			node := service
			if config.GetScale() > 1 {
				node = fmt.Sprintf("%s-%d", service, i+1)
			}
			if node == name || nodeNumber.ReplaceAllString(node, "") == name {
				count++
			}
		}
	}

	isClient := name == allClients
	for _, w := range lab.Workloads() {
		isClient = isClient || w.Name == name
	}
	if count == 0 && isClient {
		return 1
	}
	return count
}

// machineOf returns the machine of a lab's service or workload.
func machineOf(lab *labs.Lab, name string) string {
	service, isService := lab.Project.Services[name]
	if !isService && countOf(lab, name) == 1 && !nodeNumber.MatchString(name) {
		return format.ClientName
	}
	if owner, shares := strings.CutPrefix(service.NetworkMode, "service:"); shares {
		return machineOf(lab, owner)
	}
	return cmp.Or(lab.Service(name).Machine, name)
}
