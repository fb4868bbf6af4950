// Package sandbox turns Compose projects into private copies, which can run beside their originals and change nothing
// of theirs. A copy has its own name, volumes, networks, ports and image tags, and its own copy of each mounted file
// that it could write.
//
// Package scenarios/copies gives the copies an owner and their data, and removes them.
package sandbox

import (
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Sandbox is the path of a temporary folder. All processes that know the path make the same copy of a project. The
// empty Sandbox stands for none.
type Sandbox string

// folderPrefix is the part of the folder's name that the names of projects do not get.
const folderPrefix = "ddsctl"

// New creates a sandbox in a folder that the engine sees. The caller removes the sandbox's own folder.
func New(parent string) (Sandbox, error) {
	parent, err := filepath.EvalSymlinks(parent) // as the sources of mounts are
	if err == nil {
		parent, err = filepath.Abs(parent)
	}
	if err != nil {
		return "", fmt.Errorf("create a temporary folder: %w", err)
	}

	dir := filepath.Join(parent, folderPrefix+"-tmp-"+strings.ToLower(rand.Text()[:6]))
	if err := os.Mkdir(dir, 0o700); err != nil {
		return "", fmt.Errorf("create a temporary folder: %w", err)
	}
	return Sandbox(dir), nil
}

// validName matches the names of the folders that New creates.
var validName = lazyre.New(`^` + folderPrefix + `-tmp-[a-z2-7]{6}$`)

// IsValid reports whether the folder has the name of a sandbox. No other folder may be removed as one.
func (s Sandbox) IsValid() bool { return validName.MatchString(filepath.Base(string(s))) }

// Parents returns the folders that sandboxes are created in. The second is for engines that only see the home folder.
func Parents() []string {
	return []string{os.TempDir(), filepath.Join(xdg.CacheHome, "ddsctl", "copies")}
}

// List returns this user's sandboxes in the Parents.
func List() (all []Sandbox) {
	for _, parent := range Parents() {
		entries, _ := os.ReadDir(parent) // the second is created on demand
		for _, entry := range entries {
			s := Sandbox(filepath.Join(resolved(parent), entry.Name()))
			if !entry.IsDir() || !s.IsValid() {
				continue
			}
			if info, err := entry.Info(); err == nil && filetree.CurrentUser().Owns(info) {
				all = append(all, s)
			}
		}
	}
	return all
}

// Path returns the path of a file in the sandbox's folder. Without names, it returns that of the folder, or "".
func (s Sandbox) Path(names ...string) string {
	return filepath.Join(string(s), filepath.Join(names...))
}

// Suffix returns what the names of the sandbox's projects end with, such as -tmp-k3x9qa.
func (s Sandbox) Suffix() string {
	if s == "" {
		return ""
	}
	return strings.TrimPrefix(filepath.Base(string(s)), folderPrefix)
}

// Has reports whether a name is that of a copy in the sandbox. The empty Sandbox has all names.
func (s Sandbox) Has(name string) bool { return strings.HasSuffix(name, s.Suffix()) }

// Name returns the name of a project's copy. It returns the name of a copy unchanged.
func (s Sandbox) Name(project string) string {
	if s.Has(project) {
		return project
	}
	return project + s.Suffix()
}

// AsOriginal returns a writer that replaces the names and the ports of copies with those of their originals. It misses
// one that is split between two writes.
func (s Sandbox) AsOriginal(w io.Writer) io.Writer {
	if s == "" || w == io.Discard {
		return w
	}
	return originalWriter{s, w}
}

type originalWriter struct {
	sandbox Sandbox
	to      io.Writer
}

func (w originalWriter) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.to, w.sandbox.Original(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Original replaces the names and the ports of copies in a text with those of their originals.
func (s Sandbox) Original(text string) string {
	if s == "" {
		return text
	}

	original := map[string]string{}
	for port, own := range s.ports() {
		original[own] = port
	}
	return replacePorts(strings.ReplaceAll(text, s.Suffix(), ""), original)
}
