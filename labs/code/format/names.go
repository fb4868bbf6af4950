package format

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// ComposeService contains the properties of a Compose service that a lab.yaml refers to.
type ComposeService struct {
	Replicas int
	// Ports are the container's ports that are published on the host.
	Ports []uint16
}

// CheckNames checks the names of services, nodes and workloads without which the lab cannot be loaded. The linter also
// checks those in faults and expectations. The error is diag.Problems.
func (l *Lab) CheckNames(services map[string]ComposeService) error {
	c := &check{Places: l.places}
	c.names(l, services, namecheck.In("", l))

	for i, u := range l.URLs {
		if service, ok := services[u.Service]; ok && !slices.Contains(service.Ports, u.Port) {
			c.add(fmt.Sprintf("urls[%d].port", i), "service %s does not publish port %d", u.Service, u.Port)
		}
	}
	return c.problems.Err()
}

// names checks the strict ones of some uses. Those of a variant are checked when the lab is opened with it.
func (c *check) names(l *Lab, services map[string]ComposeService, uses []namecheck.Use) {
	known := namecheck.Known{Services: map[string]int{}}
	for name, service := range services {
		known.Services[name] = service.Replicas
	}
	for _, w := range l.Workloads {
		known.Workloads = append(known.Workloads, w.WithDefaults().Name)
	}

	for _, u := range uses {
		if !u.Strict || strings.HasPrefix(u.Path, "variants.") {
			continue
		}
		ofVariant := strict.Join("variants."+l.variant, u.Path)
		if l.variant != "" && slices.ContainsFunc(uses, func(o namecheck.Use) bool { return o.Path == ofVariant }) {
			u.Path = ofVariant
		}

		switch isWorkload := u.Kind == namecheck.Workload; {
		case u.Text != "", strings.HasPrefix(u.Path, "routes["), isWorkload && len(l.Workloads) == 1:
		case isWorkload:
			c.add(u.Path, "there are %d workloads: select one with workload", len(l.Workloads))
		default:
			c.add(u.Path, "the name is empty: write that of a node or service")
		}

		known.OtherWorkloads = u.Kind == namecheck.Series && len(l.Workloads) == 0
		for _, m := range known.Check(u) {
			// A variant may run fewer replicas than the lab's own steps name.
			isScaledAway := l.variant != "" && u.Path != ofVariant && known.IsReplica(m.Name)
			if m.Strict && !l.inVariant(m) && !isScaledAway {
				c.add(m.Path, "%s", m.Message)
			}
		}
	}
}

// inVariant reports whether a tool names a node that a variant adds, or a step of the lesson highlights one that its
// own variant adds.
func (l *Lab) inVariant(m namecheck.Mistake) bool {
	var variants []Variant
	var step int
	if _, err := fmt.Sscanf(m.Path, "lesson[%d].nodes", &step); err == nil {
		variants = append(variants, l.Variants[cmp.Or(l.exerciseOf(l.Lesson[step]).Variant, l.Lesson[step].Variant)])
	} else if strings.HasPrefix(m.Path, "tools.") {
		variants = slices.Collect(maps.Values(l.Variants))
	}

	added := namecheck.Known{Services: map[string]int{}}
	for _, v := range variants {
		for name := range v.Services {
			added.Services[name] = 1
		}
	}
	_, isService := added.Services[m.Name]
	return isService || added.IsReplica(m.Name)
}

// Problem returns a problem at a path of the file, for checks outside this package.
func (l *Lab) Problem(path, format string, args ...any) diag.Problem {
	return l.places.Problem(path, format, args...)
}
