package experiments

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// measured returns a trial of 200 requests. A p90 of 0 was not measured.
func measured(design string, failed, p90 float64) experiment.Trial {
	users := experiment.Users{
		Workload: "users", Paced: true, Requests: 200, Unserved: uint64(failed), P50: p90, P75: p90, P90: p90, P99: p90,
	}
	t := experiment.Trial{Design: design, Ended: time.Unix(1, 0), Result: experiment.Result{
		Value: failed, Noise: 3 * math.Sqrt(failed), Requests: 200, Failed: uint64(failed),
		Service: &experiment.Service{Users: []experiment.Users{users}},
		Price:   &experiment.Result{Value: p90, Noise: 0.003, Requests: 200},
	}}
	if p90 == 0 {
		t.Price.Problem = "nothing was measured"
	}
	return t
}

func TestAChangeIsJudgedByWhatTheFaultHurts(t *testing.T) {
	type figures struct{ failed, p90 float64 }
	well, hung, refused, slow := figures{0, 0.002}, figures{200, 2}, figures{200, 0}, figures{0, 0.6}
	c := change{experiment: withFigures(format.Experiment{
		Designs: []format.Candidate{{Label: "main"}, {Label: workingTree, Should: format.EffectHelp}},
	}, failures, latency)}

	for name, want := range map[string]struct {
		before, healthy, after figures // healthy is the working tree without the fault
		outcome                string
		verdict                expect.Verdict
	}{
		"a fallback":              {hung, well, figures{0, 0.2}, "better", expect.Holds},
		"a comment":               {hung, well, hung, "no clear difference", expect.Fails},
		"a cache":                 {slow, well, well, "better", expect.Holds},
		"a slow fallback":         {figures{100, 0.002}, well, figures{0, 0.2}, "a trade-off", expect.Holds},
		"a restart":               {refused, well, well, "better", expect.Holds},
		"a comment, and refusals": {refused, well, refused, "no clear difference", expect.Fails},
		"a faster failure":        {hung, well, figures{200, 0.1}, "cheaper", expect.Fails},
		"failing fast":            {slow, well, figures{100, 0.002}, "a trade-off", expect.Fails},
		"a regression":            {well, well, hung, "worse", expect.Fails},
		"a harmless fault":        {well, well, well, "not compared", expect.Unknown},
		"harm on a healthy day": {
			hung, figures{60, 0.002}, well, "worse: without the fault, 60 of 200 requests fail", expect.Fails,
		},
	} {
		sideOf := func(label string, healthy, faulty figures) side {
			s := side{measured(label, healthy.failed, healthy.p90), measured(label, faulty.failed, faulty.p90)}
			s.healthy.Spared = true
			return s
		}

		got := c.judge(sideOf("main", well, want.before), sideOf(workingTree, want.healthy, want.after)).Designs[1]
		require.Equal(t, []any{want.outcome, want.verdict}, []any{got.Outcome, got.Verdict}, name)
	}
}
