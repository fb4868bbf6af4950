package live

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/launch"
)

// Scale changes the number of nodes of services, and waits until they are ready. It does not change other services.
func (l *Lab) Scale(ctx context.Context, counts map[string]int) error {
	if l.Definition == nil {
		return hint.Wrap(fmt.Errorf("scale %s: %w", l.Project, l.DefinitionError),
			"correct its files; if they have moved, run `ddsctl lab apply DIR --name %s`", l.Project)
	}
	state, err := l.engine.State(ctx, l.Project)
	if err != nil {
		return err
	}
	from := origin.Of(state)
	if from.Attached {
		err := fmt.Errorf("scale %s: ddsctl did not start this project, so it cannot create nodes in it", l.Project)
		return hint.Wrap(err,
			"in the project's folder: docker compose -p %s up -d --no-recreate --scale SERVICE=COUNT", l.Project)
	}
	if err := l.Definition.CheckScale(state.Replicas(), counts); err != nil {
		return err
	}
	spec := l.Definition.Spec()
	spec.Options = from.Options // the same options as for the existing nodes
	_, err = launch.New(l.engine, launch.Options{Address: l.options.Address, LockDir: l.options.LockDir}).
		Up(ctx, spec, launch.UpOptions{Scale: counts}, launch.Show{})
	return err
}
