package compose

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/userfile"
)

// folder is the project's folder, from which files are read and to which they are confined.
type folder struct {
	dir      string // absolute path
	real     string // dir with symbolic links resolved; "" if it is not on disk
	fsys     fs.FS
	trust    bool
	replace  map[string]string // by slash-separated path inside the folder
	supplied map[string][]byte // by the same kind of path
}

func newFolder(in Input, trust bool) (*folder, error) {
	f := &folder{dir: in.Dir, fsys: in.FS, trust: trust, supplied: in.Supplied, replace: map[string]string{}}
	for from, to := range in.Replace {
		f.replace[path.Clean(filepath.ToSlash(from))] = to
	}
	if f.fsys != nil {
		f.dir = filepath.FromSlash("/" + strings.TrimPrefix(in.Dir, "/"))
		return f, nil
	}
	absolute, err := filepath.Abs(in.Dir)
	if err != nil {
		return nil, err
	}
	f.dir = absolute
	if f.real, err = filepath.EvalSymlinks(absolute); err != nil {
		return nil, fmt.Errorf("read the lab's folder: %w", err)
	}
	return f, nil
}

func (f *folder) absolute(name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(f.dir, name)
}

// inside returns the slash-separated path within the folder, without resolving symbolic links.
func (f *folder) inside(name string) (string, bool) {
	relative, err := filepath.Rel(f.dir, f.absolute(name))
	if err != nil || relative == ".." || strings.HasPrefix(relative, ".."+string(filepath.Separator)) {
		return "", false
	}
	return filepath.ToSlash(relative), true
}

// contains reports whether a path is in the folder after its symbolic links are resolved. If the path does not exist
// yet, the existing part of it counts.
func (f *folder) contains(name string) bool {
	if _, ok := f.inside(name); !ok {
		return false
	}
	if f.fsys != nil {
		return true
	}
	target := f.absolute(name)
	for {
		real, err := filepath.EvalSymlinks(target)
		if err == nil {
			return real == f.real || strings.HasPrefix(real, strings.TrimSuffix(f.real, string(filepath.Separator))+string(filepath.Separator))
		}
		if !os.IsNotExist(err) {
			return false
		}
		if _, err := os.Lstat(target); err == nil {
			return false // a link to something that does not exist yet may lead anywhere
		}
		parent := filepath.Dir(target)
		if parent == target {
			return false
		}
		target = parent
	}
}

func (f *folder) exists(name string) bool {
	if f.fsys != nil {
		inside, ok := f.inside(name)
		if !ok {
			return false
		}
		_, err := fs.Stat(f.fsys, inside)
		return err == nil
	}
	info, err := os.Stat(f.absolute(name))
	return err == nil && !info.IsDir()
}

// optional reads a file that compose-go will read too, and that need not exist. It refuses files that would block
// compose-go or never end, such as pipes and devices.
func (f *folder) optional(name string) ([]byte, error) {
	if !f.exists(name) {
		return nil, nil // whatever needs the file reports that it is missing
	}
	return userfile.ReadRegular(f.absolute(name), userfile.Compose)
}

// read reads a file of the folder.
func (f *folder) read(name string) ([]byte, error) {
	if !f.trust && f.exists(name) && !f.contains(name) {
		return nil, fmt.Errorf("%s is outside the lab's folder", name)
	}
	return f.readAny(name)
}

// readAny reads a file from any location, or its replacement.
func (f *folder) readAny(name string) ([]byte, error) {
	inside, within := f.inside(name)
	if other, ok := f.replace[inside]; ok && within {
		name = other
		inside, within = f.inside(name)
	}
	if text, ok := f.supplied[inside]; ok {
		return text, nil
	}
	if f.fsys != nil {
		if !within {
			return nil, fmt.Errorf("%s is outside the lab's folder", name)
		}
		return userfile.ReadIn(f.fsys, inside, userfile.Compose)
	}
	return userfile.ReadRegular(f.absolute(name), userfile.Compose)
}
