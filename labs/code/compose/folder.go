package compose

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// folder is the project's folder, from which files are read and to which they are confined.
type folder struct {
	dir      string // absolute path; for a folder that is not on disk, a name that starts with a separator
	real     string // dir with symbolic links resolved; "" if it is not on disk
	fsys     fs.FS
	trust    bool
	replace  map[string]string // by slash-separated path inside the folder
	replaced map[string]bool   // those of them whose replacement has taken effect
	supplied map[string][]byte // by the same kind of path
	opened   []string          // absolute paths of the files on disk that were read, or looked for
}

func newFolder(in Input, trust bool) (*folder, error) {
	f := &folder{dir: in.Dir, fsys: in.FS, trust: trust, supplied: in.Supplied, replace: map[string]string{}}
	f.replaced = map[string]bool{}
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

func (f *folder) absolute(name string) string { return paths.Resolve(f.dir, name) }

// inside returns the slash-separated path within the folder, without resolving symbolic links.
func (f *folder) inside(name string) (string, bool) { return paths.Host.Inside(f.dir, name) }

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
			return f.holds(real)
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

// holds reports whether a path without symbolic links is in the folder. Its case counts, because some folders on
// Windows distinguish it. So do junctions, which filepath.EvalSymlinks does not follow.
func (f *folder) holds(real string) bool {
	for ; real != f.real; real = filepath.Dir(real) {
		if _, err := os.Readlink(real); err == nil || real == filepath.Dir(real) {
			return false
		}
	}
	return true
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
		if f.fsys == nil {
			f.opened = append(f.opened, f.absolute(name))
		}
		return nil, nil // whatever needs the file reports that it is missing
	}
	return f.readFromDisk(name)
}

// check returns an error if a file is outside the folder of a lab that is not trusted.
func (f *folder) check(name string) error {
	if !f.trust && f.exists(name) && !f.contains(name) {
		return fmt.Errorf("%s is %s; ddsctl reads it only if the lab is trusted (--trust)", name, inFolder)
	}
	return nil
}

// isReplaced reports whether a file has a replacement.
func (f *folder) isReplaced(name string) bool {
	inside, within := f.inside(name)
	return within && f.replace[inside] != ""
}

// read reads a file of the folder.
func (f *folder) read(name string) ([]byte, error) {
	if err := f.check(name); err != nil {
		return nil, err
	}
	return f.readAny(name)
}

// readAny reads a file from any location, or its replacement.
func (f *folder) readAny(name string) ([]byte, error) {
	inside, within := f.inside(name)
	if other, ok := f.replace[inside]; ok && within {
		name, f.replaced[inside] = other, true
		inside, within = f.inside(name)
		if err := f.check(name); err != nil {
			return nil, err
		}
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
	return f.readFromDisk(name)
}

func (f *folder) readFromDisk(name string) ([]byte, error) {
	f.opened = append(f.opened, f.absolute(name))
	return userfile.ReadRegular(f.absolute(name), userfile.Compose)
}
