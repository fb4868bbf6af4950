package workspace

import (
	"context"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// InSandbox calls use with a workspace in which each lab that starts is a private copy (see package sandbox), and in
// which no other lab can be found. That also holds for the workspaces and processes that get its Config. Afterwards it
// removes the copies with their volumes and images, and the sandbox's folder, even if ctx has ended. If that fails, it
// only warns, because the result of use still holds.
func (ws *Workspace) InSandbox(ctx context.Context, use func(*Workspace) error) error {
	client, err := ws.Reach(ctx)
	if err != nil {
		return err
	}
	ws.removeAbandonedCopies(ctx)

	done := ws.Working("waiting for", checkingFolders)
	owner, err := copies.Own(ctx, client)
	done()
	if err != nil {
		return err
	}
	defer func() {
		progress := ws.Progress()
		failure := owner.End(ctx, console.Steps(progress))
		progress.Close()
		if failure != nil {
			ws.Warn(strings.TrimSpace(failure.Error() + "\n" + hint.Of(failure)))
		}
	}()

	if err := owner.Sandbox.Allow(ws.AllowHosts); err != nil {
		return err
	}
	return use(ws.within(owner.Sandbox))
}

// Refused returns the connections to the outside that a private copy has been refused, even if ctx has ended. If they
// cannot be read, it prints a warning. Only a copy on another subnet gets an error, because its verdict needs them.
func (ws *Workspace) Refused(ctx context.Context, name string) (egress.Refusals, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()

	refused, err := ws.Launcher().Refused(ctx, name)
	if err != nil && len(ws.Sandbox.Moved()) == 0 {
		ws.Warn(err.Error())
		return nil, nil
	}
	return refused, err
}

// within returns a workspace that only sees the copies of a sandbox.
func (ws *Workspace) within(box sandbox.Sandbox) *Workspace {
	inside := *ws
	inside.Sandbox, inside.DefaultLab, inside.Named = box, "", ""
	return &inside
}

// removeAbandonedCopies removes the copies of commands that were killed. A failure does not stop this command.
func (ws *Workspace) removeAbandonedCopies(ctx context.Context) {
	progress := ws.Progress()
	removed, err := copies.RemoveAbandoned(ctx, ws.client, console.Steps(progress))
	progress.Close()

	if len(removed) > 0 {
		ws.Say("note: removed %s, which an interrupted command had left", strings.Join(removed, ", "))
	}
	if err != nil && ctx.Err() == nil {
		ws.Warn(err.Error())
	}
}

// withoutPrivate leaves out the copies of other commands, which are only used if they are named.
func withoutPrivate(labs []Lab) []Lab {
	return slices.DeleteFunc(slices.Clone(labs), func(l Lab) bool { return l.isPrivate() })
}

// isPrivate reports whether the lab is a copy that only another command uses.
func (l Lab) isPrivate() bool { return l.copyIn != "" && !l.listed }

// isListedCopyOf reports whether the lab is a copy that takes the place of the project with this name.
func (l Lab) isListedCopyOf(name string) bool { return l.listed && l.copyIn.Name(name) == l.Name }
