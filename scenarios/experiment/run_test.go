package experiment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

const usualRate, interval = 100.0, 500 * time.Millisecond

// shop is a lab in which half of the requests fail while it has a fault, unless it is fixed.
type shop struct {
	step.NoSender
	trial.Alone

	mu       sync.Mutex
	fixed    bool
	rate     float64
	node     telemetry.Node
	waited   float64
	faults   []telemetry.Fault
	injected int
	printed  string
	// alter changes each Snapshot. It can be nil.
	alter func(*telemetry.Snapshot)
}

func newShop() *shop {
	return &shop{rate: usualRate, node: telemetry.Node{Name: "web", ID: "1", Health: telemetry.HealthReady}}
}

func (s *shop) change(apply func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	apply()
}

func (s *shop) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		var total telemetry.Traffic
		for ctx.Err() == nil {
			time.Sleep(interval)
			now := telemetry.Snapshot{Time: time.Now(), Window: interval}
			s.change(func() {
				t := telemetry.Traffic{Workload: "shop", Since: now.Time.Add(-interval), Achieved: s.rate}
				t.Setting, t.Completed = &telemetry.Setting{Rate: new(s.rate)}, uint64(s.rate*interval.Seconds())
				if len(s.faults) > 0 && !s.fixed {
					t.Failed = t.Completed / 2
				}
				t.Succeeded = float64(t.Completed-t.Failed) / interval.Seconds()
				t.TotalSent, t.TotalFailed = total.TotalSent+t.Completed, total.TotalFailed+t.Failed

				total, now.Traffic, now.Nodes = t, []telemetry.Traffic{t}, []telemetry.Node{s.node}
				now.Faults, now.Waited = slices.Clone(s.faults), s.waited
				if s.alter != nil {
					s.alter(&now)
				}
			})
			if !yield(now, nil) {
				return
			}
		}
	}
}

func (s *shop) Inject(_ context.Context, spec fault.Spec) (faults []telemetry.Fault, _ error) {
	s.change(func() {
		s.injected++
		faults = []telemetry.Fault{{ID: fmt.Sprint("f", s.injected), Kind: spec.Kind, Target: spec.Targets[0]}}
		faults[0].Nodes = spec.Targets
		s.faults = append(s.faults, faults...)
	})
	return faults, nil
}

func (s *shop) Heal(_ context.Context, ids ...string) error {
	s.change(func() {
		s.faults = slices.DeleteFunc(s.faults, func(f telemetry.Fault) bool { return slices.Contains(ids, f.ID) })
	})
	return nil
}

func (s *shop) Faults(context.Context) (faults []telemetry.Fault, _ error) {
	s.change(func() { faults = slices.Clone(s.faults) })
	return faults, nil
}

func (s *shop) TrafficRevision(context.Context) (revision int64, _ error) {
	s.change(func() { revision = int64(s.rate) })
	return revision, nil
}

func (*shop) Scale(context.Context, map[string]int) error { return errors.ErrUnsupported }
func (*shop) RunningWorkloads(context.Context) ([]workload.Spec, error) {
	return nil, errors.ErrUnsupported
}

func (s *shop) HealAll(context.Context) error {
	s.change(func() { s.faults = nil })
	return nil
}

func (s *shop) SetTraffic(_ context.Context, _ string, change workload.Change) error {
	s.change(func() { s.rate = *change.Rate })
	return nil
}

func (s *shop) RestoreTraffic(context.Context) error {
	s.change(func() { s.rate = usualRate })
	return nil
}

func (s *shop) Run(_ context.Context, _ string, _ []string, _ string, out io.Writer) (int, error) {
	_, err := io.WriteString(out, s.printed)
	return 0, err
}

// try runs a trial. meanwhile happens five seconds after it was asked for; it can be nil.
func (s *shop) try(t *testing.T, o Order, meanwhile func()) Trial {
	seen := observe.Watch(t.Context(), s, observe.Options{})
	defer seen.Close()
	if meanwhile != nil {
		defer time.AfterFunc(5*time.Second, func() { s.change(meanwhile) }).Stop()
	}

	trial, err := Run(t.Context(), s, seen, o, func(Trial) {})
	require.NoError(t, err)
	return trial
}

func seconds(n time.Duration) workload.Duration { return workload.Duration(n * time.Second) }

func deadShard() format.Experiment {
	return format.Experiment{
		Label: "kill a shard", Figure: "failed requests", Value: "failed", Lasts: true, Settle: seconds(1),
		Steps:   []format.Step{{Inject: []string{"kill", "shard"}}},
		Designs: []format.Candidate{{Label: "before"}, {Label: "after", Variant: "fix", Should: format.EffectHelp}},
	}
}

func TestABriefFailureIsCountedWholeAndEndsWithItsTrial(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Lasts, e.Settle = false, 0
		e.Steps = []format.Step{
			{Inject: []string{"pause", "web"}}, {Wait: seconds(17) / 4}, {Heal: true},
			{Traffic: &format.TrafficStep{Rate: 60}},
		}

		trial := lab.try(t, Order{Experiment: e}, nil)

		require.Empty(t, trial.Problem)
		assert.InDelta(t, 200, trial.Value, 25, "although nothing has failed in the last six seconds")
		assert.Less(t, trial.Counts[1].Value, trial.Counts[len(trial.Counts)-1].Value, "it counts up")
		assert.InDelta(t, usualRate, lab.rate, 0)
	})
}

func TestALastingFailureGoesOnUnlessTheLabWasChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		control := lab.try(t, Order{Experiment: e}, nil)
		require.Len(t, lab.faults, 1)

		lab.fixed = true
		fix := lab.try(t, Order{Experiment: e, Left: control.Left}, nil)
		assert.Equal(t, format.EffectHelp, effectOf(e, control, fix))
		assert.Equal(t, 1, lab.injected, "the shard has stayed dead")

		lab.fixed, lab.faults = false, nil
		again := lab.try(t, Order{Experiment: e, Left: fix.Left}, nil)
		assert.Equal(t, format.EffectNone, effectOf(e, control, again), "a healed lab gets no credit")
	})
}

func TestEachTrialStartsWithoutTheFaultsAndRatesOfTheUser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := newShop()
		lab.rate, lab.faults = 400, []telemetry.Fault{{ID: "own", Kind: "delay"}}

		trial := lab.try(t, Order{Experiment: deadShard()}, nil)

		require.Empty(t, trial.Problem)
		assert.InDelta(t, 500, trial.Value, 25)
	})
}

func TestAFailureMayReviveItsOwnNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Steps = append(e.Steps, format.Step{Inject: []string{"restart", "shard"}})

		trial := lab.try(t, Order{Experiment: e}, func() { lab.faults = nil })
		assert.Empty(t, trial.Problem)
	})
}

func TestADisturbedTrialClaimsNothing(t *testing.T) {
	for want, disturb := range map[string]func(*shop){
		"there was another fault: cut a": func(s *shop) {
			s.faults = append(s.faults, telemetry.Fault{ID: "other", Kind: "cut", Target: "a"})
		},
		"the fault kill shard ended before the measurement did": func(s *shop) { s.faults = nil },
		"the traffic was changed during the measurement":        func(s *shop) { s.rate = 2 },
		"the lab's nodes were changed during the measurement":   func(s *shop) { s.node.ID = "2" },
		hostload.Mark: func(s *shop) { s.waited = 0.4 },
	} {
		synctest.Test(t, func(t *testing.T) {
			e, lab := deadShard(), newShop()
			control := lab.try(t, Order{Experiment: e}, nil)

			trial := lab.try(t, Order{Experiment: e}, func() { disturb(lab) })

			assert.Equal(t, want, trial.Problem)
			assert.Empty(t, effectOf(e, control, trial))
		})
	}
}

func TestABusyMachineGivesNoVerdictOnASingleTrial(t *testing.T) {
	for _, c := range []struct {
		waited float64
		paired bool
		want   string
	}{
		{0.006, false, "no clear difference"},
		{0.021, false, "not compared: the machine was busy"},
		{0.021, true, "no clear difference"},
		{0.05, true, "not compared: the machine was busy"},
	} {
		synctest.Test(t, func(t *testing.T) {
			e, lab := deadShard(), newShop()
			control := lab.try(t, Order{Experiment: e}, nil)

			lab.change(func() { lab.waited = c.waited })
			trial := lab.try(t, Order{Experiment: e, Trial: Trial{Paired: c.paired}}, nil)

			assert.Equal(t, c.want, Weigh(e, control, trial).String(), c)
		})
	}
}

func TestACommandThatFailsBeforeATrialSaysWhy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Needs = []format.Step{{Run: &format.Command{Node: "web", Run: []string{"check"}, Match: "ready"}}}
		lab.printed = "checking\nthe shard is not on the ring\n"

		assert.Regexp(t, `^the shard is not on the ring \(`, lab.try(t, Order{Experiment: e}, nil).Problem)
	})
}

func TestATrialThatSeesNoWorkHasNoResult(t *testing.T) {
	for want, spoil := range map[string]func(*format.Experiment, *shop){
		"no requests were sent": func(e *format.Experiment, _ *shop) {
			e.Needs = []format.Step{{Traffic: &format.TrafficStep{}}}
		},
		"nothing was measured for stat:lost": func(e *format.Experiment, _ *shop) { e.Value = "stat:lost" },
		"the lab did not come to rest: node web is failing": func(_ *format.Experiment, s *shop) {
			s.node.Health = "failing"
		},
		"the failure's steps took longer than the measurement": func(e *format.Experiment, _ *shop) {
			e.Settle, e.Steps = 0, []format.Step{{Wait: seconds(11)}}
		},
		"the command in web gave no figure: the output is not a number: oops": func(e *format.Experiment, s *shop) {
			e.Value, e.Command, s.printed = "", &format.Command{Node: "web", Run: []string{"count"}}, "oops"
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			e, lab := deadShard(), newShop()
			spoil(&e, lab)

			assert.Equal(t, want, lab.try(t, Order{Experiment: e}, nil).Problem)
		})
	}
}

func TestWithoutAFixTheHealthyLabIsTheControl(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Designs = nil
		table := Table{Experiment: e}
		for _, d := range Designs(e) {
			table = table.With(lab.try(t, Order{Experiment: e, Trial: Trial{Design: d.Label, Spared: d.Spared}}, nil))
		}

		rows := table.Rows()
		assert.Equal(t, []string{"healthy", "kill a shard"}, []string{rows[0].Label, rows[1].Label})
		assert.Equal(t, Worse, rows[1].Verdict.Gain)
	})
}

func TestASecondPhaseMeasuresThePriceInAnotherSituation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Price = &format.Price{
			Figure: "busy day", Value: "achieved", Settle: seconds(1), Window: seconds(2),
			Steps: []format.Step{{Heal: true}, {Traffic: &format.TrafficStep{Rate: 300}}},
		}

		trial := lab.try(t, Order{Experiment: e}, nil)

		require.Empty(t, trial.Problem)
		require.Empty(t, trial.Price.Problem)
		assert.InDelta(t, 500, trial.Value, 25)
		assert.InDelta(t, 300, trial.Price.Value, 1)
		assert.Len(t, lab.faults, 1, "the failure lasts")
		assert.InDelta(t, usualRate, lab.rate, 0)

		trial.Seen = Basis(e, trial)
		assert.Equal(t, trial.Result, Judge(e, trial), "a recording keeps what is judged")
	})
}

func TestAPriceThatCannotBeMeasuredLeavesTheGain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Price, lab.printed = &format.Price{Command: &format.Command{Node: "web", Run: []string{"count"}}}, "7"
		control := lab.try(t, Order{Experiment: e}, nil)
		assert.InDelta(t, 7, control.Price.Value, 0)

		lab.fixed, lab.printed = true, "oops"
		v := Weigh(e, control, lab.try(t, Order{Experiment: e}, nil))

		assert.Equal(t, Better, v.Gain)
		assert.Contains(t, v.String(), "price unknown: the command in web gave no figure")
	})
}
