package trials

import (
	"context"
	"errors"
	"io"
	"iter"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// countedLab is a lab whose command `break` takes five seconds. Use it in a synctest bubble.
type countedLab struct {
	experiment.Lab // nil: a call of any other method is a mistake

	busyTrials int32 // how many trials find the machine busy
	broken     atomic.Int32
	subject    Subject
}

func (*countedLab) HealAll(context.Context) error        { return nil }
func (*countedLab) RestoreTraffic(context.Context) error { return nil }

func (*countedLab) Reserve(context.Context) (func(), error)           { return func() {}, nil }
func (*countedLab) TrafficRevision(context.Context) (int64, error)    { return 0, nil }
func (*countedLab) Faults(context.Context) ([]telemetry.Fault, error) { return nil, nil }

func (*countedLab) RunningWorkloads(context.Context) ([]workload.Spec, error) {

	return nil, errors.ErrUnsupported
}

func (l *countedLab) Run(ctx context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	if command[0] == "break" {
		if err := stoppable.Sleep(ctx, 5*time.Second); err != nil {
			return 0, err
		}
		l.broken.Add(1)
	}
	_, err := io.WriteString(out, "7")
	return 0, err
}

func (l *countedLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	isBusy := l.broken.Load() < l.busyTrials
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, time.Second) == nil {
			s := telemetry.Snapshot{Time: time.Now(), Window: time.Second}
			s.Nodes = []telemetry.Node{{Name: "web", ID: "1", Health: telemetry.HealthReady}}
			if isBusy {
				s.Waited = 0.8
			}
			if !yield(s, nil) {
				return
			}
		}
	}
}

func (l *countedLab) bench() Bench {
	l.subject.Lab, l.subject.Source = l, l
	return func(_ context.Context, use func(Subject) error) error { return use(l.subject) }
}

func lostItems() experiment.Order {
	return experiment.Order{Trial: experiment.Trial{Design: "careless"}, Experiment: format.Experiment{
		Steps:   []format.Step{{Run: &format.Command{Node: "web", Run: []string{"break"}}}},
		Command: &format.Command{Node: "web", Run: []string{"count"}},
	}}
}

func TestATrialIsRepeatedWhileTheMachineIsBusy(t *testing.T) {
	for busyTrials, problem := range map[int32]string{0: "", 1: "", hostload.Tries: hostload.Mark} {
		synctest.Test(t, func(t *testing.T) {
			lab := &countedLab{busyTrials: busyTrials}
			var reported experiment.Trial

			trial, err := lab.bench().Try(t.Context(), lostItems(), func(so experiment.Trial) { reported = so })
			require.NoError(t, err)
			require.Equal(t, problem, trial.Problem)
			require.Equal(t, min(busyTrials+1, hostload.Tries), lab.broken.Load())
			require.Equal(t, trial, reported)
		})
	}
}

func TestASkippedTrialWaitsForItsCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab, order := &countedLab{}, lostItems()
		order.Commands = t.Context()
		skippable, cancel := context.WithTimeout(t.Context(), 6*time.Second)
		defer cancel()

		trial, err := lab.bench().Try(skippable, order, func(experiment.Trial) {})
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.True(t, trial.Done() && !trial.Valid())
		require.EqualValues(t, 1, lab.broken.Load())
	})
}

func TestAScaledDesignGetsARowOfItsOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := &countedLab{}
		lab.subject.Definition = &labs.Lab{Project: &types.Project{Services: types.Services{"web": {}}}}
		lab.subject.State.Containers = []engine.Container{{Service: "web"}, {Service: "web"}}

		trial, err := lab.bench().Try(t.Context(), lostItems(), func(experiment.Trial) {})
		require.NoError(t, err)
		require.Equal(t, "careless, web=2", trial.Row())
	})
}

func TestALabThatCannotBeOpenedEndsTheRow(t *testing.T) {
	gone := Bench(func(context.Context, func(Subject) error) error { return errors.New("shop is not running") })
	var reported experiment.Trial

	_, err := gone.Try(t.Context(), lostItems(), func(so experiment.Trial) { reported = so })
	require.Error(t, err)
	require.True(t, reported.Done())
	require.Equal(t, "careless: shop is not running", reported.Row()+": "+reported.Problem)
}
