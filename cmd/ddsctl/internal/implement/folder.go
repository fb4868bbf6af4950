package implement

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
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

// generated are folders that tools fill.
var generated = []string{"__pycache__", "node_modules", "target", "venv"}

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

// StartFolder is like OpenFolder, but it writes the starter if there is no program, and the contract if that is missing.
// It never overwrites a file.
func StartFolder(p *Pattern, dir string, language Language) (Folder, error) {
	f, found, err := inspect(dir, language)
	if err != nil {
		return f, err
	}
	if found {
		_ = create(filepath.Join(dir, contractFile), []byte(p.Contract())) // the folder may be read-only, and the screen shows it too
		return f, nil
	}
	starter := []byte(dockerStarter)
	if f.Language.image != "" {
		if starter, err = p.File("starter/" + f.Language.main); err != nil {
			return f, err
		}
	}
	files := map[string][]byte{f.Language.main: starter, contractFile: []byte(p.Contract())}
	if f.Language.Name == Go.Name { // for the learner's editor
		files["go.mod"] = []byte("module program\n\ngo 1.24\n")
	}
	err = os.MkdirAll(dir, 0o755)
	for name, content := range files {
		if err == nil {
			err = create(filepath.Join(dir, name), content)
		}
	}
	if err != nil {
		return f, hint.Wrap(fmt.Errorf("write the starter: %w", err), "name a folder that you can write to")
	}
	f.New = true
	return f, nil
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
		return "it has no main.py, main.go or Dockerfile"
	}
	return "it has no " + l.main
}

// create writes a file unless it exists. If that fails, it leaves no part of it.
func create(name string, content []byte) error {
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

// Main returns the path of the file that the learner starts with.
func (f Folder) Main() string { return filepath.Join(f.Dir, f.Language.main) }

// walk visits the files of the program. It leaves out hidden files, the backups of editors, and links, which could lead
// out of the folder.
func (f Folder) walk(visit func(name string, info fs.FileInfo) error) error {
	entries := 0
	return fs.WalkDir(os.DirFS(f.absolute), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if entries++; entries > maxEntries {
			return fmt.Errorf("%s has more than %d files: give your program a folder of its own", f.Dir, maxEntries)
		}
		base := entry.Name()
		hidden := strings.HasPrefix(base, ".") || strings.HasPrefix(base, "#") || strings.HasSuffix(base, "~")
		if entry.IsDir() && (hidden || slices.Contains(generated, base)) {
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
	err := f.walk(func(name string, info fs.FileInfo) error {
		if int64(out.Len())+info.Size() > maxSource {
			return fmt.Errorf("the source files in %s are larger than %d MB", f.Dir, maxSource>>20)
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
