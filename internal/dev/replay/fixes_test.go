package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// showsItsResult compares the card of a task with the verdicts on its check, and on the earlier question.
func showsItsResult(t *testing.T, step moment.Step, verdicts map[string][]exercise.Check, drawn string) {
	r := step.Result
	if asked := verdicts[r.Before]; asked != nil {
		assert.Equal(t, asked[0].Measured, valueOn(t, drawn, r.Baseline))
	}

	own := valueOn(t, drawn, r.Label)
	if r.Count == "" { // the verdict on a history has several numbers
		checked := numberIn(t, verdicts[step.Name][r.Check-1].Measured, `([\d.]+)`)
		assert.Equal(t, card.Number(card.WithFix, r.Label, numfmt.Rounded(checked), r.Unit).Text, own)
	}
}

// showsItsTables checks that each step with an experiment ends with all of its designs, and that no line is cut.
func showsItsTables(t *testing.T, s Subject, transcript Transcript) {
	for _, step := range moment.StepsOf(s.Opened.Format) {
		if step.Comparison == nil {
			continue
		}
		at := slices.IndexFunc(transcript.Frames, func(f Frame) bool { return f.Lesson && f.Step.Name == step.Name })
		require.GreaterOrEqual(t, at, 0, "%s has no card", step.Name)
		drawn := transcript.Screens[at]

		e := step.Comparison.Recorded.Experiment
		assert.Contains(t, drawn, experiment.Heading(e, true))
		for _, d := range e.Designs {
			assert.Regexp(t, `(?m)^  `+regexp.QuoteMeta(d.Label)+` .*\d.* `+verdictOf(d), drawn)
		}
		for _, sentence := range []string{step.Comparison.Conclusion, e.Condition, experiment.UnmeasuredPrice(e)} {
			assert.Contains(t, strings.Join(strings.Fields(drawn), " "), sentence)
		}
	}
}

// verdictOf returns a pattern for the words that follow from a design's claims. That of the control matches any.
func verdictOf(d format.Candidate) string {
	switch pays := d.Costs == format.CostMore; {
	case d.Should == "":
		return ""
	case d.Should == format.EffectHelp && pays:
		return "a trade-off"
	case d.Should == format.EffectHelp:
		return "better"
	case d.Should == format.EffectHarm, pays:
		return "worse"
	}
	return `(no clear difference|worse( elsewhere)?:\s+\S)` // a guardrail must name its harm
}

func TestTheCardOfAFixShowsWhatTheFixIsAbout(t *testing.T) {
	for _, c := range []struct{ lab, step, want string }{
		{"caching-layer", "grace",
			`over 100ms.*add a cache +▇+ \d+ %.*serve stale pages +0 % +▇+ 2s +a trade-off`},
		{"kafka-pubsub", "three-copies",
			`failed clicks.*one replica of clicks +▇+ \d+ of .*` +
				`replicate the clicks +▇+ \d+ of \S+ +▇+ [\d.]+s +a trade-off`},
		{"hot-shard", "cool-it", `split the shard +▇+ [\d.]+s +no clear difference.*One more machine`},
		{"rate-limiting", "Without a limit", `polite requests over 250ms.*no limit +▇+ 100 %.*token bucket +0 %`},
		{"etcd-cluster", "faster", `timeout of 3 s: [3-6]\d{3} ms.*timeout of 1 s: (\d{3}|[12]\d{3}) ms`},
		{"service-broker", "patience", `failover.*five failed checks: 5 s.*eleven checks: 11 s`},
		{"signup-flow", "in-order", `shard at random +▇+ [1-9]\d+ .*shard by user +0 .* better`},
		{"event-patterns", "The stage comes back", `splitter`},
	} {
		t.Run(c.lab, func(t *testing.T) {
			drawn := lessonOf(t, c.lab).held(t, c.step)
			assert.Regexp(t, "(?s)"+c.want, drawn)
			assert.NotContains(t, drawn, "the fix")
		})
	}
}

func TestAReleasedCureStillComparesItsTwoMoments(t *testing.T) {
	lab, err := labs.Open(t.Context(), "reduce-count", labs.Options{})
	require.NoError(t, err)
	at := slices.IndexFunc(lab.Format.Lesson, func(s format.LessonStep) bool { return s.Exercise == "combine" })
	fix := &lab.Format.Lesson[at]
	fix.Fixes, fix.Experiment = "", ""
	fix.Moment.Cure = &format.Cure{Of: "combiner", Figure: "map output", Value: "stat:reduce_map_bytes", Unit: "B"}

	p := lessonOf(t, lab.Slug)
	p.steps = p.Played(builtin.StepsOf(t.Context(), lab))
	assert.Equal(t, "combiner", p.step(t, "combine").Fixes)
	assert.Regexp(t, `without the fix: 5.6 MB\n  ▇{96}\n\n  with the fix: 479 kB\n  ▇{9}·`, p.held(t, "combine"))
}

func TestTheMomentOfReduceCountIsTheRunOfTheRightScript(t *testing.T) {
	r, err := opened(t, named(t, "reduce-count")).Load(t.Context())
	require.NoError(t, err)
	p := playedFrom(t, "reduce-count", r)

	const wrongScript = 645455 // what `uniq -c` writes
	each(&p.Snapshots, func(stats *map[string]float64) {
		if bytes := (*stats)["reduce_map_bytes"]; 0 < bytes && bytes < wrongScript {
			(*stats)["reduce_map_bytes"] = wrongScript
		}
	})

	for _, step := range p.Played([]moment.Step{p.step(t, "combine").Step}) {
		assert.Nil(t, step.Found, step.Name)
	}
}

func TestAChangedExperimentGetsNoRecordedRows(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)

	e := lab.Format.Experiments[0]
	e.Label = "lose a shard"
	assert.Len(t, builtin.Table(t.Context(), lab, e).Trials, 2)

	e.Steps = nil
	assert.Empty(t, builtin.Table(t.Context(), lab, e).Trials)
}
