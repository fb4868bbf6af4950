package script

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/labs/nearest"
	"github.com/ddsctl/ddsctl/labs/strict"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Setting is what the steps and expectations of a scenario can refer to.
type Setting struct {
	Services  map[string]int // number of nodes
	Workloads []string
	// OtherWorkloads is set if there may be more workloads, as in a lab that is already running.
	OtherWorkloads bool
	Others         []string // other names for the ends of a link, such as client
}

// Problem returns a problem at a key of the file, such as phases[0].steps[1].inject.
func (s *Scenario) Problem(path, format string, args ...any) mark.Problem {
	return s.places.Problem(path, format, args...)
}

// Check reports the names of nodes, services and workloads that do not exist in the setting. entries are the runs to
// compare that take place in it.
func (s *Scenario) Check(setting Setting, entries ...Compare) error {
	c := &settingCheck{check: check{s: s}, services: setting.Services, workloads: setting.Workloads, more: setting.OtherWorkloads}
	if len(s.Workloads) > 0 {
		c.workloads, c.more = nil, false
		for _, spec := range s.Workloads {
			c.workloads = append(c.workloads, spec.WithDefaults().Name)
		}
	}
	c.nodes = c.reachable()
	c.ends = slices.Concat(c.nodes, setting.Others)
	for i, p := range s.Phases {
		at := fmt.Sprintf("phases[%d]", i)
		c.condition(strict.Join(at, "until"), p.Until)
		for j, t := range p.Traffic {
			c.traffic(fmt.Sprintf("%s.traffic[%d]", at, j), t)
		}
		for j, step := range p.Steps {
			c.step(fmt.Sprintf("%s.steps[%d]", at, j), step)
		}
	}
	for i, text := range s.Expect {
		c.expectation(fmt.Sprintf("expect[%d]", i), text)
	}
	for i, entry := range s.Compare {
		if !slices.ContainsFunc(entries, func(e Compare) bool { return e.Name == entry.Name }) {
			continue
		}
		for j, text := range entry.Expect {
			c.expectation(fmt.Sprintf("compare[%d].expect[%d]", i, j), text)
		}
	}
	return c.problems.Err()
}

type settingCheck struct {
	check
	services  map[string]int
	workloads []string
	more      bool     // there may be more workloads
	nodes     []string // all names that nodes can have during the scenario, and those of services
	ends      []string // nodes, and what else can be the end of a link
}

// reachable returns the names of the services and of all nodes that they can have, including those that steps add.
func (c *settingCheck) reachable() []string {
	most := maps.Clone(c.services)
	for _, p := range c.s.Phases {
		for _, step := range p.Steps {
			for name, n := range step.Scale {
				most[name] = max(most[name], n)
			}
		}
	}
	var names []string
	for name, n := range most {
		names = append(names, name)
		for number := 1; number <= n && n > 1; number++ {
			names = append(names, fmt.Sprintf("%s-%d", name, number))
		}
	}
	return names
}

func (c *settingCheck) known(at, what, name string, all []string) {
	if name == "" || slices.Contains(all, name) {
		return
	}
	all = slices.Sorted(slices.Values(all))
	if near := nearest.Word(name, all); near != "" {
		c.add(at, "the lab has no %s %q; did you mean %q?", what, name, near)
		return
	}
	if len(all) == 0 {
		all = []string{"none"}
	}
	c.add(at, "the lab has no %s %q; it has %s", what, name, strings.Join(all, ", "))
}

// between separates the nodes in the target of a fault on links, such as a->b or a,b|c.
var between = regexp.MustCompile(`<->|->|[,|]`)

func (c *settingCheck) step(at string, s Step) {
	c.condition(strict.Join(at, "when"), s.When)
	c.condition(strict.Join(at, "until"), s.Until)
	if s.Inject != nil {
		if spec, err := fault.Parse(s.Inject); err == nil {
			for _, target := range spec.Targets {
				for _, name := range between.Split(target, -1) {
					c.target(strict.Join(at, "inject"), strings.TrimSpace(name))
				}
			}
		}
	}
	if s.Traffic != nil {
		c.traffic(strict.Join(at, "traffic"), *s.Traffic)
	}
	if s.Send != nil {
		c.workload(strict.Join(at, "send.workload"), s.Send.Workload)
	}
	for name := range s.Scale {
		c.known(strict.Join(at, "scale."+name), "service", name, slices.Collect(maps.Keys(c.services)))
	}
	if s.Run != nil {
		c.known(strict.Join(at, "run.node"), "node", s.Run.Node, c.nodes)
	}
}

// target checks a name, pattern or label in the target of a fault.
func (c *settingCheck) target(at, name string) {
	switch {
	case strings.HasPrefix(name, "label:"): // only containers have labels
	case name == format.Caller: // only known during the run
	case !wire.IsPattern(name):
		c.known(at, "node or service", name, c.ends)
	case !slices.ContainsFunc(c.ends, func(end string) bool { ok, err := wire.Match(name, end); return ok || err != nil }):
		c.add(at, "no node or service of the lab matches %q", name)
	}
}

func (c *settingCheck) traffic(at string, t Traffic) {
	c.workload(strict.Join(at, "workload"), t.Workload)
}

func (c *settingCheck) workload(at, name string) {
	if !c.more {
		c.known(at, "workload", name, c.workloads)
	}
}

func (c *settingCheck) condition(at, text string) {
	if e, err := expect.CompileCondition(text); text != "" && err == nil {
		c.labels(at, e)
	}
}

func (c *settingCheck) expectation(at, text string) {
	if e, err := expect.Compile(text); err == nil {
		c.labels(at, e)
	}
}

func (c *settingCheck) labels(at string, e expect.Expectation) {
	labels := e.Labels()
	c.workload(at, labels["workload"])
	c.known(at, "node", labels["node"], c.nodes)
	c.known(at, "service", labels["service"], slices.Collect(maps.Keys(c.services)))
	c.known(at, "node or service", labels["from"], c.ends)
	c.known(at, "node or service", labels["to"], c.ends)
}
