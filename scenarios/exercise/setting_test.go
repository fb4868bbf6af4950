package exercise

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAQuestionIsAboutTheSolutionThatItNeeds(t *testing.T) {
	edit, question, later := format.Exercise{ID: "ring", Edit: &format.Edit{}}, number(), number()
	later.Needs, later.Variant = []string{"share", "ring"}, "cloud"
	all := []format.Exercise{question, edit, later}
	require.Equal(t, Setting{}, SettingOf(question, all))
	require.Equal(t, Setting{Variant: "cloud", Solution: "ring"}, SettingOf(later, all))
	edit.Needs = []string{"ring"}
	require.Equal(t, Setting{}, SettingOf(edit, all), "a task changes the files itself")
}

func TestAWrongAnswerDoesNotShowTheRightOne(t *testing.T) {
	ex := number()
	wrong := attempt(t, &sandbox{}, ex, "50", Options{})
	require.NotEmpty(t, wrong.Checks[0].Measured, "instructors see it")
	shown := wrong.WithoutSolution(ex)
	require.Empty(t, shown.Checks[0].Measured)
	require.Empty(t, shown.Checks[0].Expected)
	require.NotEmpty(t, wrong.Checks[0].Measured, "the original stays as it is")
	right := attempt(t, &sandbox{}, ex, "33", Options{})
	require.Equal(t, right, right.WithoutSolution(ex))
	failed := attempt(t, &sandbox{}, task(), "", Options{})
	require.Equal(t, failed, failed.WithoutSolution(task()), "a task shows what is missing")
}

func TestWhatIsInTheWayOfATaskIsNamed(t *testing.T) {
	ex := task()
	require.Empty(t, Obstacles(ex, "", nil))
	require.Equal(t, []string{"the lab is running its variant fencing", "active faults: kill redis-2"},
		Obstacles(ex, "fencing", []telemetry.Fault{{Kind: "kill", Target: "redis-2"}}))
	ex.Variant = "cloud"
	require.Empty(t, Obstacles(ex, "cloud", nil))
	require.Equal(t, []string{"the task is about the variant cloud, which is not running"}, Obstacles(ex, "", nil))
}

func TestAChangedSolutionIsNoticed(t *testing.T) {
	ex := format.Exercise{ID: "edit", Edit: &format.Edit{Files: []string{"proxy.yml"}, Checks: []format.Check{{Text: "on", File: &format.FileCheck{Path: "proxy.yml", Match: "on"}}}}}
	folder := fstest.MapFS{"proxy.yml": {Data: []byte("on")}, "other": {Data: []byte("a")}}
	lab := &sandbox{faults: []telemetry.Fault{{ID: "mine"}}}
	evidence, err := Collect(t.Context(), lab, ex, "", Options{Folder: folder})
	require.NoError(t, err)
	require.Equal(t, []string{"heal", "restore"}, lab.said, "earlier faults and traffic do not disturb the checks")
	folder["other"] = &fstest.MapFile{Data: []byte("b")}
	require.Empty(t, evidence.SolutionChanged(folder))
	folder["proxy.yml"] = &fstest.MapFile{Data: []byte("on ")}
	require.Equal(t, []string{"proxy.yml"}, evidence.SolutionChanged(folder))
	require.Equal(t, []string{"proxy.yml"}, evidence.SolutionChanged(fstest.MapFS{}))
}

func TestTheFormOfAnAnswerIsDescribed(t *testing.T) {
	low, high := 0.0, 100.0
	ex := number()
	ex.Predict.Number.Min, ex.Predict.Number.Max = &low, &high
	require.Equal(t, "Answer with a percentage from 0 to 100.", Form(ex))
	ex.Predict.Number.Unit, ex.Predict.Number.Max = "ms", nil
	require.Equal(t, "Answer with a number (ms).", Form(ex))
	require.Equal(t, "Answer with a or b.", Form(choice()))
	require.Empty(t, Form(task()))
}
