package mechanism

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

func TestAHeldPictureComparesWithTheTimeBeforeTheFault(t *testing.T) {
	snapshots := run(120, func(second int, s *telemetry.Snapshot) {
		keys := 10.0 // while the step is set up
		switch {
		case second > 110:
			keys = 900
		case second > 40:
			keys = 300
		case second > 20:
			keys = 100
		}
		s.Nodes = []telemetry.Node{node("a", "keys", 100), node("b", "keys", keys)}
	})
	found := moment.Found{Mark: "b", Before: snapshots[40].Time, At: snapshots[119].Time}
	found.From = found.Before.Add(-moment.LeadIn)
	held := func(declared format.View) []string {
		view := New(declared)
		view.At(snapshots) // the live picture of the same time must not be reused
		p := view.Held(snapshots, found)
		canvas := cell.New(80, p.Rows)
		p.Draw(canvas.All())
		return strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n")
	}
	assert.Regexp(t, `a 50 %.*b 50 %.*before`, held(shares)[0])
	found.Mark = "keys"
	named := format.View{Widget: format.WidgetShares,
		Series: []format.Series{{Value: "stat:keys", Row: "keys", Part: "{node}"}}}
	assert.Regexp(t, `^▶keys .*b 90 %`, held(named)[1], "not the earlier bar")
	found.Mark = "b"
	assert.Regexp(t, `^▶b .* 900 *$`, held(levels)[1], "a result has no arrows")
	lanes := held(owners)
	assert.Regexp(t, `^ a `, lanes[0])
	assert.Regexp(t, `^▶b `, lanes[1])
	assert.Regexp(t, `85 s ago`, lanes[2])
}
