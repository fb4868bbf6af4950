package implement

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const (
	contractFile = "CONTRACT.md"
	// maxSource limits the size of all source files together, in bytes.
	maxSource = 8 << 20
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
		err = hint.Wrap(fmt.Errorf("%s contains no program: %s", dir, missing(language)),
			"without --once, ddsctl writes a starter there")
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
		if _, err := os.Lstat(filepath.Join(dir, l.main)); err == nil && (language.Name == "" ||
			language.Name == l.Name) {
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

// files returns the files of the program.
func (f Folder) files() workbench.Files {
	return workbench.Files{Dir: f.Dir, Absolute: f.absolute, Main: f.Language.main, Page: contractFile,
		Patterns: f.Language.sources, Generated: f.isGenerated}
}

func (f Folder) source() []exercise.SourceFile { return f.files().Source() }

// archive returns the source files as a tar archive.
func (f Folder) archive() (*bytes.Buffer, error) {
	var out bytes.Buffer
	w, hasMain := tar.NewWriter(&out), false
	sizes := workbench.Tally{}
	err := f.files().Walk(func(name string, info fs.FileInfo) error {
		sizes.Add(name, info.Size())
		if int64(out.Len())+info.Size() > maxSource {
			return fmt.Errorf("the source files in %s are larger than %d MB: move the largest part, %q, elsewhere",
				f.Dir, maxSource>>20, sizes.Largest())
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
