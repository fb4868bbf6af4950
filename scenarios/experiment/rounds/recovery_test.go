package rounds

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

func TestTheTimeUntilAnErrorCountsAsAWait(t *testing.T) {
	span := period.Span{From: origin, To: origin.Add(2 * time.Second)}
	requests, _ := period.Of(snapshotsOf(lasting(3, moment{served: 1})), period.Workloads(""), span)

	slowest, _ := period.Percentile(requests.Waits(), slowestQuantile)
	require.InDelta(t, 0.3, slowest, 0.001)
}

func TestARoundOnAnOverloadedMachineProvesNothing(t *testing.T) {
	waiting := func(seconds, failed float64) Round {
		r := roundOf(figures{failed, 0.002, 0})
		seen := healthyTrial(working)
		r.Trial.From, r.Trial.To, r.Trial.Seen = seen.From, seen.To, seen.Seen
		for i := range r.Trial.Seen {
			r.Trial.Seen[i].Waited = seconds
		}
		return r
	}

	assert.Empty(t, waiting(0.01, 0).Problem())
	assert.Equal(t, hostload.Mark, waiting(0.05, 0).Problem())

	assert.True(t, Overloaded(waiting(0.01, 12), waiting(0.01, 15)))
	assert.False(t, Overloaded(waiting(0, 12), waiting(0, 15)), "the project fails them itself")
	assert.False(t, Overloaded(waiting(0.01, 0), waiting(0.01, 15)), "that is the change")
}
