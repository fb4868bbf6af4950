package lessonrun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestTheChartOfAPredictionFollowsTheFigureInTheUnitOfTheQuestion(t *testing.T) {
	figure := figureOf(format.Measure{Value: "avg(stat:busy{node=db})", Scale: 100})
	var all []telemetry.Snapshot
	hear := func(busy float64) float64 {
		for range 10 {
			all = append(all, telemetry.Snapshot{Time: time.Unix(int64(len(all)), 0),
				Nodes: []telemetry.Node{{Name: "db", Stats: map[string]float64{"busy": busy}}}})
		}
		v, ok := figure(all)
		require.True(t, ok)
		return v
	}
	require.InDelta(t, 10, hear(0.1), 0.01)
	require.InDelta(t, 90, hear(0.9), 0.01)
	require.Nil(t, figureOf(format.Measure{Command: &format.Command{}}))
}
