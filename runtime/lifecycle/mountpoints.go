package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/scratch"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// fileFinder is an engine that can look into a container that was never started. A cluster cannot.
type fileFinder interface {
	HasFile(ctx context.Context, id, name string) (bool, error)
}

// mountPoints checks the configs and secrets that a plan mounts inside other mounts. An engine mounts a file only on
// another file, and cannot create one in a read-only mount. It would notice that after the old containers are gone.
type mountPoints struct {
	l       *Lifecycle
	desired plan.Desired
	plan    plan.Plan
	dryRun  bool
}

func (p mountPoints) check(ctx context.Context) error {
	for _, step := range p.plan.Steps {
		if step.Kind != plan.CreateContainer {
			continue
		}
		for _, f := range step.Container.Files {
			if err := p.checkFile(ctx, *step.Container, f.Path); err != nil {
				return ofService(step, err)
			}
		}
	}

	return nil
}

func (p mountPoints) checkFile(ctx context.Context, spec engine.ContainerSpec, target string) error {
	over, within := mountpath.Innermost(p.mountsOf(spec), target)
	needsFile := over.ReadOnly && !p.isWritable(over, within)

	switch {
	case over.Kind == engine.MountBind && p.l.options.isLocal():
		return checkHostFile(filepath.Join(over.Source, filepath.FromSlash(within)), target, needsFile)
	case over.Kind != engine.MountVolume || !needsFile:
		return nil
	}

	missing, err := p.volumeLacks(ctx, spec, over, target)
	if err != nil || !missing {
		return err
	}

	return hint.Wrap(fmt.Errorf("cannot mount a config or secret at %s: the read-only volume %s has no such file",
		target, over.Source),
		"nothing was changed; choose a target outside %s, or make that mount writable", over.Target)
}

func checkHostFile(name, target string, mustExist bool) error {
	info, err := os.Lstat(name)
	switch {
	case err == nil && info.IsDir():
		return hint.Wrap(fmt.Errorf("cannot mount a config or secret at %s: %s is a folder", target, name),
			"nothing was changed; choose another target")
	case mustExist && errors.Is(err, fs.ErrNotExist):
		return hint.Wrap(
			fmt.Errorf("cannot mount a config or secret at %s: its folder is read-only and has no such file", target),
			"nothing was changed; create an empty file %s, or choose another target", name)
	}

	return nil
}

// mountsOf returns the mounts of a container, after those that it borrows from other containers of the project.
func (p mountPoints) mountsOf(spec engine.ContainerSpec) []engine.Mount {
	var mounts []engine.Mount
	for _, from := range spec.VolumesFrom {
		name, mode, _ := strings.Cut(from, ":")
		for _, s := range p.desired.Services {
			if provider := s.Container(1); provider.Name == name {
				for _, m := range p.mountsOf(provider) {
					m.ReadOnly = m.ReadOnly || mode == "ro"
					mounts = append(mounts, m)
				}
			}
		}
	}

	return append(mounts, spec.Mounts...)
}

// isWritable reports whether a service of the project can create a file of a mount, perhaps before it is needed.
func (p mountPoints) isWritable(over engine.Mount, within string) bool {
	name := path.Join("/", filepath.ToSlash(over.Source), within)
	writes := func(m engine.Mount) bool {
		return m.Kind == over.Kind && !m.ReadOnly &&
			mountpath.Contains(path.Join("/", filepath.ToSlash(m.Source)), name)
	}

	return slices.ContainsFunc(p.desired.Services, func(s plan.Service) bool {
		return slices.ContainsFunc(s.Container(1).Mounts, writes)
	})
}

// volumeLacks reports whether a volume is known to have no file at a path of the container.
func (p mountPoints) volumeLacks(
	ctx context.Context, spec engine.ContainerSpec, volume engine.Mount, name string,
) (missing bool, err error) {
	isNew := slices.ContainsFunc(p.plan.Steps, func(s plan.Step) bool {
		return s.Kind == plan.CreateVolume && s.Object == volume.Source
	})
	finder, canLook := p.l.engine.(fileFinder)
	if p.desired.Pods || !canLook || p.dryRun {
		return p.desired.Pods && isNew, nil // a cluster's volumes start empty
	}

	probe := scratch.For(spec)
	if !isNew { // a new one gets the files of the image
		probe.Mounts, probe.Service.Volumes = []engine.Mount{volume}, spec.Service.Volumes
	}
	id, err := p.l.engine.CreateContainer(ctx, probe)
	if err != nil {
		return false, err
	}

	found, err := finder.HasFile(ctx, id, name)
	return !found, errors.Join(err, p.l.engine.RemoveContainer(context.WithoutCancel(ctx), id))
}
