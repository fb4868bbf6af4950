package sandbox

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/paths"
)

const (
	// mountsFolder has the copies of mounted files, each below the absolute path of its original.
	mountsFolder = "mounts"
	// copiedFolder has a file for each original that was copied, which contains its path.
	copiedFolder = "copied"
	// originalExtension is set on a bind mount of a copy. It has the original source.
	originalExtension = "x-ddsctl-original"
)

// machineFolders hold the state of the running system, which a copy of their files cannot replace.
var machineFolders = []string{"/dev", "/proc", "/sys", "/run", "/var/run", "/var/lib/docker"}

// ownMounts points each bind mount through which a user's files could change at a place in the sandbox.
func (s Sandbox) ownMounts(project *types.Project) (notes []string) {
	var written []string
	for _, m := range binds(project) {
		switch source := resolved(m.Source); {
		case m.ReadOnly, contains(string(s), source):
		case s.canCopy(source):
			written = append(written, source)
		default:
			m.ReadOnly = true
			notes = append(notes, "the copy can only read "+m.Source)
		}
	}

	for _, m := range binds(project) {
		source := resolved(m.Source)
		if !s.canCopy(source) || contains(string(s), source) {
			continue
		}

		overlaps := func(other string) bool { return contains(source, other) || contains(other, source) }
		_, err := os.Lstat(source)
		isCreated := errors.Is(err, fs.ErrNotExist) // by the engine
		if isCreated || slices.ContainsFunc(written, overlaps) {
			m.Source, m.Extensions = s.mirror(source), types.Extensions{originalExtension: source}
		}
	}

	for _, service := range project.Services {
		for i, from := range service.VolumesFrom {
			if name, outside := strings.CutPrefix(from, types.ContainerPrefix); outside {
				name, _, _ = strings.Cut(name, ":")
				service.VolumesFrom[i] = types.ContainerPrefix + name + ":ro"
				notes = append(notes, "the copy can only read the volumes of "+name)
			}
		}
	}
	return notes
}

// binds returns the bind mounts of all services.
func binds(project *types.Project) (all []*types.ServiceVolumeConfig) {
	for _, name := range slices.Sorted(maps.Keys(project.Services)) {
		mounts := project.Services[name].Volumes
		for i := range mounts {
			if mounts[i].Type == types.VolumeTypeBind {
				all = append(all, &mounts[i])
			}
		}
	}
	return all
}

// resolved returns a path without symbolic links, as far as it exists.
func resolved(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(resolved(parent), filepath.Base(path))
	}
	return path
}

// contains reports whether a path is a folder, or inside it.
func contains(folder, path string) bool {
	_, inside := paths.Host.Inside(folder, path)
	return inside
}

// canCopy reports whether a copy can stand in for a path.
func (s Sandbox) canCopy(path string) bool {
	if info, err := os.Stat(path); err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		return false
	}
	isMachine := func(folder string) bool { return contains(folder, path) || contains(path, folder) }
	isDrive := contains("/run/media", path)
	return !contains(path, string(s)) && (isDrive || !slices.ContainsFunc(machineFolders, isMachine))
}

// mirror returns the path of a file's copy.
func (s Sandbox) mirror(original string) string {
	volume := filepath.VolumeName(original)
	return s.Path(mountsFolder, strings.ReplaceAll(volume, ":", ""), original[len(volume):])
}

// Mounted is a file or a folder of the original that the bind mounts of a copy need.
type Mounted struct {
	Original, Copy string
	// Omit has the paths below it that were copied earlier, relative to it.
	Omit []string

	isWritten bool // a service can write to it, or below it
}

// Uncopied returns what must still be copied before an isolated project starts. Each source is copied only once, so a
// recreated container finds what its predecessor has written. Call MarkCopied after each.
func (s Sandbox) Uncopied(project *types.Project) (all []Mounted) {
	var originals, written []string
	for _, m := range binds(project) {
		original, isCopy := m.Extensions[originalExtension].(string)
		if isCopy && !s.hasCopied(original) {
			originals = append(originals, original)
		}
		if isCopy && !m.ReadOnly {
			written = append(written, original)
		}
	}

	for _, original := range outermost(originals) {
		m := Mounted{Original: original, Copy: s.mirror(original), Omit: s.copiedBelow(original)}
		m.isWritten = slices.ContainsFunc(written, func(path string) bool { return contains(original, path) })
		all = append(all, m)
	}
	return all
}

// MountedIn returns the sources of a project's bind mounts in a folder, relative to it. None is inside another.
func MountedIn(folder string, project *types.Project) (sources []string) {
	var all []string
	for _, m := range binds(project) {
		if source := resolved(m.Source); contains(resolved(folder), source) {
			all = append(all, source)
		}
	}

	for _, source := range outermost(all) {
		relative, _ := Inside(folder, source)
		sources = append(sources, relative)
	}
	return sources
}

// outermost returns the paths that are not inside another one, sorted.
func outermost(all []string) (outer []string) {
	for _, path := range slices.Sorted(slices.Values(all)) {
		if !slices.ContainsFunc(outer, func(folder string) bool { return contains(folder, path) }) {
			outer = append(outer, path)
		}
	}
	return outer
}

// MarkCopied records that the copy of a mount is complete.
func (s Sandbox) MarkCopied(m Mounted) error {
	if err := os.MkdirAll(s.Path(copiedFolder), 0o700); err != nil {
		return err
	}
	return os.WriteFile(s.copiedMark(m.Original), []byte(m.Original), 0o600)
}

// MountFolders returns the folders with the copies of mounts. Once they are removed, all mounts are Uncopied again.
func (s Sandbox) MountFolders() []string { return []string{s.Path(copiedFolder), s.Path(mountsFolder)} }

// SetMountsAside moves the copies of a stopped project's mounts to another folder of the sandbox, and returns those
// that its services can write to. All mounts are then Uncopied again.
func (s Sandbox) SetMountsAside(project *types.Project, folder string) ([]Mounted, error) {
	if err := os.RemoveAll(s.Path(copiedFolder)); err != nil {
		return nil, err
	}

	written := slices.DeleteFunc(s.Uncopied(project), func(m Mounted) bool { return !m.isWritten })
	if len(written) == 0 {
		return nil, nil
	}
	for i, m := range written {
		written[i].Copy = s.Path(folder, strings.TrimPrefix(m.Copy, s.Path(mountsFolder)))
	}
	return written, os.Rename(s.Path(mountsFolder), s.Path(folder))
}

func (s Sandbox) copiedMark(original string) string {
	return s.Path(copiedFolder, fmt.Sprintf("%x", sha256.Sum256([]byte(original))))
}

// hasCopied reports whether a path, or a folder that contains it, was copied.
func (s Sandbox) hasCopied(original string) bool {
	_, err := os.Stat(s.copiedMark(original))
	parent := filepath.Dir(original)
	return err == nil || (parent != original && s.hasCopied(parent))
}

// copiedBelow returns the paths in a folder that were copied, relative to it.
func (s Sandbox) copiedBelow(folder string) (copied []string) {
	marks, _ := os.ReadDir(s.Path(copiedFolder)) // the first copy creates it
	for _, mark := range marks {
		original, _ := os.ReadFile(s.Path(copiedFolder, mark.Name()))
		if relative, isInside := paths.Host.Inside(folder, string(original)); isInside && len(original) > 0 {
			copied = append(copied, relative)
		}
	}
	return copied
}
