package replay

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

func curves(t *testing.T) []Subject {
	all, err := Curves(t.Context())
	require.NoError(t, err)
	return all
}

func TestEveryCurveIsRecorded(t *testing.T) {
	for _, s := range curves(t) {
		assert.NoError(t, s.RequireCurrentCurve(t.Context()))
	}
}

func TestTheCardOfEveryCurveFitsALesson(t *testing.T) {
	for _, s := range subjects(t) {
		s = opened(t, s)
		shown, err := builtin.Curves(s.Opened.Format)
		require.NoError(t, err, s.Lab)
		if len(shown) == 0 || !s.IsLesson() {
			continue
		}

		frames, err := s.CurveFrames(t.Context(), loaded(t, s))
		require.NoError(t, err)
		for i, r := range shown {
			text, err := frames[i].Text(t.Context(), s.Lab)
			require.NoError(t, err)
			assert.Contains(t, text, r.Note())
			assert.Contains(t, strings.Join(strings.Fields(text), " "), r.Conclusion)

			for _, f := range r.Figures {
				assert.Empty(t, curve.Remarks(f), "a lesson's curve has all of its points")
				assert.Contains(t, text, f.Title)
				assert.Contains(t, text, f.Parameter)
				for _, l := range f.Lines {
					assert.Contains(t, text, l.Name)
				}
			}
		}
	}
}

const overload = `version: 1
title: Overload
lab: deadlines
phases: [{name: calm, for: 6s}, {name: rush, for: 6s, traffic: [{rate: 30}]}]
figures:
  - title: Goodput
    parameter: load
    lines: [{name: measured, value: succeeded, at: {calm: 10, rush: 30}}, {name: ideal, formula: x}]
compare: [{name: plain}, {name: better, variant: deadline}]
`

// replaceIn changes the first occurrence of a text in a file.
func replaceIn(t *testing.T, file, old, replacement string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), old)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), old, replacement, 1)), 0o644))
}

func TestACurveIsOutdatedOnlyByWhatCanChangeItsNumbers(t *testing.T) {
	for _, c := range []struct{ file, old, new, why string }{
		{"overload.yaml", "rate: 30", "rate: 40", "the scenario changed"},
		{"overload.yaml", ", variant: deadline", "", "the scenario changed"},
		{"overload.yaml", "value: succeeded", "value: p99", "p99 was not recorded during calm"},
		{"compose.yaml", "services:", "x-more: 1\nservices:", "compose.yaml changed"},
		{"lab.yaml", "  deadline:\n", "  deadline:\n    more: 1\n", "lab.yaml"},
		{"overload.yaml", "title: Overload", "title: Too much\nexpect: [errors < 1%]", ""},
		{"overload.yaml", "title: Goodput", "title: Successes", ""},
		{"overload.yaml", "name: better", "name: with a deadline", ""},
		{"overload.yaml", "formula: x", "formula: x / 2", ""},
		{"lab.yaml", "succeeded{workload=users} > 8/s", "succeeded{workload=users} > 7/s", ""},
	} {
		t.Run(c.new, func(t *testing.T) {
			s := copied(t, "deadlines")
			s.Scenario = filepath.Join(t.TempDir(), "overload.yaml")
			require.NoError(t, os.WriteFile(s.Scenario, []byte(overload), 0o644))
			s.Opened = opened(t, named(t, "deadlines")).Opened

			sources, err := s.Sources(t.Context())
			require.NoError(t, err)
			values := curve.Values{"succeeded": {"calm": new(10.0), "rush": nil}}
			measured := curve.Measurements{Sources: sources, Designs: []curve.Values{values, values}}

			file := filepath.Join(s.Dir, c.file)
			if c.file == "overload.yaml" {
				file = s.Scenario
			}
			replaceIn(t, file, c.old, c.new)

			err = s.requireCurrentMeasurements(t.Context(), measured)
			if c.why == "" {
				require.NoError(t, err)
				return
			}
			assert.ErrorContains(t, err, c.why)
			assert.ErrorContains(t, err, "make record LABS=deadlines.curve-overload")
		})
	}
}

func TestAStepWithACurveDoesNotOutdateItsLesson(t *testing.T) {
	s := copied(t, "sharded-redis")
	replaceIn(t, filepath.Join(s.Dir, "lab.yaml"), "\nlesson:\n",
		"\nlesson:\n  - {show: A curve, scenario: leaf-count, figures: [Any], conclusion: It turns.}\n")
	require.NoError(t, checkCurrent(t, s, shared(t, "sharded-redis")))
}

func TestOnlyLiveRunsOfTodaysScenarioThatPassAreStored(t *testing.T) {
	today := func(text string) *script.Scenario {
		s, err := script.Decode("overload.yaml", []byte(text))
		require.NoError(t, err)
		return s
	}
	plain, better := record.Record{Script: overload}, record.Record{Script: overload, Variant: "deadline"}
	interrupted := better
	interrupted.Interrupted = true

	measured, err := measure(today(overload), []record.Record{plain, better})
	require.NoError(t, err)
	assert.Equal(t, curve.Values{"succeeded": {"calm": nil, "rush": nil}}, measured.Designs[1], "unknown, not 0")

	for _, c := range []struct {
		scenario string
		runs     []record.Record
		why      string
	}{
		{overload, []record.Record{plain}, "2 designs, but there are 1 runs"},
		{overload, []record.Record{better, plain}, "other phases, workloads or variants"},
		{overload, []record.Record{{}, better}, "no run on a live lab"},
		{overload, []record.Record{plain, interrupted}, `its verdict is "unknown"`},
		{strings.Replace(overload, "6s", "9s", 1), []record.Record{plain, better}, "other phases"},
		{overload + "expect: [errors < 1%]\n", []record.Record{plain, better}, "errors < 1%: measured nothing"},
	} {
		_, err := measure(today(c.scenario), c.runs)
		assert.ErrorContains(t, err, c.why)
	}
}
