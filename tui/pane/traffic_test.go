package pane_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

func TestTheLatencyChartStaysWhenAFaultBegins(t *testing.T) {
	lab, d := watched(synth.ShardedRedis(), 40)
	check := func() {
		for height := 9; height < 20; height++ {
			frame := draw(80, height, func(r cell.Region) { pane.Traffic(r, d, "kv") })
			require.Regexp(t, `(?s)\dms┤.*log scale`, frame)
			require.NotContains(t, regexp.MustCompile(`.*kill.*`).FindString(frame), "┤", "no name covers a curve")
		}
	}

	check()
	lab.Kill("redis-2")
	for range 10 {
		d.Snapshot = lab.Next()
		d.History.Add(d.Snapshot)
	}
	check()
}
