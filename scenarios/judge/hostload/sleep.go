package hostload

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// asleep is how long this process must stand still until that counts as sleep. A busy machine stalls it for less.
const asleep = 30 * time.Second

// whySlept is the reason for repeating a measurement during which the machine has slept.
const whySlept = "this machine was asleep, so the measurement starts again"

// Slept calls measure, and reports whether the machine has slept meanwhile. Then timeouts and leases have expired, and
// faults have ended, so the measurement says nothing.
func Slept(measure func()) bool {
	// On most systems, the monotonic clock stops during sleep.
	return sleptBy(func() time.Time { return time.Now().Round(0) }, measure)
}

func sleptBy(now func() time.Time, measure func()) bool {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	longest, last := make(chan time.Duration, 1), now()
	go func() {
		var gap time.Duration
		for ended := false; !ended; {
			ended = stoppable.Sleep(ctx, time.Second) != nil
			at := now()
			gap, last = max(gap, at.Sub(last)), at
		}
		longest <- gap
	}()
	measure()
	stop()
	return <-longest >= asleep
}
