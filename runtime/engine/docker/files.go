package docker

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/volume"
	"github.com/moby/moby/client"
	"github.com/moby/moby/client/pkg/versions"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/scratch"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// A container's configs and secrets are copied into it, which is fastest. But the engine copies through mounts, so a
// copy could replace a file of the host or of a volume. Such a container gets a staging volume with all its files
// instead, and each file is mounted from there. Both ways work with a remote engine.

// The mount points of a staging volume: in its container, and in the scratch container that fills it.
const (
	stagingFolder = "/.ddsctl-files"
	fillingFolder = "/.ddsctl-filling"
)

// stagingPrefix begins the name of a staging volume.
const stagingPrefix = "ddsctl-files-"

// subpathsSince is the first API version that can mount a part of a volume.
const subpathsSince = "1.45"

// outlives reports whether the contents of a mount outlive its container.
func outlives(m engine.Mount) bool { return m.Kind != engine.MountTmpfs && m.Source != "" }

// needsStaging reports whether the paths alone show that a container's files cannot be copied into it.
func needsStaging(spec engine.ContainerSpec) bool {
	return slices.ContainsFunc(spec.Files, func(f engine.File) bool {
		isOver := func(m engine.Mount) bool { return outlives(m) && mountpath.Contains(m.Target, f.Path) }
		inReadOnlyRoot := spec.Service.ReadOnly && path.Dir(f.Path) == "/" // no volume can take that folder's place
		return len(spec.VolumesFrom) > 0 || inReadOnlyRoot || slices.ContainsFunc(spec.Mounts, isOver)
	})
}

// followLinks returns the files of a new container. If symbolic links in the image lead one into a mount with a user's
// data, its path begins with that mount's target. The engine mounts shorter paths first.
func (c *Client) followLinks(ctx context.Context, id string, spec engine.ContainerSpec) ([]engine.File, error) {
	disposable := userdata.DisposableContainer(engine.Container{Labels: spec.Labels})
	links := linkResolver{client: c, id: id, mounts: spec.Mounts, known: map[string]string{"/": "/"}}

	files := slices.Clone(spec.Files)
	for _, m := range spec.Mounts {
		if !outlives(m) || (disposable && m.Kind != engine.MountBind) {
			continue
		}
		for i, f := range files {
			name := path.Join(links.resolve(ctx, path.Dir(f.Path)), path.Base(f.Path))
			if target := links.resolve(ctx, m.Target); mountpath.Contains(target, name) {
				files[i].Path = path.Join(m.Target, strings.TrimPrefix(name, target))
			}
		}
	}

	return files, links.err
}

// linkResolver follows the symbolic links of a container, and keeps the first error.
type linkResolver struct {
	client *Client
	id     string
	mounts []engine.Mount
	known  map[string]string
	err    error
}

func (r *linkResolver) resolve(ctx context.Context, name string) string {
	name = path.Join("/", name)
	if resolved, ok := r.known[name]; ok || r.err != nil {
		return resolved
	}

	resolved := path.Join(r.resolve(ctx, path.Dir(name)), path.Base(name))
	result, err := r.client.api.ContainerStatPath(ctx, r.id, client.ContainerStatPathOptions{Path: resolved})
	isBound := func(m engine.Mount) bool { return m.Kind == engine.MountBind && path.Clean(m.Target) == name }
	switch {
	case err != nil && slices.ContainsFunc(r.mounts, isBound) && r.client.isPodman(ctx):
		// Podman cannot look at a file that is mounted by itself. No other file can be inside it.
	case err != nil && !errdefs.IsNotFound(err):
		r.err = r.client.wrap(err, "look for %s in container %s", name, short(r.id))
	case result.Stat.LinkTarget != "": // the engine has followed the whole chain
		resolved = path.Join("/", result.Stat.LinkTarget)
	}
	r.known[name] = resolved

	return resolved
}

// copyFiles copies the files of a new container into it.
func (c *Client) copyFiles(ctx context.Context, id string, spec engine.ContainerSpec) error {
	if len(spec.Files) == 0 {
		return nil
	}
	if !spec.Service.ReadOnly {
		return c.CopyTo(ctx, id, spec.Files)
	}

	byFolder := map[string][]engine.File{}
	for _, f := range spec.Files {
		byFolder[path.Dir(f.Path)] = append(byFolder[path.Dir(f.Path)], f)
	}
	for _, dir := range slices.Sorted(maps.Keys(byFolder)) {
		if err := c.copyInto(ctx, id, dir, byFolder[dir]); err != nil {
			return err
		}
	}

	return nil
}

// createStaged creates a container whose files are mounted from a staging volume.
func (c *Client) createStaged(ctx context.Context, spec engine.ContainerSpec) (id string, err error) {
	filler := scratch.For(spec)
	created, err := c.api.VolumeCreate(ctx, client.VolumeCreateOptions{
		Name: stagingPrefix + strings.ToLower(rand.Text()), Labels: anonymous(filler).Labels,
	})
	if err != nil {
		return "", c.wrap(err, "create a volume for the configs and secrets of %s", spec.Name)
	}
	staging := created.Volume
	defer func() {
		if err != nil {
			err = errors.Join(err, c.discardVolume(ctx, staging.Name))
		}
	}()

	// The container mounts the whole volume too, so that the engine knows that it is in use.
	mounts := []mount.Mount{{Type: mount.TypeVolume, Source: staging.Name, Target: stagingFolder, ReadOnly: true}}
	staged := slices.Clone(spec.Files)
	for i, f := range spec.Files {
		name := strconv.Itoa(i)
		staged[i].Path = path.Join(fillingFolder, name)

		over, _ := mountpath.Innermost(spec.Mounts, f.Path)
		file := c.fileOfVolume(staging, name)
		file.Target, file.ReadOnly = f.Path, over.ReadOnly || (over.Kind == "" && spec.Service.ReadOnly)

		mounts = slices.DeleteFunc(mounts, func(m mount.Mount) bool { return m.Target == f.Path }) // the last one wins
		mounts = append(mounts, file)
	}

	filler.Mounts = []engine.Mount{{Kind: engine.MountVolume, Source: staging.Name, Target: fillingFolder}}
	if err := c.fill(ctx, filler, staged); err != nil {
		return "", fmt.Errorf("store the configs and secrets of %s: %w", spec.Name, err)
	}
	spec.Files = nil

	return c.create(ctx, spec, mounts)
}

// fileOfVolume returns a mount of one file of a volume, without a target. Only an engine that has no subpaths gets a
// path in its own data folder, because a desktop engine under WSL looks for that path among the user's files.
func (c *Client) fileOfVolume(v volume.Volume, name string) mount.Mount {
	if versions.LessThan(c.api.ClientVersion(), subpathsSince) {
		return mount.Mount{Type: mount.TypeBind, Source: path.Join(v.Mountpoint, name)}
	}

	options := &mount.VolumeOptions{Subpath: name, NoCopy: true}
	return mount.Mount{Type: mount.TypeVolume, Source: v.Name, VolumeOptions: options}
}

// fill copies files into the volume of a scratch container, because only a container gives access to a volume.
func (c *Client) fill(ctx context.Context, filler engine.ContainerSpec, files []engine.File) error {
	id, err := c.create(ctx, filler, nil)
	if err != nil {
		return err
	}

	return errors.Join(c.copyInto(ctx, id, fillingFolder, files), c.discard(ctx, id))
}

// stagingVolumes returns the name of a container's staging volume, if it has one.
func stagingVolumes(s container.Summary) []string {
	for _, m := range s.Mounts {
		if m.Destination == stagingFolder {
			return []string{m.Name}
		}
	}

	return nil
}

// isStaging reports whether a mount is a staging volume, or a file from one. The volume's name may lack the prefix.
func isStaging(m container.MountPoint) bool {
	return m.Destination == stagingFolder || strings.HasPrefix(m.Name, stagingPrefix)
}

// discardVolume removes a volume, unless another container uses it. ctx may have ended.
func (c *Client) discardVolume(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), discardTimeout)
	defer cancel()

	if err := c.RemoveVolume(ctx, name); !errors.Is(err, engine.ErrConflict) {
		return err
	}

	return nil
}
