package workspace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/sharing"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/internal/sandbox"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// InSandbox calls use with a workspace in which each lab that starts is a private copy (see package sandbox), and in
// which no other lab can be found. That also holds for the workspaces and processes that get its Config. Afterwards it
// removes the copies with their volumes and images, and the sandbox's folder, even if ctx has ended.
func (ws *Workspace) InSandbox(ctx context.Context, use func(*Workspace) error) (err error) {
	if _, err := ws.Reach(ctx); err != nil {
		return err
	}

	inside := *ws
	inside.DefaultLab, inside.Named = "", ""
	if inside.Sandbox, err = sandbox.New(ws.sharedTemporaryFolder(ctx)); err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
		defer cancel()
		err = errors.Join(err, inside.removeCopies(ctx), inside.removeSandboxFolder(ctx))
	}()

	if err := sharing.Mark(inside.Sandbox.Path()); err != nil {
		return fmt.Errorf("prepare a temporary folder: %w", err)
	}
	return use(&inside)
}

// removeCopies removes the labs and the images of the sandbox.
func (ws *Workspace) removeCopies(ctx context.Context) error {
	all, err := ws.Labs(ctx)
	for _, l := range all {
		if failure := ws.removeCopy(ctx, l.Name); failure != nil {
			err = errors.Join(err, hint.Wrap(fmt.Errorf("remove the copy %s: %w", l.Name, failure),
				"`ddsctl lab down %s --volumes` deletes it with its data, and leaves the original alone", l.Name))
		}
	}
	if err != nil {
		return err
	}

	return ws.removeImages(ctx, func(ref string) bool { return strings.Contains(ref, ws.Sandbox.Suffix()) })
}

// removeCopy removes a lab of the sandbox with all its volumes.
func (ws *Workspace) removeCopy(ctx context.Context, name string) error {
	progress := ws.Progress()
	defer progress.Close()
	_, err := ws.Launcher().Down(ctx, name, lifecycle.DownOptions{Private: true}, console.Steps(progress))
	return err
}

// copyMounts copies the mounted files that a project in a sandbox needs.
func (ws *Workspace) copyMounts(ctx context.Context, box sandbox.Sandbox, project *types.Project) error {
	unreadable, err := box.CopyMounts(ctx, project)
	if len(unreadable) > 0 {
		ws.Say("note: the copy lacks what you may not read, such as %s", slices.Min(unreadable))
	}
	return err
}

// removeSandboxFolder needs a container for the files that containers have written as other users.
func (ws *Workspace) removeSandboxFolder(ctx context.Context) error {
	dir := ws.Sandbox.Path()
	err := os.RemoveAll(dir)
	if runner, ok := ws.client.(sharing.Runner); ok && errors.Is(err, fs.ErrPermission) {
		if err = ws.emptySandboxFolder(ctx, runner); err == nil {
			err = os.RemoveAll(dir)
		}
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("remove a temporary folder: %w", err), "delete %s as root", quote.Path(dir))
	}
	return nil
}

func (ws *Workspace) emptySandboxFolder(ctx context.Context, runner sharing.Runner) error {
	images, err := ws.Supply(ctx)
	if err != nil {
		return err
	}
	ids, err := images.Ensure(ctx, []supply.Request{{Ref: supply.Base}}, nil)
	if err != nil {
		return err
	}

	const target = "/sandbox"
	spec := engine.ContainerSpec{Name: ws.Sandbox.Name("ddsctl-cleanup"), NetworkMode: "none"}
	spec.Service.Image, spec.Service.User = ids[supply.Base], "0"
	spec.Service.Entrypoint = types.ShellCommand{"find", target, "-mindepth", "1", "-delete"}
	spec.Mounts = []engine.Mount{{Kind: engine.MountBind, Source: ws.Sandbox.Path(), Target: target}}
	_, err = runner.RunContainer(ctx, spec, io.Discard, io.Discard) // the caller notices what is left
	return err
}

// withoutPrivate leaves out the copies of other commands, which are only used if they are named.
func withoutPrivate(labs []Lab) []Lab {
	return slices.DeleteFunc(slices.Clone(labs), func(l Lab) bool { return l.private })
}
