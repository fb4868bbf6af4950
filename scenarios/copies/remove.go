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

	"github.com/ddsctl/ddsctl/labs/code/origin"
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

// ErrNetworkStays means that all of a copy has been removed, except for a network. Docker before 28.1 may refuse to
// remove an empty network until it is restarted.
var ErrNetworkStays = errors.New("a network of the private copy stays")

// Remove removes the copies with their volumes and images, and then the sandbox's folder.
func (g Group) Remove(ctx context.Context, e Engine, show launch.Show) error {
	if !g.Sandbox.IsValid() {
		return fmt.Errorf("%s is not a temporary folder of ddsctl", g.Sandbox.Path())
	}

	names := slices.Sorted(maps.Keys(g.Copies))
	if i := slices.Index(names, g.Sandbox.Name(filesProject)); i > 0 { // its containers use the volumes of the others
		names[0], names[i] = names[i], names[0]
	}

	var err, networks error
	for _, name := range names {
		failure := down(ctx, e, name, lifecycle.DownOptions{Private: true}, show)
		if errors.Is(failure, ErrNetworkStays) {
			networks = errors.Join(networks, failure)
		} else {
			err = errors.Join(err, failure)
		}
	}
	if err == nil {
		err = supply.RemoveImages(ctx, e, func(ref string) bool { return strings.Contains(ref, g.Sandbox.Suffix()) })
	}
	if err != nil {
		return removalError(g.Sandbox, err)
	}

	if err := removeSandbox(ctx, e, g.Sandbox); err != nil {
		return err
	}
	return networks
}

// down removes a copy from the engine. Its error is an ErrNetworkStays if nothing else is left.
func down(ctx context.Context, e Engine, name string, options lifecycle.DownOptions, show launch.Show) error {
	launcher := launch.New(e, launch.Options{Address: e.Address()})
	_, failure := launcher.Down(ctx, name, options, show)
	if failure == nil {
		return nil
	}

	left, err := e.State(ctx, name)
	if err != nil || len(left.Containers)+len(left.Volumes) > 0 || len(left.Networks) == 0 {
		return failure
	}
	return hint.Wrap(fmt.Errorf("%w: %w", ErrNetworkStays, failure),
		"if `docker network inspect %s` shows no container, the engine has miscounted: restart it when that suits "+
			"you; `ddsctl doctor --fix` then removes the network", left.Networks[0].Name)
}

// Discard kills and removes the only copy of a sandbox, with its volumes and what it has written to mounted files. Its
// images stay. So does a network that the engine refuses to remove, which the next copy of that name uses again.
func Discard(ctx context.Context, e Engine, box sandbox.Sandbox, name string) error {
	if !box.IsValid() || !box.Has(name) {
		return fmt.Errorf("%s is not a private copy", name)
	}

	options := lifecycle.DownOptions{Private: true, Grace: new(time.Duration(0))}
	if err := down(ctx, e, name, options, launch.Show{}); err != nil && !errors.Is(err, ErrNetworkStays) {
		return removalError(box, err)
	}

	for _, dir := range box.MountFolders() {
		if err := removeFolder(ctx, e, box, dir); err != nil {
			return err
		}
	}
	return nil
}

func removalError(box sandbox.Sandbox, err error) error {
	return hint.Wrap(fmt.Errorf("remove the copies whose names end with %s: %w", box.Suffix(), err),
		"`ddsctl doctor --fix` tries again, and leaves the originals alone")
}

// removeSandbox removes the folders in a sandbox first. If that is interrupted, Abandoned still finds the files that
// show whose sandbox it is.
func removeSandbox(ctx context.Context, e Engine, box sandbox.Sandbox) error {
	entries, _ := os.ReadDir(box.Path()) // it may be gone, or on another machine
	for _, entry := range entries {
		if !entry.IsDir() {
			continue
		}
		if err := removeFolder(ctx, e, box, box.Path(entry.Name())); err != nil {
			return err
		}
	}
	return removeFolder(ctx, e, box, box.Path())
}

// removeFolder needs a container for the files that containers have written as other users.
func removeFolder(ctx context.Context, e Engine, box sandbox.Sandbox, dir string) error {
	err := os.RemoveAll(dir)
	if errors.Is(err, fs.ErrPermission) {
		mounts := []engine.Mount{{Kind: engine.MountBind, Source: dir, Target: toPath}}
		if _, err = runAsRoot(ctx, e, box, mounts, job{Action: emptyAction, To: toPath}, nil); err == nil {
			err = os.RemoveAll(dir)
		}
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("remove a temporary folder: %w", err), "delete %s as root", quote.Path(dir))
	}
	return nil
}
