package implement

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/internal/stoppable"
	"github.com/ddsctl/ddsctl/internal/userfile"
)

const (
	contractFile = "CONTRACT.md"
	// maxEntries limits the files and folders of a program, so that a wrong folder, such as the home folder, is noticed.
	maxEntries = 2000
	// maxSource limits the size of all source files together, in bytes.
	maxSource = 8 << 20
	// pollInterval is the time between two looks at the folder.
	pollInterval = 40 * time.Millisecond
)

// generated are folders that tools fill, in any language.
var generated = []string{"__pycache__", "node_modules"}

// Folder contains a learner's program.
type Folder struct {
	Dir      string // as the learner has typed it
	Language Language
	New      bool // the starter was just written

	absolute string
}

// OpenFolder opens a folder that contains a program. If it has no language, its files determine it.
func OpenFolder(dir string, language Language) (Folder, error) {
	f, found, err := inspect(dir, language)
	if err == nil && !found {
		err = hint.Wrap(fmt.Errorf("%s contains no program: %s", dir, missing(language)), "without --once, ddsctl writes a starter there")
	}
	return f, err
}

// inspect returns a folder with its language, and reports whether it contains a program.
func inspect(dir string, language Language) (f Folder, found bool, err error) {
	f = Folder{Dir: dir, Language: language}
	if f.absolute, err = filepath.Abs(dir); err != nil {
		return f, false, err
	}
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return f, false, hint.Wrap(fmt.Errorf("%s is a file", dir), "name the folder that contains your program")
	}
	for _, l := range languages {
		if _, err := os.Lstat(filepath.Join(dir, l.main)); err == nil && (language.Name == "" || language.Name == l.Name) {
			f.Language = l
			return f, true, nil
		}
	}
	if language.Name == "" {
		f.Language = Python
	}
	return f, false, nil
}

func missing(l Language) string {
	if l.Name == "" {
		return "it has no main.py, main.go, Main.java, main.js or Dockerfile"
	}
	return "it has no " + l.main
}

// Main returns the path of the file that the learner starts with.
func (f Folder) Main() string { return filepath.Join(f.Dir, f.Language.main) }

// has reports whether the folder contains a file or a folder.
func (f Folder) has(name string) bool {
	_, err := os.Lstat(filepath.Join(f.absolute, filepath.FromSlash(name)))
	return err == nil
}

// isEnvironment reports whether a subfolder is a virtual environment of Python or conda, which can have any name.
func (f Folder) isEnvironment(dir string) bool {
	return f.has(dir+"/pyvenv.cfg") || f.has(dir+"/conda-meta")
}

func (f Folder) isGenerated(dir string) bool {
	base := path.Base(dir)
	return slices.Contains(generated, base) || slices.Contains(f.Language.generated, base) || f.isEnvironment(dir)
}

// tally adds up an amount for each entry of the folder, with all that is below it.
type tally map[string]int64

func (t tally) add(name string, amount int64) {
	top, _, _ := strings.Cut(name, "/")
	t[top] += amount
}

// largest returns the entry with the largest amount.
func (t tally) largest() string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(t)), func(a, b string) int { return cmp.Compare(t[a], t[b]) })
}

// walk visits the files of the program. It leaves out hidden files, the backups of editors, and links, which could lead
// out of the folder.
func (f Folder) walk(visit func(name string, info fs.FileInfo) error) error {
	entries, counts := 0, tally{}
	return fs.WalkDir(os.DirFS(f.absolute), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		counts.add(name, 1)
		if entries++; entries > maxEntries {
			return fmt.Errorf("%s has more than %d files, most of them in %q: give your program a folder of its own",
				f.Dir, maxEntries, counts.largest())
		}
		base := entry.Name()
		hidden := strings.HasPrefix(base, ".") || strings.HasPrefix(base, "#") || strings.HasSuffix(base, "~")
		if entry.IsDir() && (hidden || f.isGenerated(name)) {
			return fs.SkipDir
		}
		matches := func(pattern string) bool { ok, _ := path.Match(pattern, base); return ok }
		if hidden || !entry.Type().IsRegular() || f.Language.sources != nil && !slices.ContainsFunc(f.Language.sources, matches) {
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		return visit(name, info)
	})
}

// archive returns the source files as a tar archive.
func (f Folder) archive() (*bytes.Buffer, error) {
	var out bytes.Buffer
	w, hasMain := tar.NewWriter(&out), false
	sizes := tally{}
	err := f.walk(func(name string, info fs.FileInfo) error {
		sizes.add(name, info.Size())
		if int64(out.Len())+info.Size() > maxSource {
			return fmt.Errorf("the source files in %s are larger than %d MB: move the largest part, %q, elsewhere",
				f.Dir, maxSource>>20, sizes.largest())
		}
		content, err := userfile.ReadIn(os.DirFS(f.absolute), name, userfile.Data)
		if err != nil {
			return err
		}
		hasMain = hasMain || name == f.Language.main
		if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(content))}); err != nil {
			return err
		}
		_, err = w.Write(content)
		return err
	})
	if err == nil && !hasMain {
		err = fmt.Errorf("%s is missing, or is not a regular file", f.Main())
	}
	return &out, errors.Join(err, w.Close())
}

// version returns a text that changes whenever a file of the program is saved, added or removed.
func (f Folder) version() string {
	var b strings.Builder
	err := f.walk(func(name string, info fs.FileInfo) error {
		fmt.Fprintln(&b, name, info.Size(), info.ModTime().UnixNano())
		return nil
	})
	return fmt.Sprint(b.String(), err)
}

// watch sends to saved after each change since a version, until ctx ends. It waits until the folder is the same twice,
// because editors save in several steps.
func (f Folder) watch(ctx context.Context, reported string, saved chan<- struct{}) {
	for last := reported; stoppable.Sleep(ctx, pollInterval) == nil; {
		now := f.version()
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
