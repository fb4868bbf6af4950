// Package leftover finds and removes what ddsctl has left behind on this machine and in its engine, and nothing
// else: labs that are not running any more, partially created labs, kernel tables and devices without an owner, locks
// without a holder, and unfinished files.
//
//	place := leftover.Place{Engine: client, Life: life, LockDir: lock.Dir(), Folders: folders}
//	found, err := place.Find(ctx)
//	for _, item := range found.Items() { ... } // show them before removing anything
//	err = place.Remove(ctx, found, nil)
package leftover

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Engine lists the objects that ddsctl created, by project.
type Engine interface {
	Projects(ctx context.Context) (map[string]engine.State, error)
}

// cluster is an engine that does not list the labs of other users. What their wires use would look like remnants.
type cluster interface {
	Machines(ctx context.Context) ([]string, error)
}

// Kernel is the kernel of the engine's host, as seen by a wire helper.
type Kernel interface {
	Remnants(ctx context.Context, projects []string) ([]wire.Remnant, error)
	Sweep(ctx context.Context, remnants []wire.Remnant) error
}

// Place lists where to look for leftovers.
type Place struct {
	Engine  Engine
	Life    *lifecycle.Lifecycle
	Kernel  Kernel // nil: do not check the kernel
	LockDir string
	Folders []string // where ddsctl stores its own files
	// Labs limits the search to labs with these names and skips everything else. If it is empty, everything is checked
	// that is old enough not to be in the process of being created.
	Labs []string
	Now  func() time.Time // nil means time.Now
}

// Younger objects may still be in the process of being created by another user of this machine or engine, whose locks
// are not visible here.
const (
	youngLab  = 2 * time.Minute
	youngLock = time.Minute
	youngFile = time.Hour
)

// Found contains the leftovers.
type Found struct {
	Labs    []Lab
	Kernel  []wire.Remnant
	Locks   []lock.Left
	Files   []string
	running []string
}

// Lab is a project whose ddsctl objects are no longer used.
type Lab struct {
	Name string
	Why  string
	Made engine.State // the objects that ddsctl created for it
}

// Item is a single leftover.
type Item struct {
	Kind string `json:"kind"` // container, network, volume, table, device, lock, file, folder
	Name string `json:"name"`
	Lab  string `json:"lab,omitempty"`
	Why  string `json:"why"`
}

// Items returns the leftovers in the order in which they are removed.
func (f Found) Items() []Item {
	items := []Item{}
	for _, l := range f.Labs {
		for _, c := range l.Made.Containers {
			items = append(items, Item{engine.KindContainer, c.Name, l.Name, l.Why})
		}
		for _, n := range l.Made.Networks {
			items = append(items, Item{engine.KindNetwork, n.Name, l.Name, l.Why})
		}
		for _, v := range l.Made.Volumes {
			items = append(items, Item{engine.KindVolume, v.Name, l.Name, l.Why})
		}
	}
	for _, r := range f.Kernel {
		items = append(items, Item{string(r.Kind), r.Name, "", "no wire owns it"})
	}
	for _, l := range f.Locks {
		why := "no process holds it"
		if l.Holder.PID != 0 {
			why = fmt.Sprintf("process %d, which held it, has ended", l.Holder.PID)
		}
		items = append(items, Item{"lock", l.Path, "", why})
	}
	for _, path := range f.Files {
		items = append(items, Item{"file", path, "", "it was never completed"})
	}
	return items
}

// Find searches for leftovers without changing anything.
func (p Place) Find(ctx context.Context) (Found, error) {
	var found Found
	projects, err := p.Engine.Projects(ctx)
	if err != nil {
		return found, err
	}
	for _, name := range slices.Sorted(maps.Keys(projects)) {
		state := projects[name]
		if slices.ContainsFunc(state.Containers, func(c engine.Container) bool { return c.Helper() == engine.HelperWire && c.Running() }) {
			found.running = append(found.running, name)
		}
		if name == "" || len(p.Labs) > 0 && !slices.Contains(p.Labs, name) {
			continue // an object without a project was not created by ddsctl, whatever its labels are
		}
		if owner.Current().Check(name, state) != nil {
			continue
		}
		held, interrupted, err := p.Life.Under(name)
		if err != nil {
			return found, err
		}
		if why := p.abandoned(state, interrupted); why != "" && !held {
			found.Labs = append(found.Labs, Lab{Name: name, Why: why, Made: removable(state)})
		}
	}
	if len(p.Labs) > 0 {
		return found, nil
	}
	if _, isCluster := p.Engine.(cluster); p.Kernel != nil && !isCluster {
		if found.Kernel, err = p.Kernel.Remnants(ctx, found.running); err != nil {
			return found, fmt.Errorf("check the kernel: %w", err)
		}
	}
	if found.Locks, err = lock.Abandoned(p.LockDir, p.now().Add(-youngLock)); err != nil {
		return found, err
	}
	for _, folder := range p.Folders {
		files, err := atomicfile.Unfinished(folder, p.now().Add(-youngFile))
		if err != nil {
			return found, fmt.Errorf("look for unfinished files: %w", err)
		}
		found.Files = append(found.Files, files...)
	}
	return found, nil
}

func (p Place) now() time.Time {
	if p.Now == nil {
		return time.Now()
	}
	return p.Now()
}

// Remove removes the leftovers. It keeps labs that have been started since, and locks that are held again.
func (p Place) Remove(ctx context.Context, found Found, progress func(lifecycle.Progress)) error {
	var failed error
	for _, l := range found.Labs {
		_, interrupted, err := p.Life.Under(l.Name)
		if err == nil {
			_, err = p.Life.Down(ctx, l.Name, lifecycle.DownOptions{Unless: func(now engine.State) bool { return p.abandoned(now, interrupted) == "" }}, progress)
		}
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("remove the leftovers of %s: %w", l.Name, err))
		}
	}
	if len(found.Kernel) > 0 {
		failed = errors.Join(failed, p.Kernel.Sweep(ctx, found.Kernel))
	}
	for _, l := range found.Locks {
		_, err := l.Remove()
		failed = errors.Join(failed, err)
	}
	return errors.Join(failed, removeFiles(found.Files))
}
