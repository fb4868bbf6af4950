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
			if w.over(s) {
				break
			}
		}
		require.Equal(t, c.shown, at, name)
	}
}
