package grader

import (
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

var idle, busy = hostload.Disturbance{}, hostload.Disturbance{Typical: 0.05, Longest: 1, Stalled: 0.1}

// runningLab returns a lab that seems to run, and a question whose answer a command prints.
func runningLab(t *testing.T) (*Lab, format.Exercise) {
	t.Helper()
	home := xdg.StateHome
	xdg.StateHome = t.TempDir()
	t.Cleanup(func() { xdg.StateHome = home })
	t.Setenv("LC_ALL", "C.UTF-8")
	ex := format.Exercise{ID: "calls", Title: "Calls", Points: 4, Predict: &format.Predict{Number: &format.Number{
		Measure: format.Measure{Command: &format.Command{}}, Tolerance: format.Tolerance{Absolute: 10}}}}
	state := engine.State{Containers: []engine.Container{{Service: "web", ConfigHash: "a"}}}
	return &Lab{Lab: &labs.Lab{Slug: "shop", Source: labs.SourceCatalogue,
		Format: &format.Lab{Exercises: []format.Exercise{ex}}},
		Running: &workspace.Lab{Name: "shop", State: state}}, ex
}

func printed(output string, d hostload.Disturbance) *exercise.Sample {
	return &exercise.Sample{To: time.Now(), Ran: true, Output: output, Disturbance: d}
}

// verdict records an attempt, and returns what the learner sees.
func verdict(t *testing.T, l *Lab, ex format.Exercise, evidence exercise.Evidence) string {
	t.Helper()
	evidence.Lab, evidence.Exercise = l.Slug, ex.ID
	result, err := l.record(ex, evidence)
	require.NoError(t, err)
	var shown strings.Builder
	require.NoError(t, SayResult(console.New(nil, &shown, &shown), l, ex, Grade{Result: result, Evidence: evidence}))
	l.Done, err = l.Sheet().Load()
	require.NoError(t, err)
	return shown.String()
}

func TestAClearlyWrongAnswerCountsOnABusyMachine(t *testing.T) {
	l, ex := runningLab(t)
	shown := verdict(t, l, ex, exercise.Evidence{Answer: "35", Measure: printed("100", busy)})
	require.Contains(t, shown, "too low")
	require.NotContains(t, shown, "busy")
	require.Contains(t, verdict(t, l, ex, exercise.Evidence{Answer: "100", Measure: printed("100", busy)}), "2 of 4")
}

func TestARightPredictionShowsTheMeasurementButNoRangeOfHalfAlerts(t *testing.T) {
	l, ex := runningLab(t)
	ex.Predict.Number.Unit, ex.Predict.Number.Tolerance = "alerts", format.Tolerance{Absolute: 0.5}
	require.NotContains(t, verdict(t, l, ex, exercise.Evidence{Answer: "1", Measure: printed("0", idle)}), "measured")
	shown := verdict(t, l, ex, exercise.Evidence{Answer: "0", Measure: printed("0", idle)})
	require.Contains(t, shown, "the lab measured 0 alerts")
	require.NotContains(t, shown, "0.5")
}

func TestAPredictionStaysUntilItHasAVerdict(t *testing.T) {
	l, ex := runningLab(t)
	evidence := exercise.Evidence{Answer: "216", Measure: printed("200", busy)}
	shown := verdict(t, l, ex, evidence)
	require.Regexp(t, "(?s)your prediction: 216.*the machine was busy.*does not count as an attempt.*--reveal", shown)
	require.NotRegexp(t, "✗|too high|200", shown)
	require.Empty(t, l.Done.Of(ex.ID).Attempts)

	l.keepPrediction(ex, evidence.Answer, exercise.Grade(ex, evidence))
	var said strings.Builder
	env := labenv.Env{Console: console.New(nil, &said, &said)}
	answer := func(text string) Grade {
		result, err := attempt(t.Context(), env, l, ex, text, printed("200", idle))
		require.NoError(t, err)
		return result
	}
	require.Equal(t, "too high", answer("200").Checks[0].Why, "the learner has seen 200, but predicted 216")
	require.Contains(t, said.String(), "your prediction 216 has no verdict yet")
	require.True(t, answer("200").Passed())
}

func TestATaskThatFailsOnABusyMachineShowsItsChecks(t *testing.T) {
	l, _ := runningLab(t)
	ex := format.Exercise{ID: "task", Title: "Task", Points: 2, Do: &format.Do{Checks: []format.Check{
		{Text: "first", Command: &format.Command{Match: "yes"}},
		{Text: "second", Command: &format.Command{Match: "yes"}}}}}
	samples := func(first, second *exercise.Sample) exercise.Evidence {
		return exercise.Evidence{Checks: []exercise.Sample{*first, *second}}
	}
	shown := verdict(t, l, ex, samples(printed("no", busy), printed("no", busy)))
	require.Regexp(t, `(?s)\?  Task.*\?  first.*\?  second.*does not count`, shown)
	require.Empty(t, l.Done.Of(ex.ID).Attempts)
	require.Contains(t, verdict(t, l, ex, samples(printed("yes", busy), printed("no", busy))), "1 of 2 points")
	shown = verdict(t, l, ex, samples(printed("no", idle), printed("no", busy)))
	require.Contains(t, shown, "✗  Task", "the first check failed on an idle machine")
	require.NotContains(t, shown, "does not count")
}

func TestASecondAnswerNeedsNoMeasurement(t *testing.T) {
	l, ex := runningLab(t)
	require.Contains(t, verdict(t, l, ex, exercise.Evidence{Answer: "27", Measure: printed("216.4", idle)}), "too low")
	stored, err := os.ReadFile(note.File(l.Slug, ex.ID+".measured"))
	require.NoError(t, err)
	require.NotContains(t, string(stored), "216.4")

	for answer, want := range map[string]string{"500": "too high", "216": ""} {
		// Without a runner, nothing can be measured.
		evidence, err := collect(t.Context(), labenv.Env{}, l, ex, answer, nil)
		require.NoError(t, err)
		require.Equal(t, want, exercise.Grade(ex, evidence).Checks[0].Why)
		require.Equal(t, exercise.EvidenceVersion, evidence.Version)
	}
	evidence, _ := l.reuse(t.Context(), ex, "216")
	require.Contains(t, verdict(t, l, ex, evidence), "2 of 4 points")
	require.NoFileExists(t, note.File(l.Slug, ex.ID+".measured"))
}

func TestAMeasurementIsNotReusedIfItMayBeWrong(t *testing.T) {
	for name, change := range map[string]func(*Lab, *format.Exercise, *string){
		"same answer": func(_ *Lab, _ *format.Exercise, answer *string) { *answer = "27.0" },
		"other node":  func(l *Lab, _ *format.Exercise, _ *string) { l.Running.State.Containers[0].ConfigHash = "b" },
		"started again": func(l *Lab, _ *format.Exercise,
			_ *string) {
			l.Running.State.Containers[0].Created = time.Now()
		},
		"other steps": func(_ *Lab, ex *format.Exercise, _ *string) {
			ex.Predict.Number.Measure.Steps = []format.Step{{Heal: true}}
		},
		"spoiled": func(l *Lab, ex *format.Exercise, _ *string) {
			verdict(t, l, *ex, exercise.Evidence{Answer: "27",
				Measure: &exercise.Sample{To: time.Now(), Blunt: "kill web"}})
		},
		"busy": func(l *Lab, ex *format.Exercise, _ *string) {
			verdict(t, l, *ex, exercise.Evidence{Answer: "27", Measure: printed("200", busy)})
		},
	} {
		l, ex := runningLab(t)
		answer := "216"
		verdict(t, l, ex, exercise.Evidence{Answer: "27", Measure: printed("216", idle)})
		change(l, &ex, &answer)
		_, reused := l.reuse(t.Context(), ex, answer)
		require.False(t, reused, name)
	}
}

func TestAQuestionThatThisMachineCannotMeasureStaysOpenAndLocksNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex, next := fakelab.CountQuestion(), fakelab.PingTask()
		require.NoError(t, ex.Predict.Control.UnmarshalText([]byte("216")))
		next.Needs = []string{ex.ID}
		f := fakelab.New(t, ex, next)
		f.Prints = func() string { return "90" }
		grader := graderOf(f)
		grade, err := grader.Grade(t.Context(), ex, "90")
		require.NoError(t, err)
		require.False(t, grade.Passed())
		require.Regexp(t, `(?s)this machine has measured something else.*costs no points.*n goes on`, f.Shown.String())
		require.NotRegexp(t, "✗|216", f.Shown.String())
		require.True(t, grader.Undecided(ex))
		require.Empty(t, f.ProgressIn(t, ex).Attempts)
		l, err := grader.Exercises(t.Context())
		require.NoError(t, err)
		require.NoError(t, l.requireUnlocked(next))

		f.Prints = func() string { return "216" }
		grade, err = grader.Grade(t.Context(), ex, "216")
		require.NoError(t, err)
		require.False(t, grade.Passed() || grader.Undecided(ex), "the prediction was 90")
	})
}
