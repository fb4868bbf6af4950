package record

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file stores the records of runs. Each run has a folder with its record, report and histories:
//
//	~/.local/state/ddsctl/runs/
//	  shard-loss/
//	    20260102-030405/
//	      record.json  report.html  register.jsonl  register.html
//	    latest -> 20260102-030405
//
// The link is a convenience. Without it, as for most accounts on Windows, SCENARIO/latest is the newest run.

// Files in the folder of a run.
const (
	RecordFile = "record.json"
	ReportFile = "report.html"
)

// Latest is the name of the link to the latest run of a scenario.
const Latest = "latest"

// Store is a folder that contains runs.
type Store struct{ dir string }

// NewStore returns the Store in dir, or the user's own store below XDG_STATE_HOME if dir is "".
func NewStore(dir string) Store {
	if dir == "" {
		dir = filepath.Join(xdg.StateHome, "ddsctl", "runs")
	}
	return Store{dir: dir}
}

// Dir returns the store's folder.
func (s Store) Dir() string { return s.dir }

// Folder is the folder of one run.
type Folder struct {
	Scenario string
	Name     string
	Path     string
}

// Create creates the folder for a run that starts at the given time. Its name is unique, even if two runs start in the
// same second.
func (s Store) Create(scenario string, at time.Time) (Folder, error) {
	parent := filepath.Join(s.dir, SafeName(scenario))
	if err := os.MkdirAll(parent, 0o755); err != nil {
		return Folder{}, hint.Wrap(fmt.Errorf("create a folder for the run: %w", err), "choose another place with --out DIR")
	}
	base := at.Format("20060102-150405")
	for n := 1; n < 1000; n++ {
		name := base
		if n > 1 {
			name = fmt.Sprintf("%s-%d", base, n)
		}
		path := filepath.Join(parent, name)
		err := os.Mkdir(path, 0o755)
		if err == nil {
			return Folder{Scenario: scenario, Name: name, Path: path}, nil
		}
		if !errors.Is(err, fs.ErrExist) {
			return Folder{}, hint.Wrap(fmt.Errorf("create a folder for the run: %w", err), "choose another place with --out DIR")
		}
	}
	return Folder{}, fmt.Errorf("create a folder for the run: there are already a thousand from this second")
}

// SafeName returns a name that cannot refer to a place outside its folder.
func SafeName(name string) string {
	forbidden := `/\:`
	if runtime.GOOS == "windows" {
		forbidden += `<>"|?*`
	}
	name = strings.Map(func(r rune) rune {
		if strings.ContainsRune(forbidden, r) || r < ' ' {
			return '_'
		}
		return r
	}, name)
	if strings.Trim(name, ".") == "" {
		return "_"
	}
	return name
}

// File creates a new file in the folder.
func (f Folder) File(name string) (io.WriteCloser, error) {
	return os.Create(filepath.Join(f.Path, SafeName(name)))
}

// Write writes a file in the folder atomically. After a crash, the old file is still there, if there was one.
func (f Folder) Write(name string, write func(io.Writer) error) error {
	path := filepath.Join(f.Path, SafeName(name))
	if err := atomicfile.Write(path, 0o644, write); err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return nil
}

// Save writes the record, and makes this run the latest one of its scenario.
func (f Folder) Save(r Record) error {
	if err := f.Write(RecordFile, r.Encode); err != nil {
		return err
	}
	_ = atomicfile.Point(filepath.Join(filepath.Dir(f.Path), Latest), f.Name) // the link is a convenience
	return nil
}

// Load reads a run's record. The argument is a folder, a file, SCENARIO for its latest run, or SCENARIO/RUN.
func (s Store) Load(ref string) (Record, Folder, error) { return s.load(ref, Decode) }

// Head is like Load, but leaves out the Snapshots, so its cost does not depend on the length of the run.
func (s Store) Head(ref string) (Record, Folder, error) { return s.load(ref, decodeHead) }

func (s Store) load(ref string, decode func(io.Reader) (Record, error)) (Record, Folder, error) {
	for _, candidate := range []string{ref, filepath.Join(s.dir, filepath.FromSlash(ref))} {
		info, err := os.Stat(candidate)
		if err != nil && filepath.Base(candidate) == Latest && candidate != Latest {
			candidate = filepath.Dir(filepath.Clean(candidate))
			info, err = os.Stat(candidate)
		}
		if err != nil {
			continue
		}
		folder := Folder{Path: candidate}
		file := candidate
		if info.IsDir() {
			file = filepath.Join(candidate, RecordFile)
			if _, err := os.Stat(file); err != nil {
				newest, err := s.newest(candidate)
				if err != nil {
					continue
				}
				folder.Path, file = newest, filepath.Join(newest, RecordFile)
			}
		} else {
			folder.Path = filepath.Dir(candidate)
		}
		folder.Name, folder.Scenario = filepath.Base(folder.Path), filepath.Base(filepath.Dir(folder.Path))
		r, err := read(file, decode)
		return r, folder, err
	}
	return Record{}, Folder{}, hint.Wrap(fmt.Errorf("no run %q: %w", ref, fs.ErrNotExist),
		"`ddsctl scenario report` lists the stored runs; `ddsctl scenario run %s` creates one",
		quote.Word(strings.Split(filepath.ToSlash(ref), "/")[0]))
}

func read(file string, decode func(io.Reader) (Record, error)) (Record, error) {
	f, err := userfile.Open(file, userfile.Recording)
	if err != nil {
		return Record{}, fmt.Errorf("read a run: %w", err)
	}
	defer func() { _ = f.Close() }()
	r, err := decode(f)
	if err != nil {
		return r, fmt.Errorf("%s: %w", file, err)
	}
	return r, nil
}

// newest returns the newest run in a scenario's folder.
func (s Store) newest(parent string) (string, error) {
	entries, err := os.ReadDir(parent)
	if err != nil {
		return "", err
	}
	for _, e := range slices.Backward(entries) {
		path := filepath.Join(parent, e.Name())
		if e.IsDir() {
			if _, err := os.Stat(filepath.Join(path, RecordFile)); err == nil {
				return path, nil
			}
		}
	}
	return "", fs.ErrNotExist
}

// List returns the runs of a scenario, newest first. If the scenario is "", it returns the runs of all scenarios.
func (s Store) List(scenario string) ([]Folder, error) {
	dir, pattern := s.dir, "*/*/"+RecordFile
	if scenario != "" {
		dir, pattern = filepath.Join(s.dir, SafeName(scenario)), "*/"+RecordFile
	}
	files, err := fs.Glob(os.DirFS(dir), pattern) // the folder's name is no pattern
	if err != nil {
		return nil, fmt.Errorf("list the runs: %w", err)
	}
	var all []Folder
	for _, file := range files {
		path := filepath.Dir(filepath.Join(dir, file))
		if filepath.Base(path) == Latest {
			continue
		}
		all = append(all, Folder{Scenario: filepath.Base(filepath.Dir(path)), Name: filepath.Base(path), Path: path})
	}
	slices.SortFunc(all, func(a, b Folder) int {
		return cmp.Or(-cmp.Compare(a.Name, b.Name), cmp.Compare(a.Scenario, b.Scenario))
	})
	return all, nil
}
