// Package program finds the Linux build of ddsctl that runs inside containers.
//
// On Linux this is usually the running executable itself. On macOS and Windows, for an engine of another architecture, and after `go install` with a
// C compiler (which links dynamically), it comes from elsewhere. The sources are tried in this order:
//
//  1. the file that DDSCTL_NODE_BINARY names; if it is set, no other source is tried
//  2. the running executable, unless it is a program or a test of another module that imports ddsctl
//  3. a file beside the running executable, as in the release archives for macOS and Windows
//  4. the user's cache, which keeps what the sources below produced
//  5. the released image of the same version
//  6. a build with the Go toolchain, from the same checkout or the same version in the module cache
package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// EnvNamed is the environment variable that names a program and overrides every other source.
const EnvNamed = "DDSCTL_NODE_BINARY"

// Source is where a program comes from.
type Source string

// The sources, in the order in which they are tried.
const (
	Named   Source = "named"
	Running Source = "running"
	Beside  Source = "beside"
	Cache   Source = "cache"
	Image   Source = "image"
	Build   Source = "build"
)

// Program is a static Linux executable.
type Program struct {
	Path   string
	Size   int64  // bytes
	Arch   string // a GOARCH value
	ID     string // changes with the content
	Source Source
}

// Finder finds the program for an engine. The zero value finds it for the running ddsctl, and skips the released image.
type Finder struct {
	// Named is the file that the user names; "" tries the other sources.
	Named string
	// Self is the ddsctl that needs the program; nil means the running one.
	Self *Self
	// Folder is the cache; "" means ddsctl/programs in the user's cache folder.
	Folder string
	// LockDir is the folder for locks; "" means lock.Dir().
	LockDir string
	// Released pulls an image and calls read with its content as `docker save` writes it. Nil skips the released image.
	Released func(ctx context.Context, ref string, read func(saved io.Reader) error) error
}

func (f Finder) folder() string {
	if f.Folder != "" {
		return f.Folder
	}
	return filepath.Join(xdg.CacheHome, "ddsctl", "programs")
}

func (f Finder) self() Self {
	if f.Self != nil {
		return *f.Self
	}
	return running()
}

// Look returns the program for an architecture if it can be used as it is: nothing is unpacked, pulled or built. If arch is "", any
// architecture is accepted.
func (f Finder) Look(arch string) (Program, error) {
	if f.Named != "" {
		return f.named(arch)
	}
	self := f.self()
	var reasons []error
	for _, look := range []func(Self, string) (Program, error){lookRunning, lookBeside, f.lookCache} {
		p, err := look(self, arch)
		if err == nil {
			return p, nil
		}
		reasons = append(reasons, err)
	}
	return Program{}, self.missing(arch, reasons)
}

// named checks the file that the user names.
func (f Finder) named(arch string) (Program, error) {
	p, err := Inspect(f.Named)
	if err != nil {
		return Program{}, err
	}
	p.Source = Named
	if arch != "" && p.Arch != arch {
		return Program{}, hint.Wrap(fmt.Errorf("%s is for linux/%s, but the engine runs linux/%s", f.Named, p.Arch, arch),
			"unset %s, so that ddsctl finds the program itself, or build one for the engine: CGO_ENABLED=0 GOOS=linux GOARCH=%s go build ./cmd/ddsctl", EnvNamed, arch)
	}
	return p, nil
}

// Get returns the program for an architecture. If there is none yet, it unpacks, pulls or builds one and caches it. The say callback receives
// progress updates and may be nil. Several processes that need the same program take turns.
func (f Finder) Get(ctx context.Context, arch string, say func(engine.ImageProgress)) (Program, error) {
	if p, err := f.lookIntact(arch); err == nil || f.Named != "" {
		return p, err
	}
	if say == nil {
		say = func(engine.ImageProgress) {}
	}
	held, err := lock.Acquire(ctx, f.LockDir, "programs in "+f.folder(), func(h lock.Holder) {
		if h.PID != os.Getpid() { // the lab and its helpers need it at the same time
			say(engine.ImageProgress{Stage: engine.StageBuild, Text: fmt.Sprintf("waiting for process %d, which is getting the program", h.PID)})
		}
	})
	if err != nil {
		return Program{}, err
	}
	defer func() { _ = held.Release() }() // the system releases it when the process ends
	if p, err := f.lookIntact(arch); err == nil {
		return p, nil // another process has cached it in the meantime
	}
	self := f.self()
	var reasons []error
	for _, look := range []func(Self, string) (Program, error){lookRunning, lookBeside} {
		if _, err := look(self, arch); err != nil && !errors.Is(err, os.ErrNotExist) { // compressed programs are handled below
			reasons = append(reasons, err)
		}
	}
	for _, source := range f.makers(self) {
		p, err := f.keep(ctx, self, arch, source, say)
		if err == nil {
			return p, nil
		}
		if ctx.Err() != nil {
			return Program{}, ctx.Err()
		}
		reasons = append(reasons, err)
	}
	return Program{}, self.missing(arch, reasons)
}

// maker produces a program in a folder and returns its path there.
type maker struct {
	source Source
	make   func(ctx context.Context, arch, folder string, say func(engine.ImageProgress)) (path string, err error)
}

func (f Finder) makers(self Self) []maker {
	return []maker{{Beside, self.unpack}, {Image, func(ctx context.Context, _, folder string, say func(engine.ImageProgress)) (string, error) {
		return f.fromImage(ctx, self, folder, say)
	}}, {Build, self.build}}
}

// missing explains why there is no program, with a line for each source.
func (s Self) missing(arch string, reasons []error) error {
	lines := make([]string, 0, len(reasons))
	for _, err := range reasons {
		lines = append(lines, err.Error())
	}
	platform := strings.TrimSuffix("linux/"+arch, "/")
	next := "run `make build` in a checkout of ddsctl and use its bin/ddsctl"
	switch {
	case !hasGo():
		next = "install Go (https://go.dev/dl) so that ddsctl can build it"
	case s.imported:
		next = fmt.Sprintf("run this program in its module, where `go list -m %s` works", s.Module)
	case s.Published:
		next = fmt.Sprintf("install ddsctl again with `CGO_ENABLED=0 go install %s@%s`", s.Package, s.Version)
	}
	return hint.Wrap(fmt.Errorf("there is no ddsctl for %s to run in containers:\n  %w", platform, errors.New(strings.Join(lines, "\n  "))),
		"%s, or keep ddsctl together with the files that came with it, or name a static Linux build of ddsctl: %s=FILE",
		next, EnvNamed)
}
