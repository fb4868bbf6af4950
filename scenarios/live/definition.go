package live

import (
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// watching returns the collector's configuration for the lab.
func (l *Lab) watching() collect.Options {
	l.mu.Lock()
	interval := l.options.Interval
	l.mu.Unlock()
	options := collect.Options{About: assemble.About{Lab: l.Slug, Project: l.Project, Services: map[string]assemble.Service{}},
		Components: map[string]probe.Component{}, Probes: map[string][]ready.Probe{}, Interval: interval}
	if l.Definition == nil {
		return options
	}
	spec := l.Definition.Spec()
	ends := endings(spec)
	options.Healthchecks = map[string]ready.Probe{}
	for _, name := range l.Definition.Project.ServiceNames() {
		if check, has := ready.FromHealthcheck(l.Definition.Project.Services[name].HealthCheck); has {
			options.Healthchecks[name] = check
		}
		service := l.Definition.Service(name)
		options.About.Services[name] = assemble.Service{Kind: service.Kind, Role: service.Role, Ends: ends[name]}
		c := probe.Component{Kind: service.Kind}
		if s := service.Stats; s != nil {
			if s.Off {
				continue
			}
			c.Port, c.Path, c.User, c.Password = s.Port, s.Path, s.User, s.Password
			if s.Reader != "" {
				c.Kind = s.Reader
			}
		}
		if slices.Contains(component.Kinds(), c.Kind) {
			options.Components[name] = c
		}
	}
	for _, link := range l.Definition.FoundLinks() {
		expected := assemble.Link{From: link.From, To: link.To, Port: link.Port, Protocol: link.Protocol}
		if link.Shared {
			options.About.Possible = append(options.About.Possible, expected)
		} else {
			options.About.Links = append(options.About.Links, expected)
		}
	}
	options.About.Diagram = diagram.Of(l.Definition)
	options.Routes = routesOf(l.Definition)
	maps.Copy(options.Probes, spec.Probes)
	return options
}

// Views returns the views of the mechanism that the lab declares.
func (l *Lab) Views() []format.View {
	if l.Definition == nil || l.Definition.Format == nil {
		return nil
	}
	return l.Definition.Format.Views
}

// Outcome returns the outcome that the lab declares, or the default one.
func (l *Lab) Outcome() format.Outcome {
	if l.Definition == nil || l.Definition.Format == nil {
		return format.Outcome{}
	}
	return l.Definition.Format.Outcome
}

// Items returns what the lab declares about its items, or nil.
func (l *Lab) Items() *format.Items {
	if l.Definition == nil || l.Definition.Format == nil {
		return nil
	}
	return l.Definition.Format.Items
}

// routesOf returns what a lab declares about its requests.
func routesOf(lab *labs.Lab) []telemetry.Route {
	if lab.Format == nil {
		return nil
	}
	var all []telemetry.Route
	for _, declared := range lab.Format.Routes {
		route := telemetry.Route{Operation: declared.Operation, Waits: declared.Waits, Limit: declared.Limit.Std()}
		for _, status := range declared.ExpectStatus {
			route.Expected = append(route.Expected, string(status))
		}
		if declared.To != "" {
			route.To = []string{declared.To}
		}
		// The wire knows a sidecar by the service whose address it shares.
		mode := lab.Project.Services[declared.To].NetworkMode
		if owner, shares := strings.CutPrefix(mode, types.ServicePrefix); shares {
			route.To = append(route.To, owner)
		}
		all = append(all, route)
	}
	return all
}

// endings returns the services for which exit code 0 is the normal end and not a failure.
func endings(spec plan.Spec) map[string]bool {
	ends := map[string]bool{}
	desired, err := plan.Want(spec)
	if err != nil {
		return ends // starting the lab reports this error
	}
	for _, s := range desired.Services {
		ends[s.Name] = s.Ends
	}
	return ends
}
