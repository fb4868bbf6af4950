// Package labenv gives exercises and lessons their access to the running labs and to the screen.
package labenv

import (
	"cmp"
	"context"
	"errors"
	"io"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Runner finds and changes the running labs.
type Runner interface {
	Labs(ctx context.Context) ([]workspace.Lab, error)
	Definition(ctx context.Context, l workspace.Lab) (*labs.Lab, bool)
	// HealLab heals all faults of a lab, unless another process is measuring it.
	HealLab(ctx context.Context, l workspace.Lab) error
	// Connect returns a handle on a lab, which the caller closes.
	Connect(ctx context.Context, l workspace.Lab) (LiveLab, error)
	// Update brings a running lab back to a request. It also starts stopped nodes, and prints only what has changed.
	Update(ctx context.Context, con *console.Console, r workspace.Request) error
	// Apply is like update for files that the learner has edited. It shows which nodes it replaces.
	Apply(ctx context.Context, r workspace.Request) error
	// OutdatedServices returns the services that do not run as the lab's files say, or none if that cannot be found
	// out.
	OutdatedServices(ctx context.Context, l workspace.Lab) []string
	// WithBareNodes calls use with throwaway containers for some nodes of a lab, which need not be running. It returns
	// errors.ErrUnsupported if the engine has no such containers.
	WithBareNodes(ctx context.Context, r workspace.Request, nodes []string, use func(check.Nodes)) error
}

// LiveLab is a handle on a running lab.
type LiveLab interface {
	exercise.Lab
	experiment.Lab
	Logs(ctx context.Context, node string, spec engine.LogSpec, stdout, stderr io.Writer) error
	Close() error
}

// Env is all that the rules of exercises and lessons use: a place to print, and the running labs.
type Env struct {
	*console.Console
	Runner
}

// Of returns the environment with the labs and the console of a workspace.
func Of(ws *workspace.Workspace) Env {
	return Env{ws.Console, engineRunner{ws}}
}

// Quiet returns an environment that prints nothing.
func (env Env) Quiet() Env { return Env{env.Muted(), env.Runner} }

// Find returns the running lab with a project name.
func (env Env) Find(ctx context.Context, project string) (workspace.Lab, error) {
	all, err := env.Labs(ctx)
	if err != nil {
		return workspace.Lab{}, err
	}
	lab, err := workspace.Pick(all, project)
	return lab, cmp.Or(err, lab.RequireRunning())
}

// Using connects to a lab while use runs. use can show what it is doing in a line of progress with a label.
func (env Env) Using(ctx context.Context, l workspace.Lab, label string, use liveFunc) error {
	opened, err := env.Connect(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	show := env.Progress()
	defer show.Close()
	defer show.Drop(label)
	return use(opened, func(doing activity.Activity) { show.Show(label, label, doing) })
}

// Bench returns the bench for the trials on a project.
func (env Env) Bench(project string) trials.Bench {
	return func(ctx context.Context, use func(trials.Subject) error) error {
		l, err := env.Find(ctx, project)
		if err != nil || l.Attached() {
			return cmp.Or(err, errors.New("ddsctl has not started this lab"))
		}
		lab, err := env.Connect(ctx, l)
		if err != nil {
			return err
		}
		defer func() { _ = lab.Close() }()

		definition, _ := env.Definition(ctx, l)
		return use(trials.Subject{Lab: lab, Source: lab, State: l.State, Definition: definition})
	}
}

// Working shows a line of progress until done is called.
func (env Env) Working(text string) (done func()) { return env.WorkingOn("lab", text) }

// WorkingOn is like Working, with another label in front of the text.
func (env Env) WorkingOn(label, text string) (done func()) {
	show := env.Progress()
	show.Update(label, label, output.Working, text)
	return func() {
		show.Drop(label)
		show.Close()
	}
}

type liveFunc func(lab LiveLab, doing func(activity.Activity)) error

// engineRunner is the runner for the labs in an engine.
type engineRunner struct{ *workspace.Workspace }

func (e engineRunner) HealLab(ctx context.Context, l workspace.Lab) error {
	if err := e.RequireNoTrial(ctx, l.Name); err != nil {
		return err
	}
	return e.HealAll(ctx, l)
}

func (e engineRunner) Connect(ctx context.Context, l workspace.Lab) (LiveLab, error) {
	return e.OpenLive(ctx, l)
}

func (e engineRunner) Update(ctx context.Context, con *console.Console, r workspace.Request) error {
	ws := *e.Workspace
	ws.Console, r.Quiet = con, true
	up, err := ws.Ensure(ctx, r)
	if err == nil && up.Result.Changed() {
		ShowUp(ctx, &ws, up)
	}
	return err
}

func (e engineRunner) Apply(ctx context.Context, r workspace.Request) error {
	up, err := e.Ensure(ctx, r)
	if err == nil {
		ShowUp(ctx, e.Workspace, up)
	}
	return err
}

func (e engineRunner) OutdatedServices(ctx context.Context, l workspace.Lab) (services []string) {
	return e.Outdated(ctx, l)
}
