package stress

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// checkTimeout is how long Check waits for a sign of activity. On a busy machine, a process may have to wait for a while.
const checkTimeout = 2 * time.Second

// Check reports whether the kernel's counters show this load of a process: processor time that increases, bytes written, and memory in use.
func (l Load) Check(ctx context.Context, pid int) (bool, error) {
	before, err := used(pid)
	if err != nil {
		return false, err
	}
	for began := time.Now(); time.Since(began) < checkTimeout; {
		now, err := used(pid)
		if err != nil {
			return false, err
		}
		if (l.Threads == 0 || now.ticks > before.ticks) && (l.Writers == 0 || now.written > before.written) && now.memory >= l.Memory {
			return true, nil
		}
		if err := stoppable.Sleep(ctx, 50*time.Millisecond); err != nil {
			return false, err
		}
	}
	return false, nil
}

// usage is what a process and its children use.
type usage struct {
	ticks, written int64 // of the process
	memory         int64 // resident bytes of both
}

func used(pid int) (usage, error) {
	var u usage
	stats, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return u, err
	}
	found := false
	for _, path := range stats {
		text, err := os.ReadFile(path)
		if err != nil {
			continue // it has ended
		}
		// The name of the program is in parentheses and may contain spaces.
		fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
		const parent, user, system, resident = 1, 11, 12, 21
		if len(fields) <= resident {
			continue
		}
		number := func(i int) int64 { n, _ := strconv.ParseInt(fields[i], 10, 64); return n }
		self := filepath.Base(filepath.Dir(path)) == strconv.Itoa(pid)
		if self {
			found, u.ticks = true, number(user)+number(system)
		}
		if self || number(parent) == int64(pid) {
			u.memory += number(resident) * int64(os.Getpagesize())
		}
	}
	if !found {
		return u, fmt.Errorf("process %d: %w", pid, fs.ErrNotExist)
	}
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/io", pid))
	if err != nil {
		return u, err
	}
	for line := range strings.Lines(string(text)) {
		if number, ok := strings.CutPrefix(line, "write_bytes: "); ok {
			u.written, err = strconv.ParseInt(strings.TrimSpace(number), 10, 64)
		}
	}
	return u, err
}
