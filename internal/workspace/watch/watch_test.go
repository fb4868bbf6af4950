package watch

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestASingleSnapshotComesAsSoonAsItsRatesCoverAWindow(t *testing.T) {
	const tick, window, never = 500 * time.Millisecond, 2 * time.Second, time.Hour
	for name, c := range map[string]struct{ cpu, requests, shown time.Duration }{
		"all rates are known after the first interval": {tick, tick, window},
		"a sidecar's requests are read later":          {tick, 3 * tick, 2*tick + window},
		"the engine's statistics are slow":             {8 * tick, tick, 8 * tick},
		"a source never delivers":                      {tick, never, onceAtMost},
	} {
		var w firstWindow
		at := time.Duration(0)
		for ; at < never; at += tick {
			s := telemetry.Snapshot{Time: time.Unix(1, 0).Add(at), Window: window,
				Nodes: []telemetry.Node{{Phase: engine.PhaseRunning}},
				Sources: []telemetry.Source{{Name: "wire", State: "ok"}, {Name: "traffic", State: "ok"},
					{Name: telemetry.SourceRequests, State: telemetry.SourceAbsent}}}
			if at >= c.cpu {
				s.Nodes[0].CPU = new(0.1)
			}
			if at >= c.requests {
				s.Sources[2].State = "ok"
			}
			if _, over := w.over(s); over {
				break
			}
		}
		require.Equal(t, c.shown, at, name)
	}
}

func TestASingleSnapshotHasTheLatestRequestsEvenIfTheCPUFiguresComeBetweenTwoReports(t *testing.T) {
	at := func(ms int, sent uint64, cpu *float64) telemetry.Snapshot {
		latest := telemetry.Counts{Sent: sent, Period: time.Duration(sent) * time.Millisecond}
		return telemetry.Snapshot{Time: time.UnixMilli(int64(1000 + ms)), Window: 2 * time.Second,
			Nodes:   []telemetry.Node{{Phase: engine.PhaseRunning, CPU: cpu}},
			Links:   []telemetry.Link{{Requests: &telemetry.Requests{Latest: latest}}},
			Sources: []telemetry.Source{{Name: "wire", State: "ok"}, {Name: "traffic", State: "ok"}}}
	}

	for name, c := range map[string][]telemetry.Snapshot{
		"after a report":  {at(0, 0, nil), at(2000, 500, nil), at(2200, 0, new(0.1))},
		"before a report": {at(0, 0, nil), at(1950, 0, new(0.1)), at(2000, 500, new(0.1))},
	} {
		var w firstWindow
		for i, s := range c {
			shown, over := w.over(s)
			require.Equal(t, i == len(c)-1, over, name)
			if over {
				require.EqualValues(t, 500, shown.Links[0].Requests.Latest.Sent, name)
				require.NotNil(t, shown.Nodes[0].CPU, name)
			}
		}
	}
}
