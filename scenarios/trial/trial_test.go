package trial_test

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

// lab is a lab that a test can disturb.
type lab struct {
	*trialtest.Fake
	unused

	revision, renewals, reserved atomic.Int64
	unreadable, trafficErr       error
	revived                      bool
	// alter changes each Snapshot. It is nil or set before the trial begins.
	alter func(*telemetry.Snapshot)
}

type unused struct{ step.Lab }

func (l *lab) Reserve(context.Context) (func(), error) {
	l.reserved.Add(1)
	return func() { l.reserved.Add(-1) }, nil
}

func (l *lab) RenewFaults(context.Context, time.Duration, ...string) error {
	if l.renewals.Add(1)%3 != 0 {
		return errors.New("the machine is too busy")
	}
	return nil
}

func (l *lab) TrafficRevision(context.Context) (int64, error) { return l.revision.Load(), l.trafficErr }
func (*lab) Scale(context.Context, map[string]int) error      { return nil }

func (l *lab) SetTraffic(context.Context, string, workload.Change) error {
	l.revision.Add(1)
	return nil
}

func (l *lab) Faults(ctx context.Context) ([]telemetry.Fault, error) {
	faults, _ := l.Fake.Faults(ctx)
	if l.revived {
		faults[0].Verified = "no"
	}
	return faults, l.unreadable
}

func (l *lab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range l.Fake.Snapshots(ctx) {
			if l.alter != nil {
				l.alter(&s)
			}
			if !yield(s, err) {
				return
			}
		}
	}
}

// scene is a trial on a lab.
type scene struct {
	*trial.Trial
	t   *testing.T
	ctx context.Context
	lab *lab
}

func newLab() *lab { return &lab{Fake: &trialtest.Fake{}} }

func begin(t *testing.T, l *lab, options trial.Options) scene {
	seen := observe.Watch(t.Context(), l, observe.Options{})
	t.Cleanup(seen.Close)
	begun, err := trial.Begin(t.Context(), l, seen, options)
	require.NoError(t, err)
	t.Cleanup(begun.End)

	time.Sleep(2 * time.Second)
	return scene{begun, t, t.Context(), l}
}

// inject injects a fault, lets Snapshots show it, and returns its ID.
func (s scene) inject(on step.Injector, words string) string {
	spec, err := fault.Parse(strings.Fields(words))
	require.NoError(s.t, err)
	faults, err := on.Inject(s.ctx, spec)
	require.NoError(s.t, err)

	time.Sleep(2 * time.Second)
	return faults[0].ID
}

func (s scene) heal(on step.Injector, id string) {
	require.NoError(s.t, on.Heal(s.ctx, id))
	time.Sleep(2 * time.Second)
}

func (s scene) setTraffic() { require.NoError(s.t, s.SetTraffic(s.ctx, "", workload.Change{})) }

func TestWhatSpoilsAWindow(t *testing.T) {
	for name, c := range map[string]struct {
		play func(s scene)
		want trial.Cause
	}{
		"its own healing":            {func(s scene) { s.heal(s, s.inject(s, "kill db")) }, ""},
		"its own restart":            {func(s scene) { s.heal(s.lab, s.inject(s, "restart db")) }, ""},
		"its own traffic":            {func(s scene) { s.setTraffic() }, ""},
		"a foreign healing":          {func(s scene) { s.heal(s.lab, s.inject(s, "cut a->b")) }, trial.Ended},
		"a timed fault, cut":         {func(s scene) { s.heal(s.lab, s.inject(s, "kill db --for 1m")) }, trial.Ended},
		"a brief stranger":           {func(s scene) { s.heal(s.lab, s.inject(s.lab, "kill db")) }, trial.Foreign},
		"a timed fault that expires": {func(s scene) { s.heal(s.lab, s.inject(s, "kill db --for 2s")) }, ""},
		"a timed fault that is healed long before the check": {func(s scene) {
			s.heal(s.lab, s.inject(s, "kill db --for 10s"))
			time.Sleep(time.Minute)
		}, trial.Ended},
		"a foreign healing before its own": {func(s scene) {
			id := s.inject(s, "kill db")
			s.heal(s.lab, id)
			s.heal(s, id)
		}, trial.Ended},
		"a kill that its own restart ends": {func(s scene) {
			id := s.inject(s, "kill db")
			s.inject(s, "restart db")
			s.heal(s.lab, id)
		}, ""},
		"a kill that ends with the restart of another node": {func(s scene) {
			id := s.inject(s, "kill db")
			s.inject(s, "restart web")
			s.heal(s.lab, id)
		}, trial.Ended},
		"a kill whose node it has scaled away": {func(s scene) {
			id := s.inject(s, "kill db")
			require.NoError(s.t, s.Scale(s.ctx, map[string]int{"db": 0}))
			s.heal(s.lab, id)
		}, ""},
		"a node that was started by hand": {func(s scene) {
			s.inject(s, "kill db")
			s.lab.revived = true
		}, trial.Ended},
		"foreign traffic before its own": {func(s scene) {
			s.lab.revision.Add(1)
			s.setTraffic()
		}, trial.Traffic},
		"faults that cannot be read": {func(s scene) {
			s.inject(s, "kill db")
			s.lab.unreadable = errors.New("the wire is gone")
		}, trial.Unseen},
		"a client that is gone": {func(s scene) { s.lab.trafficErr = errors.New("gone") }, trial.Unseen},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := begin(t, newLab(), trial.Options{})
				c.play(s)
				spoilt := s.Check(s.ctx)
				assert.Equal(t, c.want, spoilt.Cause, spoilt.Why)

				s.lab.unreadable = nil
				assert.Empty(t, s.Check(s.ctx).Cause, "the next window is a new chance")
			})
		})
	}
}

func TestOnlyALearnersLabMayHaveFaultsAlready(t *testing.T) {
	for asFound, want := range map[bool]trial.Cause{true: "", false: trial.Foreign} {
		synctest.Test(t, func(t *testing.T) {
			l := newLab()
			scene{t: t, ctx: t.Context()}.inject(l, "kill db")
			assert.Equal(t, want, begin(t, l, trial.Options{AsFound: asFound}).Check(t.Context()).Cause)
		})
	}
}

func TestLateSnapshotsSpoilNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab()
		var shown [][]telemetry.Fault
		l.alter = func(s *telemetry.Snapshot) { // 10 s late
			shown = append(shown, s.Faults)
			s.Faults = nil
			if len(shown) > 20 {
				s.Faults = shown[len(shown)-21]
			}
		}
		leftOver := scene{t: t, ctx: t.Context()}.inject(l, "pause web")
		s := begin(t, l, trial.Options{})
		s.heal(s, leftOver)
		s.Open(s.ctx)

		for range 10 {
			s.heal(s, s.inject(s, "kill db"))
			assert.Empty(t, s.Check(s.ctx).Why)
		}
	})
}

func TestOnlyTheServicesThatItScalesMayChangeTheirNodes(t *testing.T) {
	for scaled, want := range map[string]trial.Cause{"db": "", "web": trial.Nodes} {
		synctest.Test(t, func(t *testing.T) {
			l, grows := newLab(), time.Now().Add(5*time.Second)
			l.alter = func(s *telemetry.Snapshot) {
				if s.Time.After(grows) {
					s.Nodes = append(slices.Clip(s.Nodes), telemetry.Node{Service: "db", ID: "2"})
				}
			}
			s := begin(t, l, trial.Options{})

			require.NoError(t, s.Scale(s.ctx, map[string]int{scaled: 2}))
			time.Sleep(time.Minute)
			assert.Equal(t, want, s.Check(s.ctx).Cause)
		})
	}
}

func TestALeaseIsRenewedDespiteFailuresUntilItsFaultIsHealed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := begin(t, newLab(), trial.Options{})
		id := s.inject(s, "kill db")
		time.Sleep(trial.Lease)
		s.heal(s, id)
		renewals := s.lab.renewals.Load()
		assert.Greater(t, renewals, int64(10))

		time.Sleep(trial.Lease)
		assert.Equal(t, renewals, s.lab.renewals.Load())
	})
}

func TestAnIdleTrialLeavesTheLabToOthersAndNoticesTheirChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := begin(t, newLab(), trial.Options{})

		require.NoError(t, s.Idle(s.ctx, func() {
			assert.Zero(t, s.lab.reserved.Load())
			s.lab.revision.Add(1)
		}))

		assert.EqualValues(t, 1, s.lab.reserved.Load())
		assert.Equal(t, trial.Traffic, s.Check(s.ctx).Cause)
	})
}

func TestALabWhoseHelpersCannotGuardItIsRefused(t *testing.T) {
	l := newLab()
	l.trafficErr = control.ErrOtherVersion

	_, err := trial.Begin(t.Context(), l, observe.Recorded(nil), trial.Options{})

	require.ErrorIs(t, err, control.ErrOtherVersion)
	assert.Zero(t, l.reserved.Load())
}
