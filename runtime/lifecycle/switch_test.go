package lifecycle_test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// design returns a user's project whose two fronts have a setting, and which has the options.
func design(t *testing.T, setting, options string) lifecycle.Spec {
	s := spec(t, `
services:
  store: {image: ok}
  front: {image: ok, scale: 2, labels: {setting: `+setting+`}}
  ddsctl-wire: {image: ok, network_mode: host, labels: {ddsctl.helper: wire, ddsctl.asked: "1"}}
`)
	s.Source, s.Options = "/lab", options
	return s
}

func (l life) switchTo(t *testing.T, s lifecycle.Spec) lifecycle.Result {
	result, err := l.Up(t.Context(), s, lifecycle.UpOptions{}, nil)
	require.NoError(t, err)
	return result
}

// stored returns the project's state, and the options that it reports.
func (l life) stored(t *testing.T) (engine.State, string) {
	state, err := l.engine.State(t.Context(), "lab")
	require.NoError(t, err)

	isWire := func(c engine.Container) bool { return c.Helper() == engine.HelperWire }
	wire := state.Containers[slices.IndexFunc(state.Containers, isWire)]
	if revision, found := state.RevisionOf(wire); found {
		return state, revision.Labels[engine.LabelOptions]
	}
	return state, wire.Labels[engine.LabelOptions]
}

func TestASwitchReplacesOnlyTheNodesThatDiffer(t *testing.T) {
	l := newLife(t, newSandbox(), t.TempDir())
	l.switchTo(t, design(t, "a", "a"))

	result := l.switchTo(t, design(t, "b", "b"))
	require.Equal(t, []string{"lab-front-1", "lab-front-2"}, result.Containers(plan.Recreated))
	require.Equal(t, "recreated 2 containers", result.Summary())
	require.False(t, l.switchTo(t, design(t, "b", "b")).Changed())

	for _, options := range []string{"c", "", "a"} {
		require.Equal(t, "changed only its options", l.switchTo(t, design(t, "b", options)).Summary())
		state, stored := l.stored(t)
		require.Equal(t, options, stored)
		require.Len(t, state.Volumes, 1, "earlier revisions are removed")
	}
}

func TestARevisionNeverOutlastsItsLab(t *testing.T) {
	for _, options := range []lifecycle.DownOptions{{}, {KeepVolumes: true}} {
		l := newLife(t, newSandbox(), t.TempDir())
		l.switchTo(t, design(t, "a", "a"))
		l.switchTo(t, design(t, "b", "b"))

		_, err := l.Down(t.Context(), "lab", options, nil)
		require.NoError(t, err)
		state, err := l.engine.State(t.Context(), "lab")
		require.NoError(t, err)
		require.True(t, state.Empty(), "%+v", state)
	}
}

func TestAnInterruptedSwitchRunsOnlyNodesOfTheDesignThatItReports(t *testing.T) {
	running := func() life {
		l := newLife(t, newSandbox(), t.TempDir())
		l.switchTo(t, design(t, "a", "a"))
		l.switchTo(t, design(t, "b", "b"))
		return l
	}
	whole := running()
	before := len(whole.engine.Calls())
	whole.switchTo(t, design(t, "c", "c"))

	reported := map[string]bool{}
	for last := before + 1; last <= len(whole.engine.Calls()); last++ {
		l := running()
		ctx, cancel := context.WithCancel(t.Context())
		l.engine.SetIntercept(func(_ context.Context, call fake.Call) (error, error) {
			if call.N < last {
				return nil, nil
			}
			cancel()
			return context.Canceled, nil
		})
		_, err := l.Up(ctx, design(t, "c", "c"), lifecycle.UpOptions{}, nil)
		cancel()
		require.Error(t, err)
		l.engine.SetIntercept(nil)

		state, options := l.stored(t)
		reported[options] = true
		for _, c := range state.Containers {
			if c.Service == "front" {
				require.Equal(t, options, c.Labels["setting"], "before call %d", last)
			}
		}

		l.switchTo(t, design(t, "c", "c"))
		_, options = l.stored(t)
		require.Equal(t, "c", options)
	}
	require.Equal(t, map[string]bool{"b": true, "c": true}, reported)
}

func TestHoldingAProjectSteadyAndChangingItTakeTurns(t *testing.T) {
	l := newLife(t, newSandbox(), t.TempDir())
	waiting := make(chan string, 1)
	show := func(p lifecycle.Progress) {
		if p.State == lifecycle.StepWaiting {
			waiting <- p.Text
		}
	}

	held := make(chan func(), 1)
	holdDuringChange := func(context.Context, plan.Plan) {
		go func() {
			release, err := l.HoldSteady(t.Context(), "lab", show)
			if err != nil {
				t.Error(err)
			}
			held <- release
		}()
		require.Contains(t, <-waiting, fmt.Sprintf("process %d is working on lab", os.Getpid()))
		require.Empty(t, held)
	}
	_, err := l.Up(t.Context(), design(t, "a", "a"), lifecycle.UpOptions{BeforeSteps: holdDuringChange}, nil)
	require.NoError(t, err)
	release := <-held

	changed, next := make(chan error, 1), design(t, "b", "b")
	go func() {
		_, err := l.Up(t.Context(), next, lifecycle.UpOptions{}, show)
		changed <- err
	}()
	require.Contains(t, <-waiting, "another process is working on lab")
	require.Empty(t, changed)
	release()
	require.NoError(t, <-changed)
	l.leavesNothing(t)
}

func TestHoldingAProjectSteadyKeepsTheTraceOfAnInterruption(t *testing.T) {
	l := newLife(t, newSandbox(), t.TempDir())
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	interrupt := func(context.Context, plan.Plan) { cancel() }
	_, err := l.Up(ctx, design(t, "a", "a"), lifecycle.UpOptions{BeforeSteps: interrupt}, nil)
	require.Error(t, err)

	release, err := l.HoldSteady(t.Context(), "lab", nil)
	require.NoError(t, err)
	release()

	_, interrupted, err := l.Under("lab")
	require.NoError(t, err)
	require.True(t, interrupted)
}
