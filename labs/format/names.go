package format

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/labs/nearest"
	"github.com/ddsctl/ddsctl/labs/strict"
	"github.com/ddsctl/ddsctl/labs/workload"
)

// ComposeService contains the properties of a Compose service that a lab.yaml refers to.
type ComposeService struct {
	Replicas int
	// Ports are the container's ports that are published on the host.
	Ports []uint16
}

// CheckNames checks that all services and nodes in the lab.yaml exist. The error is mark.Problems.
func (l *Lab) CheckNames(services map[string]ComposeService) error {
	c := &namesCheck{check: check{Places: l.places}, services: services, names: slices.Sorted(maps.Keys(services))}
	for _, name := range slices.Sorted(maps.Keys(l.Services)) {
		c.service(strict.Join("services", name), name)
	}
	for i, link := range l.Links {
		at := fmt.Sprintf("links[%d]", i)
		c.end(strict.Join(at, "from"), link.From, ClientName, HostName)
		c.end(strict.Join(at, "to"), link.To)
	}
	for i, route := range l.Routes {
		if route.To != "" {
			c.service(fmt.Sprintf("routes[%d].to", i), route.To)
		}
	}
	c.targets("workloads", l.Workloads)
	c.viewNames(l.Views, l.Workloads)
	for i, invariant := range l.Invariants {
		c.commandNode(fmt.Sprintf("invariants[%d].command", i), invariant.Command)
	}
	for i, u := range l.URLs {
		at := fmt.Sprintf("urls[%d]", i)
		if c.service(strict.Join(at, "service"), u.Service) && !slices.Contains(services[u.Service].Ports, u.Port) {
			c.add(strict.Join(at, "port"), "service %s does not publish port %d", u.Service, u.Port)
		}
	}
	for i, e := range l.Experiments {
		at := fmt.Sprintf("experiments[%d]", i)
		c.stepNames(strict.Join(at, "needs"), e.Needs, l.Workloads)
		c.stepNames(strict.Join(at, "steps"), e.Steps, l.Workloads)
		c.commandNode(strict.Join(at, "command"), e.Command)
	}
	for i, e := range l.Exercises {
		c.exercise(fmt.Sprintf("exercises[%d]", i), e, l.Workloads)
	}
	for i, s := range l.Lesson {
		c.stepNames(fmt.Sprintf("lesson[%d].needs", i), s.Needs, l.Workloads)
		for k, name := range s.Nodes {
			if !l.inVariantOf(s, name) {
				c.nodeOrService(fmt.Sprintf("lesson[%d].nodes[%d]", i, k), name)
			}
		}
		for k, claim := range s.Claims {
			c.commandNode(fmt.Sprintf("lesson[%d].claims[%d].command", i, k), claim.Command)
		}
	}
	c.toolNodes(l)
	c.implement(l.Implement, l.Workloads)
	c.design(l.Design)
	return c.problems.Err()
}

// inVariantOf reports whether the variant of a step describes a service, or the service of a node. Such a service is
// checked when the lab is opened with that variant.
func (l *Lab) inVariantOf(s LessonStep, name string) bool {
	variant := s.Variant
	if i := slices.IndexFunc(l.Exercises, func(e Exercise) bool { return e.ID == s.Exercise }); i >= 0 {
		variant = l.Exercises[i].Variant
	}
	_, isService := l.Variants[variant].Services[name]
	_, isNode := l.Variants[variant].Services[nodeNumber.ReplaceAllString(name, "")]
	return isService || isNode
}

var nodeNumber = regexp.MustCompile(`-\d+$`)

type namesCheck struct {
	check
	services map[string]ComposeService
	names    []string
}

func (c *namesCheck) service(at, name string) bool {
	if _, ok := c.services[name]; ok {
		return true
	}
	c.missing(at, "service", name, c.names)
	return false
}

func (c *namesCheck) missing(at, what, name string, known []string) {
	if near := nearest.Word(name, known); near != "" {
		c.add(at, "there is no %s %q in the Compose file; did you mean %q?", what, name, near)
		return
	}
	c.add(at, "there is no %s %q in the Compose file; use one of %s", what, name, strings.Join(known, ", "))
}

func (c *namesCheck) end(at, name string, more ...string) {
	if !slices.Contains(more, name) {
		c.service(at, name)
	}
}

// targets checks the hosts of workloads. Workloads run inside the lab, where hosts are services. Names with a dot are
// outside the lab.
func (c *namesCheck) targets(at string, workloads []workload.Spec) {
	for i, spec := range workloads {
		c.hosts(fmt.Sprintf("%s[%d].target", at, i), spec.Target)
	}
}

func (c *namesCheck) hosts(at string, targets workload.Targets) {
	for k, text := range targets {
		target, err := workload.ParseTarget(text)
		if err != nil || strings.ContainsAny(target.Host, ".:") {
			continue
		}
		path := at
		if len(targets) > 1 {
			path += fmt.Sprintf("[%d]", k)
		}
		if !slices.Contains(c.nodes(), target.Host) {
			c.service(path, target.Host)
		}
	}
}

// nodes returns the names of the lab's containers: SERVICE, or SERVICE-NUMBER if there are several.
func (c *namesCheck) nodes() []string {
	nodes := []string{ClientName}
	for _, name := range c.names {
		if replicas := c.services[name].Replicas; replicas > 1 {
			for number := 1; number <= replicas; number++ {
				nodes = append(nodes, fmt.Sprintf("%s-%d", name, number))
			}
			continue
		}
		nodes = append(nodes, name)
	}
	return nodes
}

func (c *namesCheck) node(at, name string) {
	if known := c.nodes(); !slices.Contains(known, name) {
		c.missing(at, "node", name, known)
	}
}

func (c *namesCheck) commandNode(at string, command *Command) {
	if command != nil {
		c.node(strict.Join(at, "node"), command.Node)
	}
}

func (c *namesCheck) stepNames(at string, steps []Step, workloads []workload.Spec) {
	for i, s := range steps {
		at := fmt.Sprintf("%s[%d]", at, i)
		c.commandNode(strict.Join(at, "run"), s.Run)
		if s.Traffic != nil {
			c.workload(strict.Join(at, "traffic"), s.Traffic.Workload, workloads)
		}
		if s.Send != nil {
			c.workload(strict.Join(at, "send"), s.Send.Workload, workloads)
		}
	}
}

func (c *namesCheck) exercise(at string, e Exercise, workloads []workload.Spec) {
	steps := func(at string, steps []Step) { c.stepNames(at, steps, workloads) }
	history := func(at string, h *History) {
		if h != nil {
			c.hosts(strict.Join(at, "target"), h.Target)
			c.commandNode(strict.Join(at, "command"), h.Command)
			steps(strict.Join(at, "during"), h.During)
		}
	}
	checks := func(at string, checks []Check) {
		for i, check := range checks {
			at := fmt.Sprintf("%s[%d]", at, i)
			steps(strict.Join(at, "steps"), check.Steps)
			c.commandNode(strict.Join(at, "command"), check.Command)
			history(strict.Join(at, "history"), check.History)
			if t := check.Throughout; t != nil {
				c.workload(strict.Join(at, "throughout"), t.Workload, workloads)
				steps(strict.Join(at, "throughout.reset"), t.Reset)
			}
		}
	}
	switch {
	case e.Do != nil:
		checks(strict.Join(at, "do.checks"), e.Do.Checks)
	case e.Edit != nil:
		checks(strict.Join(at, "edit.checks"), e.Edit.Checks)
	case e.Predict != nil && e.Predict.Number != nil:
		measure := e.Predict.Number.Measure
		steps(strict.Join(at, "predict.number.measure.steps"), measure.Steps)
		c.commandNode(strict.Join(at, "predict.number.measure.command"), measure.Command)
		history(strict.Join(at, "predict.number.measure.history"), measure.History)
	}
}

func (c *namesCheck) workload(at, name string, workloads []workload.Spec) {
	if name == "" {
		if len(workloads) != 1 {
			c.add(at, "there are %d workloads: select one with workload", len(workloads))
		}
		return
	}
	var known []string
	for _, w := range workloads {
		known = append(known, w.WithDefaults().Name)
	}
	if !slices.Contains(known, name) {
		c.add(strict.Join(at, "workload"), "there is no workload %q; use one of %s", name, strings.Join(known, ", "))
	}
}

// Problem returns a problem at a path of the file, for checks outside this package.
func (l *Lab) Problem(path, format string, args ...any) mark.Problem {
	return l.places.Problem(path, format, args...)
}
