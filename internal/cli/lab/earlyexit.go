package lab

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// earlyExit is how long after its start the exit of a node without a readiness check still fails the command.
const earlyExit = time.Second

// requireStillRunning watches the new nodes of a user's own project that counted as ready only because they ran.
func requireStillRunning(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured) error {
	spec := up.Files.Spec()
	isUnchecked := func(c engine.Container) bool {
		service, isDeclared := spec.Project.Services[c.Service]
		_, hasCheck := ready.FromHealthcheck(service.HealthCheck)
		ranBefore := slices.ContainsFunc(up.Before.Nodes(), func(old engine.Container) bool {
			return old.ID == c.ID && old.Phase == engine.PhaseRunning
		})
		mayFail := slices.ContainsFunc(up.Result.Plan.Steps, func(step plan.Step) bool {
			return step.Service == c.Service && step.Optional
		})
		return isDeclared && !ranBefore && !mayFail && !hasCheck && len(spec.Probes[c.Service]) == 0
	}
	if up.Lab.Disposable() || !slices.ContainsFunc(up.Lab.Nodes(), isUnchecked) {
		return nil
	}

	if err := stoppable.Sleep(ctx, earlyExit-ready.Settle); err != nil {
		return err
	}
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	state, err := client.State(ctx, up.Lab.Name)
	if err != nil {
		return err
	}

	for _, c := range state.Containers {
		if isUnchecked(c) && c.Phase == engine.PhaseExited && c.ExitCode != 0 {
			return hint.Wrap(fmt.Errorf("service %q: container %s exited with code %d right after its start",
				c.Service, c.Name, c.ExitCode), "see why: ddsctl lab logs --lab %s %s", up.Lab.Name, c.Service)
		}
	}
	return nil
}
