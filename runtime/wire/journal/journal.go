// Package journal stores a lab's faults on its volume. Each fault is written before it is applied and stays until it is
// undone, so that after a crash, other processes know which faults are active and when they expire (docs/adr/0002).
package journal

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Clock returns the time in two forms. Faults expire by Uptime, which cannot be changed and continues while the machine
// is suspended. Now is for display, and for the remaining time of a fault after the machine has restarted.
type Clock interface {
	Now() time.Time
	// Uptime returns the time since the machine started.
	Uptime() time.Duration
	// Boot identifies the current boot of the machine.
	Boot() string
}

// limit is the maximum number of records, far above any reasonable use.
const limit = 1000

// Journal stores records in a file. It is safe for concurrent use, and changes are on the disk when its methods return.
type Journal struct {
	path  string
	clock Clock

	mu  sync.Mutex
	now content
}

// content is the content of the file.
type content struct {
	Boot    string  `json:"boot"`
	Last    int     `json:"last"` // the last number used in an ID
	Entries []entry `json:"entries"`
}

type entry struct {
	wire.Record
	// Deadline is the uptime at which the fault expires in this boot. nil means that it does not expire.
	Deadline *time.Duration `json:"deadline_ns,omitempty"`
}

// ErrDamaged means that the journal could not be read. Its file was moved aside, and the journal is empty.
var ErrDamaged = errors.New("the journal was damaged")

// Open opens the journal at path and creates it if necessary. After ErrDamaged, the returned journal is usable.
func Open(path string, clock Clock) (*Journal, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return nil, fmt.Errorf("create the journal's folder: %w", err)
	}
	j := &Journal{path: path, clock: clock, now: content{Boot: clock.Boot()}}
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return j, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the journal: %w", err)
	}
	var was content
	if err := json.Unmarshal(raw, &was); err != nil {
		aside := path + ".damaged"
		if moved := os.Rename(path, aside); moved != nil {
			return nil, fmt.Errorf("move the damaged journal aside: %w", moved)
		}
		return j, fmt.Errorf("%w and was moved to %s: %w", ErrDamaged, aside, err)
	}
	if was.Boot != j.now.Boot {
		for i, e := range was.Entries {
			if e.Expires != nil {
				left := clock.Uptime() + e.Expires.Sub(clock.Now())
				was.Entries[i].Deadline = &left
			}
		}
		was.Boot = j.now.Boot
	}
	j.now = was
	return j, nil
}

// Put adds a record, or replaces the one with the same ID, and returns the stored record.
func (j *Journal) Put(r wire.Record) (wire.Record, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	next := j.copy()
	if r.ID == "" {
		for r.ID == "" || slices.ContainsFunc(next.Entries, named(r.ID)) {
			next.Last++
			r.ID = fmt.Sprintf("%s-%d", r.Kind, next.Last)
		}
	}
	e := entry{Record: r}
	e.Overdue = false
	if e.Start.IsZero() {
		e.Start = j.clock.Now()
	}
	at := slices.IndexFunc(next.Entries, named(r.ID))
	switch {
	case at >= 0 && next.Entries[at].For == e.For: // written again: its expiry does not change
		e.Deadline, e.Expires = next.Entries[at].Deadline, next.Entries[at].Expires
	case e.For > 0:
		deadline, expires := j.clock.Uptime()+e.For, e.Start.Add(e.For)
		e.Deadline, e.Expires = &deadline, &expires
	}
	if at >= 0 {
		next.Entries[at] = e
	} else if len(next.Entries) >= limit {
		return r, hint.Wrap(fmt.Errorf("the journal already contains %d faults", limit), "heal some of them: ddsctl fault heal --all")
	} else {
		next.Entries = append(next.Entries, e)
	}
	if err := j.write(next); err != nil {
		return r, err
	}
	return e.Record, nil
}

// Extend lets records expire some time from now, and returns that time. It skips the records that do not exist, or do
// not expire.
func (j *Journal) Extend(left time.Duration, ids ...string) (time.Time, error) {
	j.mu.Lock()
	defer j.mu.Unlock()

	next := j.copy()
	deadline, expires := j.clock.Uptime()+left, j.clock.Now().Add(left)
	for i, e := range next.Entries {
		if e.Deadline != nil && slices.Contains(ids, e.ID) {
			next.Entries[i].Deadline, next.Entries[i].Expires = &deadline, &expires
		}
	}
	return expires, j.write(next)
}

// Delete removes records. It ignores those that do not exist.
func (j *Journal) Delete(ids ...string) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	next := j.copy()
	next.Entries = slices.DeleteFunc(next.Entries, func(e entry) bool { return slices.Contains(ids, e.ID) })
	if len(next.Entries) == len(j.now.Entries) {
		return nil
	}
	return j.write(next)
}

// Records returns all records, oldest first.
func (j *Journal) Records() []wire.Record {
	j.mu.Lock()
	defer j.mu.Unlock()
	records := make([]wire.Record, len(j.now.Entries))
	for i, e := range j.now.Entries {
		records[i] = e.Record
		records[i].Overdue = e.overdue(j.clock.Uptime())
	}
	slices.SortStableFunc(records, func(a, b wire.Record) int { return a.Start.Compare(b.Start) })
	return records
}

// Left returns the time until the record expires, or 0 if it has expired. forever is true if it does not expire or does
// not exist.
func (j *Journal) Left(id string) (left time.Duration, forever bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	at := slices.IndexFunc(j.now.Entries, named(id))
	if at < 0 || j.now.Entries[at].Deadline == nil {
		return 0, true
	}
	return max(0, *j.now.Entries[at].Deadline-j.clock.Uptime()), false
}

func (e entry) overdue(uptime time.Duration) bool { return e.Deadline != nil && *e.Deadline <= uptime }

func named(id string) func(entry) bool { return func(e entry) bool { return e.ID == id } }

func (j *Journal) copy() content {
	next := j.now
	next.Entries = slices.Clone(next.Entries)
	return next
}

// write replaces the journal, first on the disk and then in memory.
func (j *Journal) write(next content) error {
	raw, err := json.Marshal(next)
	if err != nil {
		return fmt.Errorf("encode the journal: %w", err)
	}
	if err := atomicfile.Put(j.path, 0o600, raw); err != nil {
		return fmt.Errorf("write the journal: %w", err)
	}
	j.now = next
	return nil
}
