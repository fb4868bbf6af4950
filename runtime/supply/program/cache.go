package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// kept is how many programs the cache keeps: each takes about 65 MB.
const kept = 4

// workFolder is the folder in which a program is built, below the cache folder. The process that holds the lock owns it
// and empties it first, because a killed process may have left files there.
const workFolder = ".making"

// prefix returns the file name prefix of cached programs for an architecture. The SHA-256 of the content follows.
func (s Self) prefix(arch string) (string, error) {
	key, err := s.key()
	return fmt.Sprintf("ddsctl-%s-linux-%s.", key, arch), err
}

// lookCache finds a program of this version in the cache. It does not read the whole file; see lookIntact.
func (f Finder) lookCache(self Self, arch string) (Program, error) {
	if arch == "" {
		return Program{}, errors.New("the cache: the engine's architecture is unknown")
	}
	prefix, err := self.prefix(arch)
	if err != nil {
		return Program{}, err
	}
	entries, err := os.ReadDir(f.folder())
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return Program{}, fmt.Errorf("the cache: %w", err)
	}
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), prefix) {
			continue
		}
		if p, err := Inspect(filepath.Join(f.folder(), entry.Name())); err == nil && p.Arch == arch {
			p.Source = Cache
			return p, nil
		}
	}
	return Program{}, fmt.Errorf("the cache %s does not contain it", f.folder())
}

// lookIntact is like Look, but removes a cached program whose content has changed since it was stored.
func (f Finder) lookIntact(arch string) (Program, error) {
	for {
		p, err := f.Look(arch)
		if err != nil || p.Source != Cache {
			return p, err
		}
		sum, err := digestFile(p.Path)
		if err == nil && strings.HasSuffix(p.Path, "."+sum) {
			return p, nil
		}
		if err := os.Remove(p.Path); err != nil {
			return Program{}, fmt.Errorf("%s is damaged and cannot be removed: %w", p.Path, err)
		}
	}
}

// keep produces a program, checks it, and puts it into the cache. The caller holds the lock.
func (f Finder) keep(ctx context.Context, self Self, arch string, m maker, say func(engine.ImageProgress)) (Program, error) {
	work := filepath.Join(f.folder(), workFolder)
	if err := os.RemoveAll(work); err != nil {
		return Program{}, fmt.Errorf("the cache: %w", err)
	}
	if err := os.MkdirAll(work, 0o700); err != nil {
		return Program{}, fmt.Errorf("the cache: %w", err)
	}
	defer func() { _ = os.RemoveAll(work) }() // the next process removes it
	made, err := m.make(ctx, arch, work, say)
	if err != nil {
		return Program{}, err
	}
	if _, err := self.check(made, arch); err != nil {
		return Program{}, err
	}
	prefix, err := self.prefix(arch)
	if err != nil {
		return Program{}, err
	}
	sum, err := digestFile(made)
	if err != nil {
		return Program{}, err
	}
	path := filepath.Join(f.folder(), prefix+sum)
	if err := atomicfile.Write(path, 0o755, func(w io.Writer) error {
		file, err := os.Open(made)
		if err != nil {
			return err
		}
		defer func() { _ = file.Close() }()
		_, err = io.Copy(w, file)
		return err
	}); err != nil {
		return Program{}, fmt.Errorf("the cache: %w", err)
	}
	f.prune(path)
	p, err := Inspect(path)
	p.Source = m.source
	return p, err
}

// prune removes the oldest programs from the cache, but never the one just stored. Programs that cannot be removed now
// are removed later.
func (f Finder) prune(stored string) {
	type old struct {
		path string
		made time.Time
	}
	var others []old
	entries, _ := os.ReadDir(f.folder())
	for _, entry := range entries {
		path := filepath.Join(f.folder(), entry.Name())
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() && strings.HasPrefix(entry.Name(), "ddsctl-") && path != stored {
			others = append(others, old{path, info.ModTime()})
		}
	}
	slices.SortFunc(others, func(a, b old) int { return b.made.Compare(a.made) })
	for _, o := range others[min(len(others), kept-1):] {
		_ = os.Remove(o.path)
	}
}
