// Package reduce divides an input into shards. Workers map each shard to a partial result, and merge two partial
// results into one until only one is left. Each step is an item of a work queue whose source is the coordinator. Any
// worker can run a step, at any time, and more than once.
//
//	c, err := reduce.New(reduce.Options{Input: "/corpus/kjv.txt", Shards: 16, Folder: "/data", Keep: 3, Patience: time.Minute})
//	err = c.Serve(ctx, listener)
package reduce

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
)

// Options configures a Coordinator.
type Options struct {
	// Input is either a file, which is split between lines into Shards pieces, or a folder, in which each file is a
	// shard.
	Input  string
	Shards int
	// Planner is a command that prints the merges for the number of shards that is appended to it. Without one, the
	// merges form a balanced tree.
	Planner []string
	// Folder is where runs are stored. Keep is the number of finished runs to keep.
	Folder string
	Keep   int
	// Pace is how many bytes of a shard are sent per second; 0 means no limit.
	Pace int
	// Patience is how long a run may make no progress before it is abandoned.
	Patience time.Duration
	Log      *slog.Logger // nil discards the log
}

// Coordinator plans runs and stores their partial results. One run is in progress at a time, and one more can be
// ordered.
type Coordinator struct {
	options Options

	mu      sync.Mutex
	planner planner
	runs    map[int]*run
	last    int           // number of the run that was ordered last
	changed chan struct{} // closed when a run has finished
	told    told
	digest  [sha256.Size]byte // of the last result
}

// told contains the coordinator's counters since its start, and the statistics of the last completed run.
type told struct {
	done, givenUp, differing, parts, again int
	recent                                 Status
}

// New opens a folder, and continues the runs in it.
func New(o Options) (*Coordinator, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Keep < 1 || o.Patience <= 0 || o.Pace < 0 {
		return nil, errors.New("keep must be at least 1, patience greater than 0, and pace not negative")
	}
	runs, err := load(o.Folder, time.Now())
	if err != nil {
		return nil, fmt.Errorf("read the runs in %s: %w", o.Folder, err)
	}
	c := &Coordinator{options: o, runs: runs, changed: make(chan struct{})}
	if len(runs) > 0 {
		c.last = slices.Max(slices.Collect(maps.Keys(runs)))
	}
	c.planner = planner{command: o.Planner, known: map[int][]Merge{}}
	if err := c.planAgain(); err != nil {
		return nil, err
	}
	return c, nil
}

// planAgain applies the planner, which may have changed, to the stored runs that have no result yet. It also tries the
// planner, so that a mistake in it stops the coordinator at once.
func (c *Coordinator) planAgain() error {
	if _, err := c.planner.mergesOf(max(1, min(c.options.Shards, MaxShards))); err != nil {
		return err
	}
	for _, r := range c.left() {
		if len(r.parts) > 0 {
			continue
		}
		if err := c.plan(r); err != nil {
			return err
		}
	}
	return nil
}

// plan decides the merges of a run, and stores them. The caller holds mu.
func (c *Coordinator) plan(r *run) error {
	merges, err := c.planner.mergesOf(len(r.plan.Shards))
	if err != nil {
		return err
	}
	if err := errors.Join(r.follow(merges), os.MkdirAll(r.folder, 0o700), r.save()); err != nil {
		return fmt.Errorf("plan %s: %w", r.name(), err)
	}
	return nil
}

// Serve handles requests on listener until ctx ends.
func (c *Coordinator) Serve(ctx context.Context, listener net.Listener) error {
	return api.Serve(ctx, listener, c.Handler(), func(ctx context.Context) {
		tick := time.NewTicker(min(c.options.Patience/10+1, time.Second))
		defer tick.Stop()
		for {
			select {
			case now := <-tick.C:
				c.look(now)
			case <-ctx.Done():
				return
			}
		}
	})
}

// inOrder returns the runs, oldest first. The caller holds mu.
func (c *Coordinator) inOrder() []*run {
	return slices.SortedFunc(maps.Values(c.runs), func(a, b *run) int { return a.number - b.number })
}

// left returns the unfinished runs: the current one and the next one. The caller holds mu.
func (c *Coordinator) left() []*run {
	return slices.DeleteFunc(c.inOrder(), (*run).over)
}

// Order orders a run, and returns its name. The run starts after the order. If a run is already in progress, a single
// following run serves all orders that arrive in the meantime.
func (c *Coordinator) Order() (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if left := c.left(); len(left) > 1 {
		return left[1].name(), nil
	}
	shards, err := Cut(c.options.Input, c.options.Shards)
	if err != nil {
		return "", fmt.Errorf("split the input: %w", err)
	}
	now := time.Now()
	r := &run{number: c.last + 1, plan: plan{Shards: shards}, parts: map[Part]int64{}, began: now, moved: now}
	r.folder = filepath.Join(c.options.Folder, r.name())
	if err := c.plan(r); err != nil {
		return "", err
	}
	c.last = r.number
	c.runs[r.number] = r
	return r.name(), nil
}

// find returns the run with that name, or nil. The caller holds mu.
func (c *Coordinator) find(name string) *run {
	for _, r := range c.runs {
		if r.name() == name {
			return r
		}
	}
	return nil
}

// Put stores a partial result of a run. If it already exists, Put keeps the first one and returns false: two workers
// computed the same part.
func (c *Coordinator) Put(name string, p Part, result []byte) (recorded bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := c.find(name)
	switch {
	case r == nil || !r.known(p):
		return false, errUnknown
	case r.has(p):
		c.told.again++
		return false, nil
	case !r.due(p):
		return false, fmt.Errorf("%s: the inputs of part %s do not exist", name, p)
	}
	if err := r.keep(p, result); err != nil {
		return false, err
	}
	r.moved = time.Now()
	c.told.parts++
	if r.done() {
		digest := sha256.Sum256(result)
		if c.told.done > 0 && digest != c.digest {
			c.told.differing++
		}
		c.digest = digest
		c.told.done++
		c.told.recent = r.status()
		c.ended(r.moved)
	}
	return true, nil
}

// ended starts the next run, removes finished runs that are no longer kept, and notifies waiting clients. The caller
// holds mu.
func (c *Coordinator) ended(now time.Time) {
	if left := c.left(); len(left) > 0 {
		left[0].began, left[0].moved = now, now
	}
	over := slices.DeleteFunc(c.inOrder(), func(r *run) bool { return !r.over() })
	for _, r := range over[:max(0, len(over)-c.options.Keep)] {
		delete(c.runs, r.number)
		if err := os.RemoveAll(r.folder); err != nil {
			c.options.Log.Error("remove", "run", r.name(), "error", err)
		}
	}
	close(c.changed)
	c.changed = make(chan struct{})
}

// look abandons the current run if it makes no progress, so that the next one can start.
func (c *Coordinator) look(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	left := c.left()
	if len(left) == 0 || now.Sub(left[0].moved) < c.options.Patience {
		return
	}
	r := left[0]
	r.plan.GivenUp = true
	if err := r.save(); err != nil {
		c.options.Log.Error("cannot abandon a run", "run", r.name(), "error", err)
	}
	c.options.Log.Warn("abandons a run", "run", r.name(), "parts", len(r.parts), "without progress for", c.options.Patience)
	c.told.givenUp++
	c.ended(now)
}

// errUnknown means that the run, or the part of it, does not exist.
var errUnknown = errors.New("no such run, or no such part of it")

// State is the state of a run.
type State string

// The states.
const (
	UnderWay State = "under_way" // or the next one
	Done     State = "done"
	GivenUp  State = "given_up"
)

// Status is the status of a run.
type Status struct {
	Run   string `json:"run"`
	State State  `json:"state"`
	// Parts is the number of partial results so far. Steps is the number that the run needs: one for each shard and one
	// for each merge.
	Parts  int `json:"parts"`
	Steps  int `json:"steps"`
	Shards int `json:"shards"`
	// ReadBytes is the size of the input, MapBytes of all mapped results, and MergeBytes of all merged results.
	ReadBytes  int64 `json:"read_bytes"`
	MapBytes   int64 `json:"map_bytes"`
	MergeBytes int64 `json:"merge_bytes"`
	// ResultBytes is the size of the final result, or 0 until there is one.
	ResultBytes int64 `json:"result_bytes"`
	// Seconds is the time from the start to the last partial result.
	Seconds float64 `json:"seconds"`
	// Levels is the longest sequence of merges in which each one needs the result of the one before.
	Levels int `json:"levels"`
}

func (r *run) status() Status {
	s := Status{Run: r.name(), State: UnderWay, Parts: len(r.parts), Steps: 2*len(r.plan.Shards) - 1, Shards: len(r.plan.Shards), Seconds: r.moved.Sub(r.began).Seconds()}
	switch {
	case r.done():
		s.State = Done
	case r.plan.GivenUp:
		s.State = GivenUp
	}
	for _, shard := range r.plan.Shards {
		s.ReadBytes += shard.Size
	}
	s.ResultBytes = r.parts[r.whole()]
	s.Levels = r.tree.levels[r.whole()]
	for p, size := range r.parts {
		if p.Mapped() {
			s.MapBytes += size
		} else {
			s.MergeBytes += size
		}
	}
	return s
}

// Wait waits until a run has finished or ctx ends, and returns its status.
func (c *Coordinator) Wait(ctx context.Context, name string) (Status, error) {
	c.mu.Lock()
	r := c.find(name)
	c.mu.Unlock()
	if r == nil {
		return Status{}, errUnknown
	}
	for { // the run may be removed in the meantime, but this pointer remains valid
		c.mu.Lock()
		s, changed := r.status(), c.changed
		c.mu.Unlock()
		if s.State != UnderWay {
			return s, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return s, nil
		}
	}
}
