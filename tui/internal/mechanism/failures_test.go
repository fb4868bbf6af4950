package mechanism

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestEveryRowOfRequestsHasItsFailuresOnce(t *testing.T) {
	// Of 100 requests, 25 get a cached error, and 25 time out. The link to web sees only the errors.
	seen := run(5, func(_ int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{{Name: "client"}, {Name: "proxy"}, {Name: "web"}}
		s.Traffic = []telemetry.Traffic{{Workload: "users", Client: "client", Target: "http://proxy", Achieved: 100,
			Succeeded: 50, Errors: map[string]float64{"status_503": 25, "timeout": 25},
			Targets: []telemetry.TargetTraffic{{Target: "hit", Rate: 75, ErrorRate: 1.0 / 3}}}}
		counts := telemetry.Counts{Period: time.Second, Ended: 75, Failed: 25}
		s.Links = []telemetry.Link{{From: "client", To: "proxy", Observed: true},
			{From: "proxy", To: "web", Requests: &telemetry.Requests{Latest: counts}}}
	})

	for _, c := range []struct{ widget, values, want string }{
		{"shares", "succeeded", `a 50 %.* failed 50 %.* 100/s`},
		{"levels", "succeeded", `a 50/s.* failed 50/s.* 100/s`},
		{"shares", "answered", `a 50 %.* failed 25 %.*failed \(a\) 25 %.* 100/s`},
		{"shares", "answered failures", `a 50 %.* b 50 %.* 100/s`},
		{"shares", "succeeded failures{kind=timeout}", `a 50 %.* b 25 %.* failed 25 %`},
		{"shares", "outcomes{outcome=ok}", `a 50 %.* failed 50 %`},
		{"shares", "outcomes{outcome=ok} failures", `a 50 %.* b 50 %.* 100/s`},
		{"shares", "outcomes{to=web,outcome=ok}", `a 67 %.* failed 33 %`},
		{"shares", "succeeded{workload=others}", `no data`},
		{"lanes", "succeeded>0", `some fail`},
	} {
		view := format.View{Widget: c.widget, Unit: "/s"}
		for i, value := range strings.Fields(c.values) {
			view.Series = append(view.Series, format.Series{Value: value, Part: "ab"[i : i+1]})
		}
		assert.Regexp(t, c.want, drawn(view, seen)[0], c)
	}
}

func TestAStateThatStillHoldsDoesNotScrollOut(t *testing.T) {
	seen := run(200, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 1), node("b", "keys", 0), node("c", "keys", 0)}
		if second > 5 {
			s.Nodes = []telemetry.Node{{Name: "a", Phase: engine.PhasePaused}, node("b", "keys", 1), down("c")}
		}
	})

	assert.Regexp(t, `a .*paused owner.* b .* c .*down.*more than one owner`, strings.Join(drawn(owners, seen), ""))
	assert.Regexp(t, `a .*paused.* b .* c .*down`, strings.Join(drawn(levels, seen), ""))
}
