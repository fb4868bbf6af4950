package workspace

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// CopyKind says who uses the private copy of a test, and for how long.
type CopyKind int

const (
	// HiddenCopy is only used by its command.
	HiddenCopy CopyKind = iota
	// ListedCopy is also found by the user's other commands, under the name of its original.
	ListedCopy
	// KeptCopy is a ListedCopy that stays after its command.
	KeptCopy
)

// KeptIf returns the kind of copy for the value of --keep.
func KeptIf(keep bool) CopyKind {
	if keep {
		return KeptCopy
	}
	return HiddenCopy
}

// ForTest calls use with the workspace and the request for a test that breaks a lab. If the lab is running, they are
// the given ones. Otherwise the request starts a private copy with a copy of the project's data, which ForTest removes
// afterwards unless it is a KeptCopy.
func (ws *Workspace) ForTest(ctx context.Context, r Request, kind CopyKind, use func(*Workspace, Request) error) error {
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
		was := project.Asked()
		located.Source.Name, located.Source.Keep, located.Source.Listed = project.Name, was.Keep, was.Listed
		defer copies.Supervise(ctx, ws.client, project.copyIn)()
		return use(ws.within(project.copyIn), located)
	case ws.testsInPlace(project, files, kind):
		return use(ws, r)
	}

	if located.Data, err = copies.DataOf(ctx, ws.client, files.Project); err != nil {
		return err
	}
	located.IfRunning = Update
	located.Source.Keep, located.Source.Listed = kind == KeptCopy, kind != HiddenCopy
	if kind == HiddenCopy {
		located.LogFile = stored.NewLog(files.Project.Name)
	}
	return ws.InSandbox(ctx, func(inside *Workspace) error {
		name := files.Project.Name
		ws.Say("%s is not running, so the test runs on a private copy: %s", name, inside.Sandbox.Name(name))
		if kind == KeptCopy {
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

// existing returns the project with a name, in any condition. Unless that is running, a listed copy of it takes its
// place.
func (ws *Workspace) existing(ctx context.Context, name string) (Lab, error) {
	state, err := ws.client.State(ctx, name)
	project := ws.labFrom(name, state)
	if err != nil || project.Condition == Running {
		return project, err
	}

	running, err := ws.Running(ctx)
	if i := slices.IndexFunc(running, func(l Lab) bool { return l.isListedCopyOf(name) }); i >= 0 {
		return running[i], nil
	}
	return project, err
}

// testsInPlace reports whether a test uses a project itself. A teaching lab has no data to protect, so it only gets a
// copy if that gives a temporary lab its owner.
func (ws *Workspace) testsInPlace(project Lab, files *labs.Lab, kind CopyKind) bool {
	isNamesake := project.Exists() && project.State.Ours() && !project.startedIn(files.Source)
	if project.Condition == Running || project.Condition == Foreign || isNamesake { // Ensure refuses the last two
		return true
	}
	return files.Disposable() && (kind != HiddenCopy || project.Exists() || ws.InCluster())
}
