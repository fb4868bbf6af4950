package step

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// play returns the record of some phases, and their events with their times.
func play(ctx context.Context, r *Runner, phases ...script.Phase) (played record.Record, events []string) {
	played.Start = time.Now()
	r.Play(ctx, phases, nil, &played, func(e Event) {
		events = append(events, fmt.Sprintf("%v %s %s: %s", time.Since(played.Start), e.Phase, e.Kind, e.Text))
	})
	return played, events
}

func at(n int, s Step) Step {
	s.At = seconds(n)
	return s
}

func TestAScenarioIsPlayedAndRecordedOnTime(t *testing.T) {
	lab := func(elapsed time.Duration) *telemetry.Snapshot {
		s := scripted.FailingBetween(4*second, 8*second)(elapsed)
		if s.Traffic[0].Failed > 0 {
			s.Faults = []telemetry.Fault{{ID: "f1"}}
		}
		return s
	}
	withLab(t, lab, func(t *testing.T, r *Runner, _ *fakeLab) {
		played, events := play(t.Context(), r,
			script.Phase{Name: "calm", For: seconds(3), Traffic: []script.Traffic{*faster.Traffic}},
			script.Phase{Name: "down", For: seconds(60), Until: "errors < 5% for 1s", Steps: []Step{
				at(1, inject("kill a b --random")), {Wait: seconds(2)}, at(2, Step{Name: "fix", Heal: "all"}),
			}})
		assert.Equal(t, []string{
			"0s calm phase: 3s", "0s calm step: " + faster.Words(), "3s down phase: 1m0s",
			"4s down step: kill a b (drawn)", "6s down step: wait 2s", "6s down step: heal all",
			"9s down phase: over: errors < 5% for 1s",
		}, events)
		assert.Equal(t, []record.Phase{
			{Name: "calm", End: 3 * second}, {Name: "down", Start: 3 * second, End: 9 * second},
		}, played.Phases)
		assert.Equal(t, []record.Step{
			{Phase: "down", Kind: "fault", Text: "kill a b (drawn)", State: record.Done, At: 4 * second, Fault: "f2"},
			{Phase: "down", Kind: "wait", Text: "wait 2s", State: record.Done, At: 4 * second, Took: 2 * second},
			{Name: "fix", Phase: "down", Kind: "heal", Text: "heal all", State: record.Done, At: 6 * second},
		}, played.Steps[1:])
		assert.Equal(t, 9*second, played.End.Sub(played.Start))
		assert.Len(t, played.Snapshots, 18)
		assert.Len(t, played.Faults, 1)
		assert.Empty(t, played.Error)
	})
}

func TestARecordEndsWithTheSnapshotThatCoversItsLastMoment(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, _ *fakeLab) {
		played, _ := play(t.Context(), r, script.Phase{For: seconds(2) + 1})
		assert.Equal(t, 2*second+scripted.Interval, played.End.Sub(played.Start))
	})
}

func TestARecordShowsHowItsLastRequestsEnded(t *testing.T) {
	slow := func(elapsed time.Duration) *telemetry.Snapshot {
		s := scripted.Healthy(elapsed)
		if elapsed < 5*second {
			s.Traffic[0].InFlight = 1
		}
		return s
	}
	withLab(t, slow, func(t *testing.T, r *Runner, _ *fakeLab) {
		played, _ := play(t.Context(), r, script.Phase{For: seconds(2)})
		assert.Equal(t, 2*second, played.End.Sub(played.Start))
		assert.Equal(t, 5*second, played.Snapshots[len(played.Snapshots)-1].Time.Sub(played.Start))
	})
}

func TestAStepWhoseConditionIsNotMetIsSkipped(t *testing.T) {
	const never = "achieved > 900/s"
	for name, c := range map[string]struct {
		when       string
		within     int
		at         time.Duration
		state, why string
	}{
		"met":             {"errors > 50%", 0, 4*second + scripted.Interval, record.Done, ""},
		"too late":        {"errors > 50%", 2, 2 * second, record.Skipped, "the condition was not met within 2s"},
		"never":           {never, 0, 10 * second, record.Skipped, "the phase ended"},
		"a shorter phase": {never, 20, 10 * second, record.Skipped, "the phase ended"},
	} {
		withLab(t, scripted.FailingBetween(4*second, time.Hour), func(t *testing.T, r *Runner, lab *fakeLab) {
			s := Step{When: c.when, Within: seconds(c.within), Inject: []string{"kill", "a"}}
			played, events := play(t.Context(), r, script.Phase{Name: "only", For: seconds(10), Steps: []Step{s}})
			assert.Contains(t, events, "0s only wait: "+c.when, name)
			require.Len(t, played.Steps, 1, name)
			got := played.Steps[0]
			assert.Equal(t, []any{c.at, c.state, c.why, s.Words()}, []any{got.At, got.State, got.Error, got.Text}, name)
			assert.Equal(t, c.state == record.Done, len(lab.changes) > 0, name)
		})
	}
}

func TestARecordHasAFailedStepWithTheEndOfItsOutput(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		kept := strings.Repeat("x", 1999)
		lab.Nodes = *scripted.Printing("a"+kept, "ab"+kept, "aä"+kept)
		lab.errs = map[string]error{"kill": errEngine}
		steps := []Step{{Run: ping}, {Run: ping}, {Run: ping}, inject("kill --random")}
		played, _ := play(t.Context(), r, script.Phase{For: seconds(1), Steps: steps})
		for i, want := range []string{"a" + kept, "…b" + kept, "…" + kept, ""} {
			assert.Equal(t, record.Failed, played.Steps[i].State)
			assert.Equal(t, want, played.Steps[i].Output)
		}
		assert.Equal(t, "the output does not match PONG", played.Steps[0].Error)
	})
}

func TestARecordSaysWhyItIsIncomplete(t *testing.T) {
	first := script.Phase{For: seconds(10), Steps: []Step{{Wait: seconds(5)}, at(6, inject("kill a"))}}
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		ctx, cancel := context.WithTimeoutCause(t.Context(), 3*second, errors.New("interrupted"))
		defer cancel()
		played, _ := play(ctx, r, first, script.Phase{For: seconds(10)})
		assert.True(t, played.Interrupted)
		assert.Equal(t, "interrupted", played.Error)
		assert.Len(t, played.Phases, 1)
		assert.Empty(t, played.Steps, "an interrupted step has not failed")
		assert.Empty(t, lab.changes)
	})
	withLab(t, scripted.Script(scripted.Healthy).LostAfter(3*second), func(t *testing.T, r *Runner, _ *fakeLab) {
		played, _ := play(t.Context(), r, first)
		assert.False(t, played.Interrupted)
		assert.Contains(t, played.Error, "lost the lab")
	})
}
