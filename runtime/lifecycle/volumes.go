package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// volumeKeeper is an engine whose anonymous volumes can outlive their containers. A cluster is none.
type volumeKeeper interface {
	Image(ctx context.Context, ref string) (engine.Image, error)
	RemoveContainerOnly(ctx context.Context, id string) error
}

// withImageVolumes records with each service of a user's own project which volumes its image declares.
func (l *Lifecycle) withImageVolumes(ctx context.Context, spec Spec) (Spec, error) {
	keeper, ok := l.engine.(volumeKeeper)
	if !ok || spec.Project == nil || userdata.DisposableProject(spec.Project) {
		return spec, nil
	}

	project := *spec.Project
	project.Services = maps.Clone(project.Services)
	for name, service := range project.Services {
		if service.Labels[engine.LabelHelper] != "" {
			continue
		}

		image, err := keeper.Image(ctx, imageOf(spec, service))
		if gone(err) != nil { // without its image, no container is created
			return spec, fmt.Errorf("service %q: %w", name, err)
		}
		project.Services[name] = extension.WithImageVolumes(service, image.Volumes)
	}
	spec.Project = &project

	return spec, nil
}

func imageOf(spec Spec, service types.ServiceConfig) string {
	if name := spec.ImageNames[service.Image]; name != "" {
		return name
	}

	return service.Image
}

// remove removes the container of a step, with its anonymous volumes unless the step keeps them.
func (l *Lifecycle) remove(ctx context.Context, id string, step plan.Step) error {
	if len(step.Keeps) == 0 {
		return gone(l.engine.RemoveContainer(ctx, id))
	}

	keeper, ok := l.engine.(volumeKeeper)
	if !ok {
		return errors.New("the engine cannot remove a container without its anonymous volumes")
	}

	return gone(keeper.RemoveContainerOnly(ctx, id))
}

// deletedWithContainers returns an outcome for each anonymous volume that is deleted with its container.
func deletedWithContainers(p plan.Plan) []plan.Outcome {
	var outcomes []plan.Outcome
	for _, step := range p.Steps {
		for _, name := range step.Deletes {
			outcomes = append(outcomes, plan.Outcome{
				Kind: engine.KindVolume, Name: name, Change: plan.Removed, Reason: "anonymous, in " + step.Object,
			})
		}
	}

	return outcomes
}

// unmountedVolumes returns a warning for each anonymous volume that the run has kept, but has not passed on to a new
// container. Nothing else tells whose data is in such a volume.
func (r *run) unmountedVolumes() []string {
	var mounted, warnings []string
	for _, step := range r.plan.Steps {
		if step.Kind == plan.CreateContainer && !r.failed[step.Index] {
			for _, m := range step.Container.Mounts {
				mounted = append(mounted, m.Source)
			}
		}
	}

	for _, step := range r.plan.Steps {
		for _, name := range step.Keeps {
			if step.Kind == plan.RemoveContainer && !r.failed[step.Index] && !slices.Contains(mounted, name) {
				warnings = append(warnings, unmounted(step, name))
			}
		}
	}

	return warnings
}

func unmounted(step plan.Step, volume string) string {
	return fmt.Sprintf("the data of %s stays in the anonymous volume %s, which no container will mount again",
		step.Object, volume)
}
