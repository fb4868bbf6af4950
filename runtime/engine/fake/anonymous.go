package fake

import (
	"maps"
	"path"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// mountVolumes records the volumes of a new container, and creates the anonymous ones that it or its image declares.
// The caller holds the lock.
func (e *Engine) mountVolumes(b *box, ofImage []string) {
	mounts := slices.Clone(b.spec.Mounts)
	for _, target := range ofImage {
		if !slices.ContainsFunc(mounts, func(m engine.Mount) bool { return path.Clean(m.Target) == target }) {
			mounts = append(mounts, engine.Mount{Kind: engine.MountVolume, Target: target})
		}
	}

	for _, m := range mounts {
		if m.Kind != engine.MountVolume {
			continue
		}
		if m.Source == "" {
			m.Source = e.id()
			e.volumes[m.Source] = &volume{engine.Volume{Name: m.Source}, map[string]engine.File{}, true}
			b.anonymous = append(b.anonymous, m.Source)
		}
		if b.Volumes == nil {
			b.Volumes = map[string]string{}
		}
		b.Volumes[path.Clean(m.Target)] = m.Source
	}
}

// removeAnonymousVolumes removes the volumes that were created with a container, unless another one uses them. The
// caller holds the lock.
func (e *Engine) removeAnonymousVolumes(b *box) {
	for _, name := range b.anonymous {
		if e.userOf(name) == nil {
			delete(e.volumes, name)
		}
	}
}

// userOf returns a container that mounts a volume, or nil. The caller holds the lock.
func (e *Engine) userOf(volume string) *box {
	for _, b := range e.containers {
		if slices.Contains(slices.Collect(maps.Values(b.Volumes)), volume) {
			return b
		}
	}

	return nil
}
