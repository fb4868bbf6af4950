package sandbox

import (
	"context"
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
	// copiedFolder has a file for each original that was copied.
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
		overlaps := func(other string) bool { return contains(source, other) || contains(other, source) }
		_, err := os.Lstat(source)
		isCreated := errors.Is(err, fs.ErrNotExist) // by the engine
		if (isCreated || slices.ContainsFunc(written, overlaps)) && s.canCopy(source) && !contains(string(s), source) {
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

// CopyMounts copies the files that the bind mounts of an isolated project need. It copies each source only once, so a
// recreated container finds what its predecessor has written. It returns the files that it may not read.
// asRoot, if set, copies a folder again if this user cannot give all of its files their contents and owners.
func (s Sandbox) CopyMounts(ctx context.Context, project *types.Project, asRoot func(from, to string) error) (
	unreadable []string, err error,
) {
	for _, m := range binds(project) {
		original, isCopy := m.Extensions[originalExtension].(string)
		if !isCopy || s.hasCopied(original) {
			continue
		}

		skipped, err := copyTree(ctx, original, m.Source, readable, s.isMarked)
		if err == nil && asRoot != nil && needsRoot(original) {
			skipped, err = nil, asRoot(original, m.Source)
		}
		if err == nil {
			err = os.MkdirAll(s.Path(copiedFolder), 0o700)
		}
		if err == nil {
			err = os.WriteFile(s.copiedMark(original), nil, 0o600)
		}
		if err != nil {
			return nil, fmt.Errorf("copy the mounted %s: %w", original, err)
		}
		unreadable = append(unreadable, skipped...)
	}
	return unreadable, nil
}

// MountFolders returns the folders that CopyMounts fills. Once they are removed, it copies the originals again.
func (s Sandbox) MountFolders() []string { return []string{s.Path(copiedFolder), s.Path(mountsFolder)} }

// needsRoot reports whether a path is a folder with files of another user, which only root can copy as they are.
func needsRoot(folder string) (found bool) {
	if info, err := os.Stat(folder); err != nil || !info.IsDir() || os.Getuid() == 0 {
		return false
	}

	_ = filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, _ error) error {
		if entry == nil {
			return nil
		}
		if info, err := entry.Info(); err == nil && !isMine(info) {
			found = true
			return fs.SkipAll
		}
		return nil
	})
	return found
}

func (s Sandbox) copiedMark(original string) string {
	return s.Path(copiedFolder, fmt.Sprintf("%x", sha256.Sum256([]byte(original))))
}

func (s Sandbox) isMarked(original string) bool {
	_, err := os.Stat(s.copiedMark(original))
	return err == nil
}

// hasCopied reports whether a path, or a folder that contains it, was copied.
func (s Sandbox) hasCopied(original string) bool {
	parent := filepath.Dir(original)
	return s.isMarked(original) || (parent != original && s.hasCopied(parent))
}
