package hostload

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestOnlyTheSystemOrTheClocksProveASuspension(t *testing.T) {
	const s = time.Second
	busy := []telemetry.Snapshot{{Waited: 3}}
	for _, c := range []struct {
		monotonic, wall time.Duration
		wasResumed      bool
		around          []telemetry.Snapshot
		want            string
	}{
		{s, s, true, nil, ""},
		{20 * s, 20 * s, false, busy, ""},
		{s, 3 * s, false, nil, ""},
		{10 * s, 10 * s, true, busy, "ddsctl was suspended for 10s"},
		{s, 600 * s, false, nil, "this machine was asleep for 10m00s"},
		{40 * s, 40 * s, false, nil, "ddsctl did not see the lab for 40s"},
		{40 * s, 40 * s, false, busy, "the machine was busy, and ddsctl did not see the lab for 40s"},
	} {
		assert.Equal(t, c.want, whyUnseen(c.monotonic, c.wall, c.wasResumed, c.around))
	}
}

func TestAGapIsFoundWhereverItIs(t *testing.T) {
	start := time.Now()
	at := func(second int) time.Time { return start.Add(time.Duration(second) * time.Second) }
	for name, c := range map[string]struct {
		seconds []int
		want    time.Time
	}{
		"none":          {[]int{20, 40, 60, 80}, time.Time{}},
		"at the start":  {[]int{40, 60, 80}, start},
		"in the middle": {[]int{20, 60, 80}, at(20)},
		"at the end":    {[]int{20, 40, 60}, at(60)},
	} {
		var seen []telemetry.Snapshot
		for _, second := range c.seconds {
			seen = append(seen, telemetry.Snapshot{Time: at(second)})
		}
		assert.Equal(t, c.want, GapIn(seen, start, at(100)).From, name)
	}
}
