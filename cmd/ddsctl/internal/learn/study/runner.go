package study

import (
	"cmp"
	"context"
	"errors"
	"io"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/trials"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// runner finds and changes the running labs.
type runner interface {
	Labs(ctx context.Context) ([]workspace.Lab, error)
	Definition(ctx context.Context, l workspace.Lab) (*labs.Lab, bool)
	// heal heals all faults of a lab.
	heal(ctx context.Context, l workspace.Lab) error
	// connect returns a handle on a lab, which the caller closes.
	connect(ctx context.Context, l workspace.Lab) (liveLab, error)
	// update brings a running lab back to a request. It also starts stopped nodes, and prints only what has changed.
	update(ctx context.Context, con *console.Console, r workspace.Request) error
	// apply is like update for files that the learner has edited. It shows which nodes it replaces.
	apply(ctx context.Context, r workspace.Request) error
	// outdated returns the services that do not run as the lab's files say, or none if that cannot be found out.
	outdated(ctx context.Context, l workspace.Lab) []string
}

// liveLab is a handle on a running lab.
type liveLab interface {
	exercise.Lab
	Faults(ctx context.Context) ([]telemetry.Fault, error)
	Logs(ctx context.Context, node string, spec engine.LogSpec, stdout, stderr io.Writer) error
	Close() error
}

// environment is all that the rules of exercises and lessons use: a place to print, and the running labs.
type environment struct {
	*console.Console
	runner
}

func environmentOf(ws *workspace.Workspace) environment {
	return environment{ws.Console, engineRunner{ws}}
}

// find returns the running lab with a project name.
func (env environment) find(ctx context.Context, project string) (workspace.Lab, error) {
	all, err := env.Labs(ctx)
	if err != nil {
		return workspace.Lab{}, err
	}
	lab, err := workspace.Pick(all, project)
	return lab, cmp.Or(err, lab.RequireRunning())
}

// using connects to a lab while use runs. use can show what it is doing in a line of progress with a label.
func (env environment) using(ctx context.Context, l workspace.Lab, label string, use liveFunc) error {
	opened, err := env.connect(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	show := env.Progress()
	defer show.Close()
	defer show.Drop(label)
	return use(opened, func(text string) { show.Update(label, label, output.Working, text) })
}

// bench returns the bench for the trials on a project.
func (env environment) bench(project string) trials.Bench {
	return func(ctx context.Context, use func(trials.Subject) error) error {
		l, err := env.find(ctx, project)
		if err != nil || l.Attached() {
			return cmp.Or(err, errors.New("ddsctl has not started this lab"))
		}
		lab, err := env.connect(ctx, l)
		if err != nil {
			return err
		}
		defer func() { _ = lab.Close() }()

		definition, _ := env.Definition(ctx, l)
		return use(trials.Subject{Lab: lab, Source: lab, State: l.State, Definition: definition})
	}
}

// working shows a line of progress until done is called.
func (env environment) working(text string) (done func()) { return env.workingOn("lab", text) }

func (env environment) workingOn(label, text string) (done func()) {
	show := env.Progress()
	show.Update(label, label, output.Working, text)
	return func() {
		show.Drop(label)
		show.Close()
	}
}

type liveFunc func(lab liveLab, doing func(text string)) error

// engineRunner is the runner for the labs in an engine.
type engineRunner struct{ *workspace.Workspace }

func (e engineRunner) heal(ctx context.Context, l workspace.Lab) error { return e.HealAll(ctx, l) }

func (e engineRunner) connect(ctx context.Context, l workspace.Lab) (liveLab, error) {
	return e.OpenLive(ctx, l)
}

func (e engineRunner) update(ctx context.Context, con *console.Console, r workspace.Request) error {
	ws := *e.Workspace
	ws.Console, r.Quiet = con, true
	up, err := ws.Ensure(ctx, r)
	if err == nil && up.Result.Changed() {
		showUp(ctx, &ws, up)
	}
	return err
}

func (e engineRunner) apply(ctx context.Context, r workspace.Request) error {
	up, err := e.Ensure(ctx, r)
	if err == nil {
		showUp(ctx, e.Workspace, up)
	}
	return err
}

func (e engineRunner) outdated(ctx context.Context, l workspace.Lab) (services []string) {
	return e.Outdated(ctx, l)
}
