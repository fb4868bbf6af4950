// Package paths decides where a path from a lab's files leads. There are three kinds of paths:
//
//   - A path inside a lab is relative and has slashes, on every system. Packages path and io/fs handle it.
//   - A path on this machine follows the rules of its system. Package filepath handles it.
//   - A path on the engine's machine, such as the source of a mount, may follow the rules of another system. The
//     engine gets it as it is written: /var/run/docker.sock is not relative, although filepath says so on Windows.
//
// The decisions of a System read no files, so the rules of every system can be tested on every other.
package paths

import (
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// System is a set of rules for paths.
type System bool

// The rules of Linux and macOS, of Windows, and of this machine.
const (
	Unix    System = false
	Windows System = true
	Host    System = runtime.GOOS == "windows"
)

var (
	// windowsRoot matches the start of /x, \x, C:x, C:\x, \\server\share and \\.\device.
	windowsRoot = lazyre.New(`^([/\\]|[a-zA-Z]:)`)
	// unixRoot also matches the absolute paths of Windows, which Compose passes to the engine on every system.
	unixRoot = lazyre.New(`^(/|\\\\|[a-zA-Z]:[/\\])`)
	// notAFile matches names that Windows reads as a device, as a stream of a file, or without their last characters.
	notAFile = lazyre.New(`(?i)^(con|prn|aux|nul|(com|lpt)[1-9¹²³]|conin\$|conout\$) *(\.|$)|:|[. ]$`)
)

// Rooted reports whether a path names its own starting point, so that it is not relative to any folder.
func (s System) Rooted(name string) bool {
	if s == Windows {
		return windowsRoot.MatchString(name)
	}
	return unixRoot.MatchString(name)
}

// Local reports whether a path is relative, and stays in the folder that it is relative to.
func (s System) Local(name string) bool {
	if s.Rooted(name) {
		return false
	}
	clean := path.Clean(s.slashes(name))
	return clean == "." || !slices.ContainsFunc(strings.Split(clean, "/"), s.leaves)
}

// leaves reports whether a part of a clean path is anything but an entry of its folder.
func (s System) leaves(part string) bool {
	return part == ".." || s == Windows && notAFile.MatchString(part)
}

// Inside returns a path as one inside the folder dir, or false if it leads elsewhere. The folder is rooted, and the
// path is rooted or relative to it. Inside does not follow links.
func (s System) Inside(dir, name string) (string, bool) {
	if !s.Rooted(name) {
		name = strings.TrimSuffix(s.slashes(dir), "/") + "/" + name
	}
	folder, parts := s.split(dir), s.split(name)
	if len(parts) < len(folder) || !slices.EqualFunc(folder, parts[:len(folder)], s.Same) {
		return "", false
	}
	below := parts[len(folder):]
	if slices.ContainsFunc(below, s.leaves) {
		return "", false
	}
	return path.Clean(path.Join(below...)), true
}

// Same reports whether two clean paths are the same. Windows ignores their case.
func (s System) Same(a, b string) bool {
	return a == b || s == Windows && strings.EqualFold(a, b)
}

// split returns the root of a path, followed by its parts. It keeps a ".." that would leave the root.
func (s System) split(name string) []string {
	name = s.slashes(name)
	root := rootOf.FindString(name)
	rest := path.Clean("./" + name[len(root):])
	if s == Unix && root == "//" {
		root = "/"
	}
	if rest == "." {
		return []string{root}
	}
	return append([]string{root}, strings.Split(rest, "/")...)
}

var rootOf = lazyre.New(`^(//?|[a-zA-Z]:/?)?`)

func (s System) slashes(name string) string {
	if s == Windows {
		return strings.ReplaceAll(name, `\`, "/")
	}
	return name
}

// Resolve returns a path that is rooted, or relative to a folder of this machine, as a rooted one. A path that can only
// be meant for another machine stays as it is.
func Resolve(dir, name string) string {
	switch {
	case !Host.Rooted(name):
		return filepath.Join(dir, name)
	case filepath.IsAbs(name) && (Host == Unix || !path.IsAbs(name)):
		return filepath.Clean(name)
	}
	return name
}
