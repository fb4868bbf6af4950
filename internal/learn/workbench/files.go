package workbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const (
	// maxEntries limits the files and folders, so that a wrong folder, such as the home folder, is noticed.
	maxEntries = 2000
	// pollInterval is the time between two looks at the folder.
	pollInterval = 40 * time.Millisecond
)

// Files are the files that a learner works on.
type Files struct {
	Dir      string // as the learner has typed it
	Absolute string
	Main     string   // the file to begin with
	Page     string   // the text of the task, which is not submitted
	Patterns []string // of the files' names; nil for all
	// Generated reports whether tools fill a subfolder. It may be nil.
	Generated func(dir string) bool
}

// Tally adds up an amount for each entry of the folder, with all that is below it.
type Tally map[string]int64

// Add adds the amount of a file.
func (t Tally) Add(name string, amount int64) {
	top, _, _ := strings.Cut(name, "/")
	t[top] += amount
}

// Largest returns the entry with the largest amount.
func (t Tally) Largest() string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(t)), func(a, b string) int { return cmp.Compare(t[a], t[b]) })
}

// Walk visits the files. It leaves out hidden files, the backups of editors, and links, which could lead
// out of the folder.
func (f Files) Walk(visit func(name string, info fs.FileInfo) error) error {
	entries, counts := 0, Tally{}
	return fs.WalkDir(os.DirFS(f.Absolute), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		counts.Add(name, 1)
		entries++
		if entries > maxEntries {
			return fmt.Errorf("%s has more than %d files, most of them in %q: give your work a folder of its own",
				f.Dir, maxEntries, counts.Largest())
		}
		base := entry.Name()
		hidden := strings.HasPrefix(base, ".") || strings.HasPrefix(base, "#") || strings.HasSuffix(base, "~")
		if entry.IsDir() && (hidden || f.Generated != nil && f.Generated(name)) {
			return fs.SkipDir
		}
		matches := func(pattern string) bool { ok, _ := path.Match(pattern, base); return ok }
		if hidden || !entry.Type().IsRegular() || f.Patterns != nil && !slices.ContainsFunc(f.Patterns, matches) {
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		return visit(name, info)
	})
}

// Version returns a text that changes whenever a file is saved, added or removed.
func (f Files) Version() string {
	var b strings.Builder
	err := f.Walk(func(name string, info fs.FileInfo) error {
		fmt.Fprintln(&b, name, info.Size(), info.ModTime().UnixNano())
		return nil
	})
	return fmt.Sprint(b.String(), err)
}

// Watch sends to saved after each change since a version, until ctx ends. It waits until the folder is the same twice,
// because editors save in several steps.
func (f Files) Watch(ctx context.Context, reported string, saved chan<- struct{}) {
	for last := reported; stoppable.Sleep(ctx, pollInterval) == nil; {
		now := f.Version()
		if now == last && now != reported {
			reported = now
			select {
			case saved <- struct{}{}:
			default: // an earlier change is still waiting
			}
		}
		last = now
	}
}

// Create writes a file unless it exists. If that fails, it leaves no part of it.
func Create(name string, content []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	if err = errors.Join(err, file.Close()); err != nil {
		_ = os.Remove(name)
	}
	return err
}
