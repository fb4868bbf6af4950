package program

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// module is the path of the module that ddsctl is built from.
const module = "github.com/ddsctl/ddsctl"

// Self describes the ddsctl that needs a program: its location and what it was built from.
type Self struct {
	// Path is its executable.
	Path string
	// Platform is GOOS/GOARCH.
	Platform string
	// Module is the module that it was built from, and Package its main package.
	Module, Package string
	// Version is the version of the module as the go command recorded it, or "(devel)".
	Version string
	// Published reports whether it was built from a published version of the module, as `go install` does, and not from a checkout.
	Published bool
	// Source is a source file's path as the compiler recorded it. It is inside the checkout, unless ddsctl was built with -trimpath.
	Source string

	imported bool // the executable is not ddsctl, but a program or a test that imports it
}

// elsewhere is set by a linker flag (-X) in tests: the running executable is then treated as if it were built for this platform, such as darwin/arm64.
var elsewhere string

// running describes the running ddsctl.
var running = sync.OnceValue(func() Self {
	s := Self{Platform: runtime.GOOS + "/" + runtime.GOARCH, Module: module, Package: module + "/cmd/ddsctl", Version: devel}
	if elsewhere != "" {
		s.Platform = elsewhere
	}
	if path, err := os.Executable(); err == nil {
		s.Path = path
		if real, err := filepath.EvalSymlinks(path); err == nil { // Homebrew links to it
			s.Path = real
		}
	}
	_, s.Source, _, _ = runtime.Caller(0)
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return s
	}
	for _, m := range append(info.Deps, &info.Main) {
		if m.Path == module && m.Version != "" {
			s.Version, s.Published = m.Version, m.Sum != "" && m.Replace == nil
		}
	}
	if isImporter(info) {
		return s.importedIn(startDir)
	}
	return s
})

const devel = "(devel)"

// pinned reports whether the version identifies the source that the program was built from.
func (s Self) pinned() bool { return s.Version != devel && !strings.Contains(s.Version, "+dirty") }

var pseudo = lazyre.New(`[.-]\d{14}-[0-9a-f]{12}$`)

// released reports whether the version is a tagged release rather than a pseudo-version.
func (s Self) released() bool {
	return s.pinned() && !pseudo.MatchString(strings.TrimSuffix(s.Version, "+incompatible"))
}

// digests caches the content hashes of running executables, by path.
var digests sync.Map

// file returns the path from which the executable can be read. On Linux that works even after its file was replaced.
func (s Self) file() string {
	if runtime.GOOS == "linux" && s == running() {
		return "/proc/self/exe"
	}
	return s.Path
}

// key returns the cache key that identifies the program's source: the version if it is pinned, or else a hash of the running executable
// or of the checkout that it imports.
func (s Self) key() (string, error) {
	if s.pinned() {
		return s.Version, nil
	}
	path := s.file()
	if known, ok := digests.Load(path); ok {
		return known.(string), nil
	}
	digest, source := digestFile, path
	if s.imported {
		if checkouts := s.checkouts(); len(checkouts) > 0 {
			digest, source = digestCheckout, checkouts[0]
		}
	}
	sum, err := digest(source)
	if err != nil {
		return "", fmt.Errorf("read the running ddsctl: %w", err)
	}
	key := "devel-" + sum[:16]
	digests.Store(path, key)
	return key, nil
}

// lookRunning uses the running executable if it can run in the engine's containers.
func lookRunning(s Self, arch string) (Program, error) {
	if s.imported {
		return Program{}, fmt.Errorf("%s is not ddsctl, it only imports it", filepath.Base(s.Path))
	}
	platform := strings.Split(s.Platform, "/")
	if platform[0] != "linux" {
		return Program{}, fmt.Errorf("the running ddsctl is for %s", s.Platform)
	}
	p, err := Inspect(s.file())
	switch {
	case err != nil:
		return Program{}, fmt.Errorf("the running ddsctl: %w", err)
	case arch != "" && p.Arch != arch:
		return Program{}, fmt.Errorf("the running ddsctl is for linux/%s", p.Arch)
	}
	p.Source = Running
	return p, nil
}

// checkouts returns folders that may hold the source that ddsctl was built from: the one that the compiler recorded, and those above the executable.
func (s Self) checkouts() []string {
	var found []string
	add := func(dir string) {
		text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		if err == nil && strings.HasPrefix(string(text), "module "+s.Module+"\n") && s.trusts(dir) {
			found = append(found, dir)
		}
	}
	if filepath.IsAbs(s.Source) {
		add(filepath.Join(filepath.Dir(s.Source), "..", "..", ".."))
	}
	for dir := filepath.Dir(s.Path); ; dir = filepath.Dir(dir) {
		if len(found) == 0 {
			add(dir)
		}
		if dir == filepath.Dir(dir) {
			return found
		}
	}
}
