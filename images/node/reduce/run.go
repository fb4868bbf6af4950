package reduce

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// run is a single run over the whole input. Its folder contains plan.json and a file for each partial result.
type run struct {
	folder string
	number int
	plan   plan
	tree   tree
	parts  map[Part]int64 // sizes in bytes
	began  time.Time
	moved  time.Time // when it started or received its last part
}

type plan struct {
	Shards []Shard `json:"shards"`
	// Merges is empty for a balanced tree.
	Merges []Merge `json:"merges,omitempty"`
	// GivenUp means that the run made no progress and was abandoned.
	GivenUp bool `json:"given_up,omitempty"`
}

const planFile = "plan.json"

func (r *run) name() string       { return fmt.Sprintf("run-%d", r.number) }
func (r *run) whole() Part        { return Part{0, len(r.plan.Shards)} }
func (r *run) has(p Part) bool    { _, there := r.parts[p]; return there }
func (r *run) done() bool         { return r.has(r.whole()) }
func (r *run) over() bool         { return r.done() || r.plan.GivenUp }
func (r *run) path(p Part) string { return filepath.Join(r.folder, p.String()) }

// known reports whether a part belongs to the run, whether it exists yet or not.
func (r *run) known(p Part) bool {
	_, planned := r.tree.levels[p]
	return planned
}

// due reports whether a known part can be computed, because it is a shard or because both of its inputs exist.
func (r *run) due(p Part) bool {
	m := r.tree.merges[p]
	return p.Mapped() || (r.has(m.First) && r.has(m.Second))
}

// follow derives the run's steps from the merges.
func (r *run) follow(merges []Merge) (err error) {
	r.plan.Merges = merges
	if len(merges) == 0 {
		merges = balanced(r.whole())
	}
	r.tree, err = newTree(len(r.plan.Shards), merges)
	return err
}

// save writes the plan.
func (r *run) save() error {
	text, err := json.Marshal(r.plan)
	if err != nil {
		return err
	}
	return atomicfile.Put(filepath.Join(r.folder, planFile), 0o600, text)
}

// keep stores a part on disk.
func (r *run) keep(p Part, result []byte) error {
	if err := atomicfile.Put(r.path(p), 0o600, result); err != nil {
		return err
	}
	r.parts[p] = int64(len(result))
	return nil
}

// load reads the runs in a folder. A run without a plan was never acknowledged, and is removed.
func load(folder string, now time.Time) (map[int]*run, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	runs := map[int]*run{}
	for _, entry := range entries {
		number, err := strconv.Atoi(strings.TrimPrefix(entry.Name(), "run-"))
		r := &run{folder: filepath.Join(folder, entry.Name()), number: number, parts: map[Part]int64{}, began: now, moved: now}
		if err != nil || r.name() != entry.Name() {
			continue
		}
		text, err := os.ReadFile(filepath.Join(r.folder, planFile))
		if errors.Is(err, os.ErrNotExist) {
			if err := os.RemoveAll(r.folder); err != nil {
				return nil, err
			}
			continue
		}
		if err == nil {
			err = json.Unmarshal(text, &r.plan)
		}
		if err == nil {
			err = r.follow(r.plan.Merges)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", r.name(), err)
		}
		files, err := os.ReadDir(r.folder)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			if p, err := parsePart(f.Name()); err == nil && r.known(p) {
				info, err := f.Info()
				if err != nil {
					return nil, err
				}
				r.parts[p] = info.Size()
			}
		}
		runs[number] = r
	}
	return runs, nil
}
