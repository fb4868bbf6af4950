package workspace

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// ForTest calls use with the workspace and the request for a test that breaks a lab. If the lab is running, they are
// the given ones. Otherwise the request starts a private copy with a copy of the project's data, which ForTest removes
// afterwards unless keep is set.
func (ws *Workspace) ForTest(ctx context.Context, r Request, keep bool, use func(*Workspace, Request) error) error {
	if ws.Sandbox != "" || r.DryRun {
		return use(ws, r)
	}

	located := r
	_, asIs, err := ws.locate(ctx, &located)
	if err != nil {
		return err
	}
	if asIs {
		return use(ws, r)
	}

	files, err := located.Source.Read(ctx, located.Ref)
	if err != nil {
		return UnreadableError{err}
	}
	project, err := ws.existing(ctx, files.Project.Name)
	switch {
	case err != nil:
		return err
	case project.copyIn != "":
		located.Source.Name, located.Source.Keep = project.Name, project.kept
		return use(ws.within(project.copyIn), located)
	case ws.testsInPlace(project, files, keep):
		return use(ws, r)
	}

	if located.Data, err = copies.DataOf(ctx, ws.client, files.Project); err != nil {
		return err
	}
	located.IfRunning, located.Source.Keep = Update, keep
	return ws.InSandbox(ctx, func(inside *Workspace) error {
		name := files.Project.Name
		ws.Say("%s is not running, so the test runs on a private copy: %s", name, inside.Sandbox.Name(name))
		if keep {
			defer ws.sayKept(ctx, name, inside.Sandbox.Name(name))
		}
		return use(inside, located)
	})
}

func (ws *Workspace) sayKept(ctx context.Context, original, name string) {
	if state, _ := ws.client.State(context.WithoutCancel(ctx), name); !state.Empty() {
		ws.Say("the copy of %s keeps running; `ddsctl lab down %s` removes it with its data", original, name)
	}
}

// existing returns the project with a name, in any condition. Unless that is running, a copy of it that an earlier test
// has kept takes its place.
func (ws *Workspace) existing(ctx context.Context, name string) (Lab, error) {
	state, err := ws.client.State(ctx, name)
	project := ws.labFrom(name, state)
	if err != nil || project.Condition == Running {
		return project, err
	}

	running, err := ws.Running(ctx)
	if i := slices.IndexFunc(running, func(l Lab) bool { return l.isKeptCopyOf(name) }); i >= 0 {
		return running[i], nil
	}
	return project, err
}

// testsInPlace reports whether a test uses a project itself. A teaching lab has no data to protect, so it only gets a
// copy if that gives a temporary lab its owner.
func (ws *Workspace) testsInPlace(project Lab, files *labs.Lab, keep bool) bool {
	isNamesake := project.Exists() && project.State.Ours() && !project.startedIn(files.Source)
	if project.Condition == Running || project.Condition == Foreign || isNamesake { // Ensure refuses the last two
		return true
	}
	return teaches(files) && (keep || project.Exists() || ws.InCluster())
}
