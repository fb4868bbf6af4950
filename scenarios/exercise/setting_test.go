package exercise

import (
	"context"
	"iter"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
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

// strained is a sandbox on a busy machine.
type strained struct {
	sandbox
	calm time.Time // from when it is idle; zero means never
}

func (s *strained) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for snapshot, err := range s.sandbox.Snapshots(ctx) {
			busy := 0.98
			if !s.calm.IsZero() && snapshot.Time.After(s.calm) {
				busy = 0.1
			}
			snapshot.Busy = &busy
			if !yield(snapshot, err) {
				return
			}
		}
	}
}

func TestABusyMachineIsAlsoNoticedIfACommandMeasures(t *testing.T) {
	ex := number()
	ex.Predict.Number.Measure = format.Measure{Settle: workload.Duration(3 * time.Second), Command: &format.Command{Node: "redis-1", Run: []string{"redis-cli", "dbsize"}}}
	synctest.Test(t, func(t *testing.T) {
		evidence, err := Collect(t.Context(), &strained{sandbox: sandbox{keys: 20}}, ex, "20", Options{})
		require.NoError(t, err)
		result := Grade(ex, evidence)
		require.Equal(t, expect.Holds, result.Verdict)
		require.Contains(t, result.Strain, "98 %")
		require.Empty(t, evidence.Measure.Snapshots, "the evidence stays small")
	})
}

func TestABusyMachineIsNoticedDuringStepsAndQuickCommands(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := number()
		ex.Predict.Number.Measure.Steps = []format.Step{{Wait: workload.Duration(4 * time.Second)}}
		evidence, err := Collect(t.Context(), &strained{calm: time.Now().Add(6 * time.Second)}, ex, "20", Options{})
		require.NoError(t, err)
		require.Empty(t, expect.Strain(evidence.Measure.Snapshots), "the window was quiet")
		require.Contains(t, Grade(ex, evidence).Strain, expect.StrainMark)

		ex = task()
		ex.Do.Checks = ex.Do.Checks[1:]
		evidence, err = Collect(t.Context(), &strained{}, ex, "", Options{})
		require.NoError(t, err)
		require.Contains(t, Grade(ex, evidence).Strain, expect.StrainMark)
		require.Equal(t, expect.Fails, Grade(ex, evidence).Verdict, "the load does not change a grade")
	})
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
