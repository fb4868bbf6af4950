package exercise

import (
	"context"
	"fmt"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/trial"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *sandbox }
)

// killTask is a task whose check holds while a third of the requests fail, unless it allows fewer errors.
func killTask(errors string) format.Exercise {
	steps := []format.Step{{Inject: []string{"kill", "db"}}, {Wait: workload.Duration(8 * time.Second)}}
	survives := format.Check{Steps: steps, Expect: "errors < " + errors, Window: workload.Duration(3 * time.Second)}
	return format.Exercise{ID: "survive", Points: 3, Do: &format.Do{Checks: []format.Check{survives}}}
}

func TestExercisesKeepTheContractOfTrials(t *testing.T) {
	edit := killTask("50%")
	edit.Edit, edit.Do = &format.Edit{Checks: edit.Do.Checks}, nil

	for name, ex := range map[string]format.Exercise{"do": killTask("50%"), "edit": edit, "predict": number()} {
		t.Run(name, func(t *testing.T) {
			trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
				fake := &sandbox{}
				around := disturbed{lab.Around(fake, fake.Snapshots), inner{fake}}
				evidence, err := Collect(t.Context(), around, ex, "33", Options{Folder: fstest.MapFS{}})
				if err != nil {
					return expect.Unknown, err.Error()
				}

				result := Grade(ex, evidence)
				require.Equal(t, result.Passed(), result.Points > 0)
				return result.Verdict, fmt.Sprint(result.Checks, result.Strain)
			})
		})
	}
}

// meddled returns the result of an attempt during which the learner does something after five seconds.
func meddled(t *testing.T, ex format.Exercise, meddle func(context.Context, *sandbox)) (r Result, e Evidence) {
	synctest.Test(t, func(t *testing.T) {
		lab := &sandbox{}
		defer time.AfterFunc(5*time.Second, func() { meddle(t.Context(), lab) }).Stop()

		var err error
		e, err = Collect(t.Context(), lab, ex, "", Options{})
		require.NoError(t, err)
	})
	return Grade(ex, e), e
}

func TestALearnerWhoHealsTheFaultEarnsNothingFromThatCheckOn(t *testing.T) {
	ex := killTask("10%")
	ex.Do.Checks = append(ex.Do.Checks, format.Check{Expect: "errors < 10%"})

	untouched, _ := meddled(t, ex, func(context.Context, *sandbox) {})
	require.Equal(t, expect.Fails, untouched.Verdict)

	result, evidence := meddled(t, ex, func(ctx context.Context, lab *sandbox) { _ = lab.HealAll(ctx) })
	require.Equal(t, expect.Unknown, result.Verdict)
	require.Zero(t, result.Points)
	require.Equal(t, StrainDisturbed, result.Strain)
	require.Equal(t, "the fault kill db ended before the measurement did", result.Checks[0].Why)
	require.Equal(t, trial.Ended, evidence.Checks[0].Spoilt)
}

func TestTheLearnersOwnFaultDoesNotSpoilATaskThatOnlyLooks(t *testing.T) {
	waits := format.Check{Expect: "errors > 20%", Within: workload.Duration(time.Minute)}
	ex := format.Exercise{ID: "break", Points: 1, Do: &format.Do{Checks: []format.Check{waits}}}

	result, _ := meddled(t, ex, func(ctx context.Context, lab *sandbox) {
		_, _ = lab.Inject(ctx, fault.Spec{Kind: "kill", Targets: []string{"db"}})
	})

	require.Equal(t, expect.Holds, result.Verdict, "%+v", result.Checks)
}

func TestTheProgressOfASlowAttemptNamesTheBusyMachine(t *testing.T) {
	for waited, isNamed := range map[float64]bool{0.006: false, 0.2: true} {
		var line string
		say := &narrator{tell: func(a activity.Activity) { line = a.Text }}
		say.watchLoad(telemetry.Snapshot{Waited: waited})

		say.doing("restoring the lab")

		require.Equal(t, isNamed, line == "restoring the lab (the machine is busy)", line)
	}
}
