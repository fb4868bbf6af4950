package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Scale changes the number of containers of the given services and nothing else. If that fails, it removes the
// containers that it has added.
func (l *Lifecycle) Scale(
	ctx context.Context, spec Spec, counts map[string]int, options UpOptions, progress func(Progress),
) (Result, error) {
	before, err := l.ownState(ctx, spec.Project.Name)
	if err != nil {
		return Result{}, err
	}

	result, err := l.setCounts(ctx, spec, counts, options, progress)
	if err == nil || ctx.Err() != nil {
		return result, err
	}

	after, stateErr := l.ownState(ctx, spec.Project.Name)
	if stateErr != nil {
		return result, errors.Join(err, stateErr)
	}
	had, has, grown := before.Replicas(), after.Replicas(), map[string]int{}
	for service := range counts {
		if has[service] > had[service] {
			grown[service] = had[service]
		}
	}
	if len(grown) == 0 {
		return result, err
	}

	if _, undoErr := l.setCounts(ctx, spec, grown, options, progress); undoErr != nil {
		return result, errors.Join(err, fmt.Errorf("remove the new replicas: %w", undoErr))
	}
	err = hint.Wrap(err, "%s", hint.Without(err, hint.Log)) // their logs are gone too
	return result, hint.Log.Add(err, "the new replicas were removed again: correct the cause, or ask for fewer")
}

func (l *Lifecycle) setCounts(
	ctx context.Context, spec Spec, counts map[string]int, options UpOptions, progress func(Progress),
) (Result, error) {
	project := *spec.Project
	project.Services = maps.Clone(project.Services)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		service, ok := project.Services[name]
		if !ok {
			return Result{}, fmt.Errorf("no service %q in the project: %w", name, engine.ErrNotFound)
		}
		if counts[name] < 0 {
			return Result{}, fmt.Errorf("service %q cannot have %d containers", name, counts[name])
		}
		if service.Deploy != nil {
			deploy := *service.Deploy
			service.Deploy = &deploy
		}
		service.SetScale(counts[name])
		project.Services[name] = service
	}
	spec.Project = &project
	options.Services, options.NoDeps, options.KeepOrphans = slices.Sorted(maps.Keys(counts)), true, true
	options.keepConfiguration = true
	if len(options.Services) == 0 {
		return Result{Project: project.Name}, nil
	}
	return l.Up(ctx, spec, options, progress)
}
