package watcher

import (
	"context"

	"github.com/shirou/gopsutil/v4/cpu"
)

// processors measures how busy the machine is on which the lab runs. With Docker Desktop, this is its virtual machine,
// whose processors are all that a lab can use.
type processors struct {
	total, idle float64 // seconds since the machine started, at the previous reading; 0 before the first one
}

// busy returns the fraction of all processor time since the previous reading, 0 to 1, that was in use or taken by the
// hypervisor. It returns nil on the first call, and if nothing can be read.
func (p *processors) busy(ctx context.Context) *float64 {
	times, err := cpu.TimesWithContext(ctx, false)
	if err != nil || len(times) == 0 {
		return nil
	}
	t, before := times[0], *p
	// User and Nice already include the guests' time, see proc_stat(5).
	p.idle = t.Idle + t.Iowait
	p.total = p.idle + t.User + t.Nice + t.System + t.Irq + t.Softirq + t.Steal
	// The kernel may report a processor's idle time as one tick less than before.
	if before.total == 0 || p.total <= before.total || p.idle < before.idle {
		return nil
	}
	share := 1 - min(1, (p.idle-before.idle)/(p.total-before.total))
	return &share
}
