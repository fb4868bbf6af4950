package stored

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Kind is a kind of record.
type Kind string

// The kinds of records.
const (
	Run      Kind = "run"      // of a scenario or an incident
	Evidence Kind = "evidence" // of one run of an experiment
	Log      Kind = "log"
)

// OldAfterDays is how long a record must have been unchanged before it can be pruned.
const OldAfterDays = 30

// Record is a file or a folder that a command has left for the user.
type Record struct {
	Kind    Kind      `json:"kind"`
	Path    string    `json:"name"`
	Bytes   int64     `json:"bytes"`
	Changed time.Time `json:"changed"` // the last change of anything in it

	isNamedByDdsctl bool
	isLatest        bool // commands find it without its time
}

// IsOld reports whether a record can be pruned. One that the user has renamed or added is never old.
func (r Record) IsOld(now time.Time) bool {
	return r.isNamedByDdsctl && !r.isLatest && r.Changed.Before(now.AddDate(0, 0, -OldAfterDays))
}

// The names that record.Store and NewName generate, and those of logs.
var (
	runName      = lazyre.New(`^\d{8}-\d{6}(-\d+)?$`)
	evidenceName = lazyre.New(`(^|-)\d{8}-\d{6}-[a-z2-7]{6}$`)
	logName      = lazyre.New(`\.log$`)
)

// Runs returns the folder with the runs that were saved without --out.
func Runs() string { return record.NewStore("").Dir() }

// Cache returns the folder with what ddsctl can download or build again.
func Cache() string { return filepath.Join(xdg.CacheHome, "ddsctl") }

// Records returns all of the user's records. It leaves out what it cannot read.
func Records(ctx context.Context) ([]Record, error) {
	var all []Record
	add := func(kind Kind, paths []string, name *lazyre.Regexp, latest []string) {
		for _, path := range paths {
			r := Record{Kind: kind, Path: path, isNamedByDdsctl: name.MatchString(filepath.Base(path))}
			r.Bytes, r.Changed = measure(ctx, path)
			r.isLatest = slices.Contains(latest, filepath.Base(path))
			all = append(all, r)
		}
	}

	for _, scenario := range entries(Runs(), "*", fs.ModeDir) {
		add(Run, entries(scenario, "*", fs.ModeDir), runName, latestRuns(scenario))
	}
	add(Evidence, entries(Experiments(), "*", fs.ModeDir), evidenceName, latestEvidence())
	add(Log, entries(Logs(), "*", 0), logName, nil)
	add(Log, entries(Logs(), "*", fs.ModeDir), evidenceName, latestEvidence())
	add(Log, slices.DeleteFunc(entries(os.TempDir(), DebugLogs, 0), isAnothers), logName, nil)
	return all, ctx.Err()
}

// entries returns the paths in a folder that have a type, and whose names match a pattern. A link is a type of its own.
func entries(folder, pattern string, fileType fs.FileMode) (paths []string) {
	list, _ := os.ReadDir(folder) // it is created on demand
	for _, entry := range list {
		if matches, _ := filepath.Match(pattern, entry.Name()); matches && entry.Type() == fileType {
			paths = append(paths, filepath.Join(folder, entry.Name()))
		}
	}
	return paths
}

// latestRuns returns the names of the runs that `ddsctl scenario report SCENARIO` shows, and of SCENARIO/latest.
func latestRuns(scenario string) []string {
	newest, folder, _ := record.NewStore("").Head(scenario) // it also names a run that it cannot read
	linked, _ := os.Readlink(filepath.Join(scenario, record.Latest))
	return append(newest.ComparedWith, folder.Name, linked)
}

// latestEvidence returns the name of the latest run of each experiment.
func latestEvidence() (names []string) {
	for _, link := range entries(Experiments(), "*", fs.ModeSymlink) {
		target, _ := os.Readlink(link)
		names = append(names, filepath.Base(target))
	}
	return names
}

// Size returns the number of bytes in the files below a folder, apart from the excluded folders.
func Size(ctx context.Context, folder string, excluded ...string) int64 {
	bytes, _ := measure(ctx, folder+string(filepath.Separator), excluded...) // the separator follows a link
	return bytes
}

// OwnWork returns the size of everything that is neither a record nor a cache: progress, lectures and classes.
func OwnWork(ctx context.Context) (bytes int64) {
	folders := slices.Compact([]string{stateFolder(), filepath.Join(xdg.DataHome, "ddsctl")}) // one folder on macOS
	for _, folder := range folders {
		bytes += Size(ctx, folder, Runs(), Experiments(), Logs())
	}
	return bytes
}

func measure(ctx context.Context, root string, excluded ...string) (bytes int64, changed time.Time) {
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil // it is gone, or cannot be read
		}
		if entry.IsDir() && slices.Contains(excluded, path) {
			return fs.SkipDir
		}

		if info, err := entry.Info(); err == nil {
			if info.Mode().IsRegular() {
				bytes += info.Size()
			}
			if info.ModTime().After(changed) {
				changed = info.ModTime()
			}
		}
		return ctx.Err()
	})
	return bytes, changed
}
