package lifecycle

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// asUpToDate returns a copy of actual whose nodes and networks have the desired configuration, so that a plan does not
// recreate them because the project's files have changed.
func asUpToDate(actual engine.State, desired plan.Desired) engine.State {
	actual.Containers = slices.Clone(actual.Containers)
	for _, s := range desired.Services {
		for i, c := range actual.Containers {
			if c.Service == s.Name && !s.Helper {
				actual.Containers[i].ConfigHash = s.Hash
			}
		}
	}

	actual.Networks = slices.Clone(actual.Networks)
	for _, wanted := range desired.Networks {
		for i, n := range actual.Networks {
			if n.Name == wanted.Name && n.Labels != nil {
				actual.Networks[i].Labels = maps.Clone(n.Labels)
				actual.Networks[i].Labels[engine.LabelConfigHash] = wanted.Hash
			}
		}
	}

	return actual
}

// atActualScale returns a copy of desired whose services keep their number of nodes. It also returns the names of the
// helpers and of the services that have nodes.
func atActualScale(desired plan.Desired, actual engine.State) (plan.Desired, []string) {
	counts := map[string]int{}
	for _, c := range actual.Containers {
		counts[c.Service] = max(counts[c.Service], c.Number)
	}

	var services []string
	desired.Services = slices.Clone(desired.Services)
	for i, s := range desired.Services {
		switch {
		case s.Helper:
			services = append(services, s.Name)
		case counts[s.Name] > 0:
			services = append(services, s.Name)
			desired.Services[i].Scale = counts[s.Name]
		}
	}

	return desired, services
}
