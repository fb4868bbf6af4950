package lifecycle

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// RestartOptions configure Restart. The zero value restarts every container of the lab except the helpers.
type RestartOptions struct {
	// Only selects the containers to restart. nil means all except the helpers.
	Only func(engine.Container) bool
	// Spec is the specification of the project, if it is known. It determines when a service is ready.
	Spec *Spec
	// Grace is the grace period for stopping containers. nil means the same as for Down with KeepVolumes.
	Grace  *time.Duration
	NoWait bool // return after starting everything that does not have to wait for something else
	DryRun bool // return the plan without changing anything
}

// Restart restarts containers without changing them, dependencies first, and waits until they are ready. It does not
// apply changes in the project's files; Up does.
func (l *Lifecycle) Restart(ctx context.Context, project string, options RestartOptions, progress func(Progress)) (Result, error) {
	begin := l.options.Clock.Now()
	services := map[string]plan.Service{}
	if options.Spec != nil {
		desired, err := plan.Want(*options.Spec)
		if err != nil {
			return Result{}, err
		}
		for _, s := range desired.Services {
			services[s.Name] = s
		}
	}
	report := newReporter(progress, l.options)
	if !options.DryRun {
		held, err := l.lock(ctx, project, report)
		if err != nil {
			return Result{}, err
		}
		defer l.release(ctx, held)
		if err := l.quiet(ctx, project, held); err != nil {
			return Result{}, err
		}
	}
	state, err := l.ownState(ctx, project)
	if err != nil {
		return Result{}, err
	}
	p := plan.Restart(state, plan.RestartOptions{Only: options.Only, Services: services})
	if options.Grace != nil {
		for i := range p.Steps {
			p.Steps[i].Grace = options.Grace
		}
	}
	result := Result{Project: project, Plan: p, Outcomes: p.Outcomes}
	if options.DryRun {
		return result, nil
	}
	run := newRun(l, p, report)
	run.noWait = options.NoWait
	if options.Spec != nil {
		run.secrets = options.Spec.Filter()
	}
	err = run.all(ctx)
	result.Warnings, result.Duration = run.warnings, l.options.Clock.Now().Sub(begin)
	if err != nil {
		result.Outcomes = nil
	}
	return result, err
}
