package copies

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Abandoned returns the sandboxes of this user and this engine whose owners have ended without removing them.
func Abandoned(ctx context.Context, e Engine) ([]Group, error) {
	projects, err := e.Projects(ctx)
	if err != nil {
		return nil, err
	}

	candidates := map[sandbox.Sandbox]bool{}
	for _, box := range sandbox.List() { // its owner may have ended before a copy had a container
		address, _ := os.ReadFile(box.Path(engineFile))
		candidates[box] = string(address) == e.Address()
	}
	for name, state := range projects {
		box := sandbox.Sandbox(origin.Of(state).Asked.Sandbox)
		if box.IsValid() && box.Has(name) {
			candidates[box] = owner.Current().Check(name, state) == nil
		}
	}

	var found []Group
	for _, box := range slices.Sorted(maps.Keys(candidates)) {
		if group := groupOf(box, projects); candidates[box] && !group.isKept() && group.hasLostOwner() {
			found = append(found, group)
		}
	}
	return found, nil
}

// hasLostOwner reports whether the owner is known to have ended.
func (g Group) hasLostOwner() bool {
	if _, err := os.Stat(g.Sandbox.Path()); errors.Is(err, fs.ErrNotExist) {
		// A reboot has emptied the temporary folder, or the owner is on another machine that uses the same engine.
		return g.any(showsNoOwner)
	}

	_, wasKilled, _ := lock.Look(g.Sandbox.Path(), ownerLock) // another user's folder cannot be read
	return wasKilled
}

// showsNoOwner reports whether a copy's traffic client has given up waiting for its owner, or has stopped together
// with the wire, as at a reboot.
func showsNoOwner(state engine.State) bool {
	const failed = 1
	exited := map[string]engine.Container{}
	for _, c := range state.Containers {
		if c.Phase == engine.PhaseExited {
			exited[c.Helper()] = c
		}
	}

	client, hasClientExited := exited[engine.HelperClient]
	_, hasWireExited := exited[engine.HelperWire]
	return hasClientExited && (client.ExitCode == failed || hasWireExited)
}

// RemoveAbandoned removes what Abandoned finds, and returns the names of the copies.
func RemoveAbandoned(ctx context.Context, e Engine, show launch.Show) (removed []string, err error) {
	groups, err := Abandoned(ctx, e)
	for _, group := range groups {
		if failure := group.Remove(ctx, e, show); failure != nil {
			err = errors.Join(err, failure)
			continue
		}
		removed = slices.AppendSeq(removed, maps.Keys(group.Copies))
	}

	slices.Sort(removed)
	return removed, err
}

// RemoveIfEmpty removes the images and the folder of a sandbox whose last copy is gone, unless its owner still uses it.
func RemoveIfEmpty(ctx context.Context, e Engine, box sandbox.Sandbox) error {
	group, err := Find(ctx, e, box)
	if isOwned, _, _ := lock.Look(box.Path(), ownerLock); err != nil || isOwned || len(group.Copies) > 0 {
		return err
	}
	return group.Remove(ctx, e, launch.Show{})
}
