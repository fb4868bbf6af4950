// Package signals sends signals to a container, from the PID namespace of its machine.
package signals

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// idBytes is the length of a container's ID.
const idBytes = 32

// processes returns the processes of the container with the given ID in its runtime, oldest first. proc is usually
// os.DirFS("/proc").
func processes(proc fs.FS, id string) ([]int, error) {
	if raw, err := hex.DecodeString(id); err != nil || len(raw) != idBytes { // a part of an ID could match other processes
		return nil, fmt.Errorf("%q is not the ID of a container", id)
	}
	entries, err := fs.ReadDir(proc, ".")
	if err != nil {
		return nil, fmt.Errorf("list the processes: %w", err)
	}
	started := map[int]uint64{}
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		groups, _ := fs.ReadFile(proc, entry.Name()+"/cgroup") // a process may end at any time
		if !engine.CgroupBelongs(string(groups), id) {
			continue
		}
		stat, _ := fs.ReadFile(proc, entry.Name()+"/stat")
		const startTime = 19 // its position after the name, which may contain anything
		if fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:])); len(fields) > startTime {
			started[pid], _ = strconv.ParseUint(fields[startTime], 10, 64)
		}
	}
	return slices.SortedFunc(maps.Keys(started), func(a, b int) int { return cmp.Or(cmp.Compare(started[a], started[b]), a-b) }), nil
}
