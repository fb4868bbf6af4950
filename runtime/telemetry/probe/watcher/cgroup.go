package watcher

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// This file reads the resource usage of containers directly from the kernel's control groups, version 1 or 2. This
// takes a few small files per container, while the engine's own statistics cost it milliseconds.

// ErrNoCgroup means that the container has no control group that is visible to this process.
var ErrNoCgroup = errors.New("the container's control group is not visible")

// CgroupReader reads control groups. It is not safe for concurrent use.
type CgroupReader struct {
	root  fs.FS
	now   func() time.Time
	v2    bool
	known map[string]string    // container ID to its folder
	tried map[string]time.Time // the time of the last unsuccessful search
}

// tryAgain is the minimum time between two searches for a container that was not found, because a search walks the
// whole tree.
const tryAgain = 2 * time.Second

// NewCgroupReader returns a Reader for the hierarchy at root, usually os.DirFS("/sys/fs/cgroup"). It returns an error
// if there is no hierarchy.
func NewCgroupReader(root fs.FS, now func() time.Time) (*CgroupReader, error) {
	r := &CgroupReader{root: root, now: now, known: map[string]string{}, tried: map[string]time.Time{}}
	if _, err := fs.Stat(root, "cgroup.controllers"); err == nil {
		r.v2 = true
		return r, nil
	}
	if _, err := fs.Stat(root, "cpuacct"); err == nil {
		return r, nil
	}
	return nil, errors.New("no control groups are mounted")
}

// Version returns "2" or "1".
func (r *CgroupReader) Version() string {
	if r.v2 {
		return "2"
	}
	return "1"
}

// Read returns a container's resource usage. It returns ErrNotFound if the container is not running or its group is not
// visible.
func (r *CgroupReader) Read(id string) (engine.Usage, error) {
	folder, err := r.find(id)
	if err != nil {
		return engine.Usage{}, err
	}
	usage := engine.Usage{Time: r.now()}
	if r.v2 {
		err = r.readV2(folder, &usage)
	} else {
		err = r.readV1(folder, &usage)
	}
	if errors.Is(err, fs.ErrNotExist) {
		delete(r.known, id) // it ended; after a restart, its folder may be a different one
		return engine.Usage{}, fmt.Errorf("%w: %w", ErrNoCgroup, err)
	}
	return usage, err
}

func (r *CgroupReader) readV2(folder string, usage *engine.Usage) error {
	used, err := r.key(path.Join(folder, "cpu.stat"), "usage_usec")
	if err != nil {
		return err
	}
	usage.CPU = time.Duration(used) * time.Microsecond
	memory, err := r.number(path.Join(folder, "memory.current"))
	if err == nil { // the memory controller may be disabled
		inactive, _ := r.key(path.Join(folder, "memory.stat"), "inactive_file")
		usage.Memory = max(memory-inactive, 0)
	}
	if limit, err := r.number(path.Join(folder, "memory.max")); err == nil { // "max" is not a number
		usage.MemoryLimit = &limit
	}
	if text, err := fs.ReadFile(r.root, path.Join(folder, "cpu.max")); err == nil {
		var quota, period float64
		if n, _ := fmt.Sscan(string(text), &quota, &period); n == 2 && period > 0 {
			cores := quota / period
			usage.CPULimit = &cores
		}
	}
	usage.AtTaskLimit = r.refusedTask(folder)
	return nil
}

// noLimit is the value from which on a limit in version 1 means that there is none: the kernel reports the largest
// number of pages.
const noLimit = math.MaxInt64 / 2

func (r *CgroupReader) readV1(folder string, usage *engine.Usage) error {
	used, err := r.number(path.Join("cpuacct", folder, "cpuacct.usage"))
	if err != nil {
		return err
	}
	usage.CPU = time.Duration(used)
	if memory, err := r.number(path.Join("memory", folder, "memory.usage_in_bytes")); err == nil {
		inactive, _ := r.key(path.Join("memory", folder, "memory.stat"), "total_inactive_file")
		usage.Memory = max(memory-inactive, 0)
	}
	if limit, err := r.number(path.Join("memory", folder, "memory.limit_in_bytes")); err == nil && limit < noLimit {
		usage.MemoryLimit = &limit
	}
	quota, err := r.number(path.Join("cpu", folder, "cpu.cfs_quota_us"))
	period, other := r.number(path.Join("cpu", folder, "cpu.cfs_period_us"))
	if err == nil && other == nil && quota > 0 && period > 0 {
		cores := float64(quota) / float64(period)
		usage.CPULimit = &cores
	}
	usage.AtTaskLimit = r.refusedTask(path.Join("pids", folder))
	return nil
}

// refusedTask reports whether a group could not start a process or thread because of its limit.
func (r *CgroupReader) refusedTask(folder string) bool {
	refused, _ := r.key(path.Join(folder, "pids.events"), "max") // the controller may be disabled
	return refused > 0
}

// number reads a file that contains a single number. In practice, the kernel's counters fit into 63 bits; larger values
// are truncated.
func (r *CgroupReader) number(name string) (int64, error) {
	text, err := fs.ReadFile(r.root, name)
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	return int64(min(n, math.MaxInt64)), nil
}

// key reads the number for a key from a file with "KEY NUMBER" lines.
func (r *CgroupReader) key(name, key string) (int64, error) {
	text, err := fs.ReadFile(r.root, name)
	if err != nil {
		return 0, err
	}
	scanner := bufio.NewScanner(bytes.NewReader(text))
	for scanner.Scan() {
		if value, ok := strings.CutPrefix(scanner.Text(), key+" "); ok {
			return strconv.ParseInt(strings.TrimSpace(value), 10, 64)
		}
	}
	return 0, fmt.Errorf("%s has no %s", name, key)
}

// base returns the folder in which the search starts.
func (r *CgroupReader) base() string {
	if r.v2 {
		return "."
	}
	return "cpuacct"
}

// usual returns the folders in which engines usually put a container: Docker with cgroupfs and with systemd, Podman
// with systemd.
var usual = []string{"docker/%s", "system.slice/docker-%s.scope", "machine.slice/libpod-%s.scope", "machine.slice/libpod-%s.scope/container"}

// deepest limits the depth of the search. In practice, the user slices of rootless engines are the deepest.
const deepest = 8

func (r *CgroupReader) find(id string) (string, error) {
	if len(id) < 12 || strings.ContainsAny(id, "/.*?[\\") {
		return "", fmt.Errorf("container %q: %w", id, ErrNoCgroup)
	}
	if folder, ok := r.known[id]; ok {
		return folder, nil
	}
	if at, ok := r.tried[id]; ok && r.now().Sub(at) < tryAgain {
		return "", ErrNoCgroup
	}
	for _, pattern := range usual {
		folder := fmt.Sprintf(pattern, id)
		if info, err := fs.Stat(r.root, path.Join(r.base(), folder)); err == nil && info.IsDir() {
			r.known[id] = folder
			return folder, nil
		}
	}
	found := ""
	_ = fs.WalkDir(r.root, r.base(), func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return fs.SkipDir // groups appear and disappear during the walk
		}
		if !entry.IsDir() {
			return nil
		}
		if engine.CgroupBelongs(entry.Name(), id) {
			found = strings.TrimPrefix(strings.TrimPrefix(name, r.base()), "/")
			return fs.SkipAll
		}
		if strings.Count(name, "/") >= deepest {
			return fs.SkipDir
		}
		return nil
	})
	if found == "" {
		r.tried[id] = r.now()
		return "", fmt.Errorf("container %.12s: %w", id, ErrNoCgroup)
	}
	delete(r.tried, id)
	r.known[id] = found
	return found, nil
}
