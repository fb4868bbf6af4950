package mechanism

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAViewConvertsToItsUnit(t *testing.T) {
	snapshots := run(10, func(_ int, s *telemetry.Snapshot) {
		s.Traffic = []telemetry.Traffic{{Latency: telemetry.Latency{Count: 20, P99: 0.04}}}
		s.Nodes = []telemetry.Node{node("a", "gap_ms", 70)}
	})
	for want, view := range map[string]format.View{
		`40(\.0)?ms of 200ms`: {Draw: "history", Series: []format.Series{{Value: "p99", Unit: "ms", Limit: 200}}},
		`40(\.0)?ms`:          {Unit: "ms", Series: []format.Series{{Value: "p99"}}},
		`70 ms`:               {Unit: "ms", Series: []format.Series{{Value: "stat:gap_ms"}}},
	} {
		view.Widget, view.Series[0].Row = format.WidgetLevels, "slowest"
		require.Regexp(t, want, strings.Join(drawn(view, snapshots), "\n"))
	}
}
