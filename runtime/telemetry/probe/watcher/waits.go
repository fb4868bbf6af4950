package watcher

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// nap is the time between two measurements of a wait.
const nap = 20 * time.Millisecond

// waits measures how long a container without a CPU limit waits for a processor: by how much this process wakes up
// too late. Unlike the pressure of the nodes' control groups, that includes no throttling, and all kernels show it.
type waits struct {
	longest atomic.Int64 // nanoseconds, since the last call of take
}

// measure runs until ctx ends.
func (w *waits) measure(ctx context.Context) {
	for from := time.Now(); stoppable.Sleep(ctx, nap) == nil; {
		now := time.Now()
		if late := int64(now.Sub(from) - nap); late > w.longest.Load() {
			w.longest.Store(late)
		}
		from = now
	}
}

// take returns the longest wait since the previous call, in seconds.
func (w *waits) take() float64 { return time.Duration(w.longest.Swap(0)).Seconds() }
