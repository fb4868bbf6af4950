package copies

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Data is what a project has stored in volumes. A nil Data is none.
type Data struct {
	engine Engine
	named  map[string]string // the volumes that exist, by their keys in the Compose file
	state  engine.State
}

// DataOf returns the data that a project would find if it were started itself.
func DataOf(ctx context.Context, e Engine, original *types.Project) (*Data, error) {
	state, err := e.State(ctx, original.Name)
	if err != nil {
		return nil, err
	}

	var names engine.Names
	for _, volume := range original.Volumes {
		names.Volumes = append(names.Volumes, volume.Name)
	}
	existing, err := e.Claims(ctx, names)
	if err != nil {
		return nil, err
	}

	d := &Data{engine: e, named: map[string]string{}, state: state}
	for key, volume := range original.Volumes {
		if slices.ContainsFunc(existing, func(c engine.Claim) bool { return c.Name == volume.Name }) {
			d.named[key] = volume.Name
		}
	}
	return d, nil
}

// Fill copies the contents of the original's volume, if there is one, into a new volume of the copy. It mounts the
// original read-only. It suits lifecycle.UpOptions.FillVolume.
func (d *Data) Fill(ctx context.Context, volume engine.Volume) error {
	if d == nil || userdata.IsJournal(volume) {
		return nil
	}
	original, exists := d.named[volume.Key]
	if standIn, isAnonymous := userdata.StandInOf(volume); isAnonymous && !exists {
		original = d.anonymous(standIn)
	}
	if original == "" {
		return nil
	}

	if err := copyAsRoot(ctx, d.engine, engine.MountVolume, original, volume.Name); err != nil {
		return hint.Wrap(fmt.Errorf("copy the volume %s: %w", original, err),
			"the engine needs room for a copy of it; to test the project itself, start it first with `ddsctl lab up`")
	}
	return nil
}

// anonymous returns the original's anonymous volume for a container and a path, or "".
func (d *Data) anonymous(wanted userdata.StandIn) (name string) {
	for _, c := range d.state.Containers {
		if c.Service != wanted.Service || c.Number != wanted.Number {
			continue
		}
		for target, mounted := range c.Volumes {
			if wanted.Base == userdata.BaseOf(target) {
				return mounted
			}
		}
	}

	newest := -1
	for _, v := range d.state.Volumes {
		found, ok := userdata.StandInOf(v)
		wanted.Renewals = found.Renewals
		if ok && found == wanted && found.Renewals > newest {
			name, newest = v.Name, found.Renewals
		}
	}
	return name
}

// Prepare copies the mounted files that a copy needs before it starts, and returns notes on what it lacks. With data,
// a container copies the folders that contain files of other users, such as a database's.
func Prepare(ctx context.Context, box sandbox.Sandbox, project *types.Project, data *Data) (notes []string, err error) {
	var asRoot func(from, to string) error
	var stored map[string]string
	if data != nil {
		asRoot = func(from, to string) error { return copyAsRoot(ctx, data.engine, engine.MountBind, from, to) }
		stored = data.named
	}

	unreadable, err := box.CopyMounts(ctx, project, asRoot)
	if len(unreadable) > 0 {
		notes = append(notes, "the copy lacks what you may not read, such as "+slices.Min(unreadable))
	}
	for _, key := range slices.Sorted(maps.Keys(project.Volumes)) {
		if sandbox.ReplacesShared(project.Volumes[key]) && stored[key] == "" {
			notes = append(notes, "the copy has an empty volume in place of "+key)
		}
	}
	return notes, err
}

// copyAsRoot copies a volume or a folder into another one, with the owners and modes of its files.
func copyAsRoot(ctx context.Context, e Engine, kind engine.MountKind, from, to string) error {
	mounts := []engine.Mount{
		{Kind: kind, Source: from, Target: "/from", ReadOnly: true},
		{Kind: kind, Source: to, Target: "/to"},
	}
	return runAsRoot(ctx, e, mounts, "cp", "--archive", "--remove-destination", "/from/.", "/to/")
}
