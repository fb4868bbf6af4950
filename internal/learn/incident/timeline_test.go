package incident

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func TestTheTimelineHasOnlyChangesOfTheLoadThatWereMeasured(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*telemetry.Snapshot)
		want   int
	}{
		"the learner sheds load": {func(s *telemetry.Snapshot) { s.Traffic[0].Asked = 6 }, 1},
		"reports are missing":    {func(s *telemetry.Snapshot) { s.Traffic = nil }, 0},
		"the machine stalls":     {func(s *telemetry.Snapshot) { s.Traffic[0].Asked, s.Waited = 6, 0.8 }, 0},
	} {
		start := time.Unix(1_700_000_000, 0)
		var snapshots []telemetry.Snapshot
		for second := range 40 {
			s := telemetry.Snapshot{Time: start.Add(time.Duration(second) * time.Second),
				Traffic: []telemetry.Traffic{{Workload: "shop", Asked: 24}}}
			if second > 20 {
				c.change(&s)
			}
			snapshots = append(snapshots, s)
		}
		m := &monitor{seen: observe.Recorded(snapshots), healthy: snapshots[6], posed: snapshots[10].Time,
			users: users{impact.Figures{Workload: "shop"}}}
		require.Len(t, (&session{monitor: m}).changes(), c.want, name)
	}
}

func TestTheTimelineAgreesThatARareWorkloadIsMended(t *testing.T) {
	const posed, repaired, silent = 20, 30, 33 // from then on, no request is reported
	start := time.Unix(1_700_000_000, 0)
	var snapshots []telemetry.Snapshot
	for second := range 45 {
		s := served(1, 0, 0).Snapshots[0]
		switch {
		case second > silent:
			s = served(0, 0, 0).Snapshots[0]
		case second > posed-10 && second <= repaired:
			s = served(0, 0, 20).Snapshots[0]
		}
		s.Time = start.Add(time.Duration(second) * time.Second)
		s.Traffic[0].Since = s.Time.Add(-time.Second)
		snapshots = append(snapshots, s)
	}
	m := &monitor{seen: observe.Recorded(snapshots), posed: snapshots[posed].Time}
	m.users = usersOf(m.before(snapshots[8].Time, restTime))

	effects := (&session{monitor: m}).effects(nil)

	require.Len(t, effects, 1)
	require.Contains(t, effects[0].text, "→ all is well")
}
