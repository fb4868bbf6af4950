package mechanism

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var (
	queue = format.View{Widget: format.WidgetLevels, Draw: drawHistory,
		Series: []format.Series{{Value: "stat:keys", Row: "queue", Limit: 400}}}
	steps = format.View{Widget: format.WidgetLevels, Draw: drawCells,
		Tones:  map[string]string{"done": "good", "due": "warn"},
		Series: []format.Series{{Value: "stat:step", Row: "maps", Run: "{run}", Key: "{step}", Part: "{state}"}}}
	items = format.View{Widget: format.WidgetLevels, Draw: drawCells,
		Series: []format.Series{{Value: "stat:keys", Row: "{node}", Part: "busy"}}}
)

func TestAHistoryShowsAnAmountWithItsLimit(t *testing.T) {
	snapshots := run(40, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("web", "keys", float64(min(max(second-10, 0)*30, 393)))}
		if second >= 35 {
			s.Nodes[0] = down("web")
		}
	})
	p := New(queue).At(snapshots[:35])
	canvas := canvasOf(p, p.Rows)
	assert.Regexp(t, `^ queue +_+▁*▂+▃+▄+▅+▆+▇+ 393 of 400\n`, textOf(canvas))
	assert.Equal(t, cell.Bad, styleOf(t, canvas, "393").FG)
	assert.NotEqual(t, cell.Bad, styleOf(t, canvas, "▄").FG)
	assert.Regexp(t, `^ queue ╌ limit 400 ╌+[▁-▇]+╌+ 393 of 400\n.*░█+\n.*░█+\n`, textOf(canvasOf(p, p.Tallest)),
		"it uses more room")
	assert.Regexp(t, `▇+✗+ web down\n|▇+✗ ?web down`, textOf(canvasOf(New(queue).At(snapshots), p.Rows)))
}

func TestCurvesWithTheSameUnitShareTheirScale(t *testing.T) {
	declared := format.View{Widget: format.WidgetLevels, Draw: drawHistory, Series: []format.Series{
		{Value: "stat:keys{node=a|b}", Row: "{node}"}, {Value: "stat:keys{node=c}", Row: "c", Unit: "jobs"}}}
	lines := drawn(declared, run(20, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", float64(100*(1-second/15))), node("b", "keys", 5),
			node("c", "keys", 5)}
	}))
	assert.Regexp(t, `a +▇+_+ 0, peak 100$`, lines[0])
	assert.Regexp(t, `b +▁+ 5$`, lines[1])
	assert.Regexp(t, `c +▇+ 5 jobs$`, lines[2])
}

func stepsOf(run string, states ...string) (all []telemetry.Series) {
	for step, state := range states {
		labels := map[string]string{"run": run, "step": fmt.Sprint(step), "state": state}
		all = append(all, telemetry.Series{Name: "step", Labels: labels, Value: 1})
	}
	return all
}

func TestAFinishedRunStaysBesideTheNextOne(t *testing.T) {
	snapshots := run(20, func(second int, s *telemetry.Snapshot) {
		third := map[bool]string{false: "due", true: "done"}[second >= 10]
		s.Nodes = []telemetry.Node{{Name: "coordinator",
			Series: append(stepsOf("run-9", "done", "done", "done"), stepsOf("run-10", "done", "due", third)...)}}
	})
	lines := drawn(steps, snapshots[:11])
	assert.Regexp(t, `run-9: finished ✓ +run-10: 2 of 3 done`, lines[0])
	assert.Regexp(t, `maps (━+ +){4}▒ due ▒+ ▄+$`, lines[1], "the last step has just changed")
	assert.Regexp(t, `▒ due ▒+ ━+$`, drawn(steps, snapshots)[1], "it keeps its place, and calms down")
}

func TestCellsCountThingsWithoutKeys(t *testing.T) {
	counted := func(things float64) []string {
		return drawn(items, run(9, func(_ int, s *telemetry.Snapshot) {
			s.Nodes = []telemetry.Node{node("a", "keys", things), node("b", "keys", 2)}
		}))
	}
	lines := counted(5)
	assert.Equal(t, []int{5, 2}, []int{strings.Count(lines[0], "━━━"), strings.Count(lines[1], "━━━")})
	lines = counted(500)
	assert.Regexp(t, ` 500$`, lines[0])
	assert.Contains(t, lines[2], "several items per cell")
}

func TestTroubleThatIsOverHasNoStrongColour(t *testing.T) {
	declared := format.View{Widget: format.WidgetShares, Tones: map[string]string{"lost": "bad", "kept": "good"},
		Series: []format.Series{{Value: "stat:keys", Part: "{node}"}}}
	snapshots := run(30, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("kept", "keys", 42), node("lost", "keys", float64(58*(1-second/15)))}
	})

	assert.Equal(t, cell.Bad, styleOf(t, canvasOf(New(declared).At(snapshots[:10]), 3), "lost 58 %").FG)
	assert.Equal(t, cell.Dim, styleOf(t, canvasOf(New(declared).At(snapshots), 3), "lost 58 %").FG)
}
