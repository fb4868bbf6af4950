package lessonrun

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// AdaptToRunning adapts a lesson to its lab if that is running or stopped. Otherwise it returns the lab unchanged.
func AdaptToRunning(
	ctx context.Context, ws *workspace.Workspace, lab *labs.Lab, steps []lesson.Step,
) (*labs.Lab, error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return nil, err
	}
	running := workspace.Having(all, workspace.Running, workspace.Stopped)
	if l, ok := workspace.Only(running); ok && l.Slug == lab.Slug {
		running = []workspace.Lab{l} // the default decides among several copies
	}
	l, err := workspace.Pick(running, lab.Slug)
	if err != nil || l.Source != lab.Source || l.Attached() {
		return lab, nil // it is not running, or more than once
	}
	if l.Asked().FreePorts { // a stopped lab has no ports yet
		if l, err = ws.Resume(ctx, l); err != nil {
			return nil, err
		}
	}
	return lessonOf(ctx, ws, l, lab, steps)
}

// lessonOf returns the lab as it is running, if it was started with another name. If it runs with free ports, the
// commands of the steps get them, so that they do not reach another lab.
func lessonOf(
	ctx context.Context, ws *workspace.Workspace, l workspace.Lab, lab *labs.Lab, steps []lesson.Step,
) (*labs.Lab, error) {
	if l.Asked().FreePorts {
		usePorts(ctx, lab, steps, ws.AddressesOf(ctx, l))
	}
	if l.Name == lab.Project.Name {
		return lab, nil
	}
	return l.Asked().Read(ctx, l.Ref())
}

// usePorts replaces the lab's own ports in the commands of the steps with the ports at which it can be reached.
func usePorts(ctx context.Context, lab *labs.Lab, steps []lesson.Step, list []workspace.Address) {
	for i, s := range steps {
		commands := make([]format.Try, len(s.Commands))
		for k, command := range s.Commands {
			commands[k].Run = command
		}
		commands = workspace.AtFreePorts(ctx, lab, commands, list)
		steps[i].Commands = nil
		for _, command := range commands {
			steps[i].Commands = append(steps[i].Commands, command.Run)
		}
	}
}

// RunGuideLine runs a command line of a running lab's guide, as its lesson does.
func RunGuideLine(ctx context.Context, ws *workspace.Workspace, project, line string) error {
	l, err := ws.Find(ctx, project)
	if err != nil {
		return err
	}
	lab, steps, err := OfRunning(ctx, ws, l)
	if err != nil {
		return err
	}
	if err := requireAllowed(ctx, ws, l, lab, steps, line); err != nil {
		return err
	}
	t, err := newLabDriver(ws, lab, progress.New("", nil))
	if err != nil {
		return err
	}
	t.trust(l.Asked().Trust)
	return errors.Join(t.Run(ctx, line), t.Close())
}

// OfRunning returns a running lab and the steps of its lesson.
func OfRunning(ctx context.Context, ws *workspace.Workspace, l workspace.Lab) (*labs.Lab, []lesson.Step, error) {
	lab, steps, err := Open(ctx, l.Ref(), l.Asked().Trust)
	if err != nil {
		return nil, nil, err
	}
	lab, err = lessonOf(ctx, ws, l, lab, steps)
	return lab, steps, err
}
