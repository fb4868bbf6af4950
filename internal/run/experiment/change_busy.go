package experiment

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	// nap and sampleLength are those of the wire, so that the rule for a round applies to the waits.
	nap          = 20 * time.Millisecond
	sampleLength = 500 * time.Millisecond
	// busySamples is how many samples in a row must be bad. Other work that ends sooner does no harm.
	busySamples = 10
)

// isBusy reports whether this process waits for a processor for so long that no round would count. It takes two
// samples on an idle machine. sleep is stoppable.Sleep.
func isBusy(ctx context.Context, sleep func(context.Context, time.Duration) error) bool {
	previous := sampleWaits(ctx, sleep)
	for range busySamples {
		latest := sampleWaits(ctx, sleep)
		if ctx.Err() != nil || !hostload.ExcusesLateness(hostload.Of([]telemetry.Snapshot{previous, latest})) {
			return false
		}
		previous = latest
	}
	return true
}

func machineIsBusy(ctx context.Context) bool { return isBusy(ctx, stoppable.Sleep) }

// sampleWaits returns a Snapshot with the longest time by which this process has woken up too late.
func sampleWaits(ctx context.Context, sleep func(context.Context, time.Duration) error) (s telemetry.Snapshot) {
	began := time.Now()
	for s.Time = began; s.Time.Sub(began) < sampleLength && sleep(ctx, nap) == nil; {
		now := time.Now()
		s.Waited, s.Time = max(s.Waited, (now.Sub(s.Time)-nap).Seconds()), now
	}
	return s
}
