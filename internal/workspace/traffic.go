package workspace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// StartTraffic starts the workloads of a lab as its file declares them now, like client.Client.StartDeclared. If the
// file cannot be read, it warns, and starts them as they were. In a user's own project, it says what they send.
func (ws *Workspace) StartTraffic(ctx context.Context, lab *live.Lab, names ...string) ([]client.Status, error) {
	state, err := lab.State(ctx)
	if err != nil {
		return nil, err
	}

	changed, err := ws.startDeclared(ctx, lab, names)
	if ws.labFrom(lab.Project, state).HasRealData() {
		var started []workload.Spec
		for _, s := range changed {
			if isActive(s) {
				started = append(started, s.Workload)
			}
		}
		SaySending(ws.Console, lab.Project, started...)
	}
	return changed, err
}

// StopTraffic stops the named workloads, or all without names. In a user's own project, no later test restarts them.
func (ws *Workspace) StopTraffic(ctx context.Context, lab *live.Lab, names ...string) ([]client.Status, error) {
	state, err := lab.State(ctx)
	if err != nil {
		return nil, err
	}
	c, err := lab.Traffic(ctx)
	if err != nil {
		return nil, err
	}

	if ws.labFrom(lab.Project, state).HasRealData() {
		return c.Withdraw(ctx, names...)
	}
	return c.Stop(ctx, names...)
}

func (ws *Workspace) startDeclared(ctx context.Context, lab *live.Lab, names []string) ([]client.Status, error) {
	c, err := lab.Traffic(ctx)
	if err != nil {
		return nil, err
	}
	declared, err := declaredWorkloads(ctx, lab)
	if err != nil {
		ws.Warn(fmt.Sprintf("using the workloads that %s had before: %v", lab.Project, err))
		return c.StartOwn(ctx, names...)
	}
	changed, err := c.StartDeclared(ctx, declared, names...)
	SayTraffic(ws.Console, slices.DeleteFunc(declared, func(spec workload.Spec) bool {
		return !slices.ContainsFunc(changed, func(s client.Status) bool { return s.Workload.Name == spec.Name })
	})...)
	return changed, err
}

// declaredWorkloads returns the workloads in a lab's file. They may lack variables, which the traffic client may have.
func declaredWorkloads(ctx context.Context, lab *live.Lab) ([]workload.Spec, error) {
	definition := lab.Definition
	if definition == nil {
		return nil, lab.DefinitionError
	}
	specs := definition.Workloads()
	if len(specs) == 0 && len(definition.Notes) > 0 {
		// An attached project with a broken lab.yaml is read from its containers, and a note gives the reason.
		if state, err := lab.State(ctx); err == nil && state.Attached() {
			return nil, errors.New(strings.Join(definition.Notes, "; "))
		}
	}
	for i, spec := range specs {
		var err error
		specs[i], err = spec.Bind(definition.Project.Environment, definition.ConfinedFile)
		if err != nil && !errors.Is(err, workload.ErrUnset) {
			return nil, fmt.Errorf("workload %s: %w", spec.Name, err)
		}
	}
	return specs, nil
}
