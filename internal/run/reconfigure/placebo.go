package reconfigure

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// commentLabel is a label of containers that nothing reads.
const commentLabel = "comment"

// Placebo does to the lab what a switch to a variant would do, except for changing its design: it adds a comment to the
// services whose nodes the switch replaces. It returns their names.
func (l Lab) Placebo(ctx context.Context, variant string) ([]string, error) {
	ws := l.Connect(io.Discard)
	defer ws.Close()

	running, err := ws.Find(ctx, l.Running.Name)
	if err != nil {
		return nil, err
	}
	planned := running.Again()
	planned.Source.Variant, planned.DryRun = variant, true
	switched, err := ws.Ensure(ctx, planned)
	if err != nil {
		return nil, err
	}

	services := replaced(switched)
	r := running.Again()
	r.KeepFaults = true
	r.Adjust = func(lab *labs.Lab) {
		for _, name := range services {
			service := lab.Project.Services[name]
			service.Labels = service.Labels.Add(commentLabel, "a placebo")
			lab.Project.Services[name] = service
		}
	}
	commented, err := ws.Ensure(ctx, r)
	if err != nil {
		return nil, err
	}

	for _, name := range services {
		if !slices.Contains(replaced(commented), name) {
			return nil, fmt.Errorf("the placebo has not replaced the nodes of %s", name)
		}
	}
	return services, nil
}

// replaced returns the lab's own services that get new containers in a change.
func replaced(change *workspace.Ensured) (services []string) {
	for _, o := range change.Result.Outcomes {
		_, isOwn := change.Files.Project.Services[o.Service]
		if isOwn && o.Kind == engine.KindContainer && o.Change == plan.Recreated {
			services = append(services, o.Service)
		}
	}

	slices.Sort(services)
	return slices.Compact(services)
}
