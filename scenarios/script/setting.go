package script

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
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
func (s *Scenario) Problem(path, format string, args ...any) diag.Problem {
	return s.places.Problem(path, format, args...)
}

// Check reports the names of nodes, services and workloads that do not exist in the setting. entries are the runs to
// compare that take place in it.
func (s *Scenario) Check(setting Setting, entries ...Compare) error {
	known := namecheck.Known(setting)
	if len(s.Workloads) > 0 {
		known.Workloads, known.OtherWorkloads = nil, false
		for _, spec := range s.Workloads {
			known.Workloads = append(known.Workloads, spec.WithDefaults().Name)
		}
	}
	known.Services = maps.Clone(setting.Services)
	for _, p := range s.Phases {
		for _, step := range p.Steps {
			for name, n := range step.Scale {
				if before, ok := known.Services[name]; ok {
					known.Services[name] = max(before, n)
				}
			}
		}
	}

	uses := slices.Concat(namecheck.In("phases", s.Phases), namecheck.In("", Scenario{Expect: s.Expect}))
	for i, entry := range s.Compare {
		if slices.ContainsFunc(entries, func(e Compare) bool { return e.Name == entry.Name }) {
			uses = append(uses, namecheck.In(fmt.Sprintf("compare[%d]", i), entry)...)
		}
	}

	c := check{s: s}
	for _, m := range known.Check(uses...) {
		c.add(m.Path, "%s", m.Message)
	}
	return c.problems.Err()
}
