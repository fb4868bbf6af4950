package experiment

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// installation is a side that fails as planned, and records what each of its starts has found.
type installation struct {
	contender // no test gets as far as a round

	label      string
	failures   []startFailure // of its starts, in their order
	stores     *storedData
	reads      dataReadings
	leftBehind []string
	subnet     *subnet

	data      *storedData
	hadData   []bool
	isRunning bool
}

func (s *installation) name() string            { return s.label }
func (s *installation) messages() string        { return "" }
func (s *installation) building() time.Duration { return 0 }

func (s *installation) tryStart(context.Context, string, func(string)) (f startFailure, _ error) {
	if len(s.hadData) < len(s.failures) {
		f = s.failures[len(s.hadData)]
	}
	s.hadData, s.isRunning = append(s.hadData, s.data != nil), true
	return f, s.subnet.take(s.label)
}

func (s *installation) writeData(context.Context, func(string)) (*storedData, error) {
	s.isRunning = s.stores == nil
	return s.stores, nil
}

func (s *installation) useData(_ context.Context, data *storedData) []string {
	s.data = data
	return s.leftBehind
}

func (s *installation) readData(context.Context, func(string)) (dataReadings, error) {
	if !s.isRunning {
		return nil, errors.New("no copy is running")
	}
	return s.reads, nil
}

func (s *installation) finish(context.Context, rounds.Round, func(string)) error {
	s.isRunning = false
	s.subnet.free(s.label)
	return nil
}

func upgradeOf(t *testing.T, control, own *installation) *upgrade {
	control.label, own.label = "main", workingTree
	con, kept := console.New(nil, io.Discard, io.Discard), newEvidence("shop", t.Name(), nil)
	return &upgrade{
		series: newSeries(rounds.Plan{}, con, kept, time.Now(), control, own), sides: [2]upgradable{control, own},
		isBusy: func(context.Context) (bool, error) { return false, nil },
	}
}

var (
	started = startFailure{}
	crashed = startFailure{why: "node web has exited with code 1"}
	failing = startFailure{why: "the requests fail", hasStarted: true}
	starved = startFailure{why: hostload.Mark}
)

func TestOnlyAChangeThatFailsTwiceBesideAWorkingControlIsWorse(t *testing.T) {
	type starts = []startFailure
	for says, c := range map[string]struct {
		control, own starts
		leftBehind   []string
		isBusy       bool
		want         expect.Verdict
	}{
		"did not start on the data that main has written: node web has exited with code 1. Its log is in": {
			own: starts{started, crashed, crashed}, want: expect.Fails,
		},
		"two tries, the working tree did not start: node": {own: starts{crashed, crashed}, want: expect.Fails},
		"in one of two tries": {
			own: starts{started, crashed, started}, want: expect.Unknown,
		},
		"main does not start on the data that it has written itself": {
			control: starts{started, crashed}, own: starts{started, crashed, crashed}, want: expect.Unknown,
		},
		"did not work on the data that main has written: the requests fail": {
			own: starts{started, failing, failing}, want: expect.Fails,
		},
		"main does not work, although the working tree does": {control: starts{failing}, want: expect.Unknown},
		"neither side works. In main, the requests fail": {
			control: starts{failing}, own: starts{crashed}, want: expect.Unknown,
		},
		"In the working tree, node web has exited": {
			control: starts{failing}, own: starts{crashed}, want: expect.Unknown,
		},
		"the machine was busy":    {own: starts{started, crashed, crashed}, isBusy: true, want: expect.Unknown},
		"use a larger machine":    {own: starts{started, starved, starved}, want: expect.Unknown},
		"data in the volume rows": {leftBehind: []string{"the volume rows"}, want: expect.Unknown},
	} {
		control := &installation{failures: c.control, stores: &storedData{}}
		own := &installation{failures: c.own, leftBehind: c.leftBehind}
		u := upgradeOf(t, control, own)
		u.isBusy = func(context.Context) (bool, error) { return c.isBusy, nil }

		var gate change
		gate.Experiment.Designs = []format.Candidate{{Label: "main"}}
		only, err := gate.prove(t.Context(), u)
		require.NoError(t, err)
		r := report{Experiments: []result{only}}
		r.conclude()

		require.Equal(t, c.want, r.Verdict, says)
		require.Contains(t, printed(t, r, "junit"), says)
		require.Equal(t, c.want == expect.Fails, strings.Contains(printed(t, r, "junit"), `failures="1"`), says)
		require.False(t, control.isRunning || own.isRunning, says)
	}
}

func TestAControlWhoseContainerDoesNotStartIsAnError(t *testing.T) {
	failure := startFailure{why: "web exited", err: errors.New("start main: web exited")}
	_, err := upgradeOf(t, &installation{failures: []startFailure{failure}}, &installation{}).prepare(t.Context())
	require.ErrorIs(t, err, failure.err)
}

func TestAProjectWithoutDataStartsOnlyOnceBeforeItsFirstRound(t *testing.T) {
	control, own := &installation{}, &installation{}
	early, err := upgradeOf(t, control, own).prepare(t.Context())
	require.NoError(t, err)
	require.Zero(t, early)

	for _, side := range []*installation{control, own} {
		require.Equal(t, []bool{false}, side.hadData)
		require.True(t, side.isRunning)
	}
}

func TestTheRoundsStartOnDataUnlessThatCouldFalsifyAnInvariant(t *testing.T) {
	reading := func(number *float64) dataReadings { return dataReadings{{"no order is lost", number}} }
	for says, c := range map[string]struct {
		stopped, restarted dataReadings
		keepsData          bool
	}{
		"Each round started":                         {nil, nil, true},
		"on the data that main had written":          {reading(new(0.0)), reading(new(0.0)), true},
		"measured 0 before a restart and -100 after": {reading(new(0.0)), reading(new(-100.0)), false},
		`"no order is lost" gave no number`:          {reading(nil), reading(nil), false},
	} {
		control, own := &installation{stores: &storedData{readings: c.stopped}, reads: c.restarted}, &installation{}
		u := upgradeOf(t, control, own)
		early, err := u.prepare(t.Context())
		require.NoError(t, err)
		require.Zero(t, early)

		require.Contains(t, u.notes[0].Text, says)
		for _, side := range []*installation{control, own} {
			require.Equal(t, []bool{false, true}, side.hadData, says)
			require.Equal(t, []bool{c.keepsData, c.keepsData}, []bool{side.data != nil, side.isRunning}, says)
		}
	}
}

func TestSidesThatTakeTurnsAreUpgradedOneAfterTheOther(t *testing.T) {
	for after, says := range map[float64]string{0: "Each round started", -100: "and -100 after it"} {
		shared := &subnet{}
		control := &installation{
			stores: &storedData{readings: dataReadings{{"no order is lost", new(0.0)}}},
			reads:  dataReadings{{"no order is lost", &after}}, subnet: shared,
		}
		own := &installation{subnet: shared}
		u := upgradeOf(t, control, own)
		u.inTurn = true

		early, err := u.prepare(t.Context())
		require.NoError(t, err)
		require.Zero(t, early)
		require.Contains(t, u.notes[0].Text, says)
		require.Equal(t, []bool{false, true}, own.hadData)
		require.Empty(t, shared.owner)
	}
}

func TestTheProgressOfASideHasNoBuildOutput(t *testing.T) {
	var said sideOutput
	var shown []string
	said.showWith(func(text string) { shown = append(shown, text) })

	progress := console.Nested(&said).Progress()
	defer progress.Close()
	console.Steps(progress).Image(engine.ImageProgress{Image: "web", Stage: engine.StageBuild, Text: "Step 1/4"})
	require.Equal(t, []string{"preparing its images"}, shown)
}
