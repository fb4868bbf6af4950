package copies

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Group is a sandbox with its copies.
type Group struct {
	Sandbox sandbox.Sandbox
	Copies  map[string]engine.State // by name
}

// Find returns the copies that a sandbox has in the engine.
func Find(ctx context.Context, e Engine, box sandbox.Sandbox) (Group, error) {
	projects, err := e.Projects(ctx)
	return groupOf(box, projects), err
}

func groupOf(box sandbox.Sandbox, projects map[string]engine.State) Group {
	own := maps.Clone(projects)
	maps.DeleteFunc(own, func(name string, _ engine.State) bool { return !box.IsValid() || !box.Has(name) })
	return Group{box, own}
}

// isKept reports whether the user has asked to keep one of the copies.
func (g Group) isKept() bool {
	return g.any(func(state engine.State) bool { return origin.Of(state).Asked.Keep })
}

func (g Group) any(is func(engine.State) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(g.Copies)), is)
}

// Remove removes the copies with their volumes and images, and then the sandbox's folder.
func (g Group) Remove(ctx context.Context, e Engine, show launch.Show) (err error) {
	if !g.Sandbox.IsValid() {
		return fmt.Errorf("%s is not a temporary folder of ddsctl", g.Sandbox.Path())
	}

	launcher := launch.New(e, launch.Options{Address: e.Address()})
	for _, name := range slices.Sorted(maps.Keys(g.Copies)) {
		_, failure := launcher.Down(ctx, name, lifecycle.DownOptions{Private: true}, show)
		err = errors.Join(err, failure)
	}
	if err == nil {
		err = supply.RemoveImages(ctx, e, func(ref string) bool { return strings.Contains(ref, g.Sandbox.Suffix()) })
	}
	if err != nil {
		return removalError(g.Sandbox, err)
	}

	return removeFolder(ctx, e, g.Sandbox.Path())
}

// Discard kills and removes the only copy of a sandbox, with its volumes and what it has written to mounted files. Its
// images stay.
func Discard(ctx context.Context, e Engine, box sandbox.Sandbox, name string) error {
	if !box.IsValid() || !box.Has(name) {
		return fmt.Errorf("%s is not a private copy", name)
	}

	launcher := launch.New(e, launch.Options{Address: e.Address()})
	options := lifecycle.DownOptions{Private: true, Grace: new(time.Duration(0))}
	if _, err := launcher.Down(ctx, name, options, launch.Show{}); err != nil {
		return removalError(box, err)
	}

	for _, dir := range box.MountFolders() {
		if err := removeFolder(ctx, e, dir); err != nil {
			return err
		}
	}
	return nil
}

func removalError(box sandbox.Sandbox, err error) error {
	return hint.Wrap(fmt.Errorf("remove the copies whose names end with %s: %w", box.Suffix(), err),
		"`ddsctl doctor --fix` tries again, and leaves the originals alone")
}

// removeFolder needs a container for the files that containers have written as other users.
func removeFolder(ctx context.Context, e Engine, dir string) error {
	err := os.RemoveAll(dir)
	if errors.Is(err, fs.ErrPermission) {
		const target = "/sandbox"
		folder := engine.Mount{Kind: engine.MountBind, Source: dir, Target: target}
		if err = runAsRoot(ctx, e, []engine.Mount{folder}, "find", target, "-mindepth", "1", "-delete"); err == nil {
			err = os.RemoveAll(dir)
		}
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("remove a temporary folder: %w", err), "delete %s as root", quote.Path(dir))
	}
	return nil
}
