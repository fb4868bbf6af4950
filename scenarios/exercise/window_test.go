package exercise

import (
	"context"
	"encoding/json"
	"iter"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func seconds(n float64) workload.Duration { return workload.Duration(n * float64(time.Second)) }

// shop is a sandbox whose requests fail at random, with a probability that depends on the time since its stream started.
type shop struct {
	sandbox
	rate     float64
	failing  func(seconds float64) float64
	seed     uint64
	streams  int
	revision atomic.Int64
}

func (s *shop) TrafficRevision(context.Context) (int64, error) { return s.revision.Load(), nil }

func always(p float64) func(float64) float64 { return func(float64) float64 { return p } }

func (s *shop) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	s.streams++
	return func(yield func(telemetry.Snapshot, error) bool) {
		random, idle := rand.New(rand.NewPCG(s.seed, 1)), 0.1
		for begin := time.Now(); stoppable.Sleep(ctx, time.Second/2) == nil; {
			t := telemetry.Traffic{Workload: "shop", Since: time.Now().Add(-time.Second / 2), Asked: s.rate, Achieved: s.rate, Completed: uint64(s.rate / 2)}
			for range t.Completed {
				if random.Float64() < s.failing(time.Since(begin).Seconds()) {
					t.Failed++
				}
			}
			t.Succeeded = 2 * float64(t.Completed-t.Failed)
			if !yield(telemetry.Snapshot{Time: time.Now(), Busy: &idle, Traffic: []telemetry.Traffic{t}, Faults: s.standing()}, nil) {
				return
			}
		}
	}
}

// timed returns the grade of an attempt's stored evidence, and how long the learner has waited.
func timed(t *testing.T, lab Lab, ex format.Exercise, answer string, options Options) (result Result, waited time.Duration) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		evidence, err := Collect(t.Context(), lab, ex, answer, options)
		require.NoError(t, err)
		waited = time.Since(begin)
		text, err := json.Marshal(evidence)
		require.NoError(t, err)
		var kept Evidence
		require.NoError(t, json.Unmarshal(text, &kept))
		result = Grade(ex, kept)
		require.Equal(t, Grade(ex, evidence), result)
	})
	return result, waited
}

func TestASteadyFigureEndsItsWindowEarlyWhateverTheAnswer(t *testing.T) {
	for seed := range uint64(50) {
		right, waited := timed(t, &shop{rate: 400, failing: always(1.0 / 3), seed: seed}, number(), "33", Options{})
		require.Equal(t, expect.Holds, right.Verdict)
		require.LessOrEqual(t, waited, defaultSettle+defaultWindow+time.Second)
		wrong, same := timed(t, &shop{rate: 400, failing: always(1.0 / 3), seed: seed}, number(), "50", Options{})
		require.Equal(t, expect.Fails, wrong.Verdict)
		require.Equal(t, waited, same)
	}
	for value, answer := range map[string]string{"errors": "100", "achieved": "40000"} {
		ex := number()
		ex.Predict.Number.Measure.Value, ex.Predict.Number.Tolerance.Relative = value, 0.15
		result, waited := timed(t, &shop{rate: 400, failing: always(1)}, ex, answer, Options{})
		require.Equal(t, expect.Holds, result.Verdict)
		require.Equal(t, defaultSettle+defaultWindow/2, waited, value)
	}
}

func TestAWindowIsCompleteIfItsBeginningMayMislead(t *testing.T) {
	steps := func(steps ...format.Step) func(*format.Measure, *shop, *Options) {
		return func(m *format.Measure, _ *shop, _ *Options) { m.Steps = steps }
	}
	for name, change := range map[string]func(*format.Measure, *shop, *Options){
		"few requests":  func(_ *format.Measure, s *shop, _ *Options) { s.rate = 8 },
		"a trend":       func(_ *format.Measure, s *shop, _ *Options) { s.failing = func(t float64) float64 { return t / 50 } },
		"an increase":   func(m *format.Measure, _ *shop, _ *Options) { m.Value = "increase(failed)" },
		"an extreme":    func(m *format.Measure, _ *shop, _ *Options) { m.Value = "max(errors)" },
		"a transient":   func(m *format.Measure, _ *shop, _ *Options) { m.Settle = seconds(0.5) },
		"a long window": func(m *format.Measure, _ *shop, _ *Options) { m.Window = seconds(30) },
		"a restart":     steps(format.Step{Inject: []string{"restart", "redis-1"}}),
		"a short fault": steps(format.Step{Inject: []string{"pause", "redis-1", "--for", "9s"}}),
		"a command":     steps(format.Step{Run: &format.Command{Node: "redis-1"}}),
		"bursts": func(_ *format.Measure, _ *shop, o *Options) {
			o.Workloads = []workload.Spec{{Arrival: workload.Arrival{Process: workload.ProcessStep}}}
		},
	} {
		ex, lab, options := number(), &shop{rate: 400, failing: always(0)}, Options{}
		m := &ex.Predict.Number.Measure
		change(m, lab, &options)
		_, waited := timed(t, lab, ex, "0", options)
		require.Equal(t, settleOf(*m)+windowOf(m.Window), waited, name)
	}
}

func expecting(all bool, expectations ...string) format.Exercise {
	ex := format.Exercise{ID: "task", Do: &format.Do{All: all}}
	for _, e := range expectations {
		ex.Do.Checks = append(ex.Do.Checks, format.Check{Text: e, Expect: e})
	}
	return ex
}

func TestACheckEndsWhenItsVerdictIsCertain(t *testing.T) {
	for _, c := range []struct {
		expect        string
		rate, failing float64
		verdict       expect.Verdict
		seconds       float64
	}{
		{"errors < 5%", 100, 0, expect.Holds, 5},
		{"errors < 5%", 10, 0, expect.Holds, 10}, // too few requests for this bound
		{"errors < 0.1%", 100, 0, expect.Holds, 10},
		{"errors == 0", 400, 0, expect.Holds, 10},
		{"errors < 5%", 100, 0.5, expect.Fails, 3},
		{"errors > 90%", 100, 0.1, expect.Fails, 3},
		{"succeeded > 50/s", 100, 0, expect.Holds, 5},
		{"max(errors) < 5%", 400, 0, expect.Holds, 10},
		{"max(achieved) >= 100/s", 100, 0, expect.Holds, 0.5},
		{"min(achieved) < 200/s", 100, 0, expect.Holds, 0.5},
		{"max(achieved) <= 100/s", 100, 0, expect.Holds, 10}, // a later value could be higher
		{"max(achieved) > 100/s", 100, 0, expect.Fails, 10},
		{"min(achieved) >= 100/s", 100, 0, expect.Holds, 10},
		{"max(achieved) < 100/s", 100, 0, expect.Fails, 2},
		{"min(achieved) > 200/s", 100, 0, expect.Fails, 2},
	} {
		result, waited := timed(t, &shop{rate: c.rate, failing: always(c.failing)}, expecting(false, c.expect), "", Options{})
		require.Equal(t, c.verdict, result.Verdict, "%+v", c)
		require.Equal(t, c.seconds, waited.Seconds(), "%+v", c)
	}
}

// ledger is a shop that counts a duplicate in each Snapshot from the third second on.
type ledger struct {
	shop
	waited   float64
	verified string // replaces what is known about its faults, unless it is ""
}

func (l *ledger) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		begin, duplicates := time.Now(), 0.0
		for s := range l.shop.Snapshots(ctx) {
			if time.Since(begin) >= 3*time.Second {
				duplicates++
			}
			s.Waited = l.waited
			s.Nodes = []telemetry.Node{{Name: "mail", Stats: map[string]float64{"duplicates": duplicates}}}
			if l.verified != "" {
				s.Faults = []telemetry.Fault{{Kind: "cut", Verified: l.verified}}
			}
			if !yield(s, nil) {
				return
			}
		}
	}
}

func TestACountEndsItsCheckOnceItHasPassedItsBound(t *testing.T) {
	const none, some = "increase(stat:duplicates{node=mail}) < 1", "increase(stat:duplicates{node=mail}) >= 2"
	for name, c := range map[string]struct {
		expect, verified        string
		within, waited, seconds float64
		verdict                 expect.Verdict
	}{
		"it must stay zero":         {expect: none, verdict: expect.Fails, seconds: 3},
		"it must happen":            {expect: some, verdict: expect.Holds, seconds: 3.5},
		"no more chances":           {expect: none, within: 5, verdict: expect.Fails, seconds: 10},
		"waits excuse no duplicate": {expect: none, waited: 0.01, verdict: expect.Fails, seconds: 3},
		"a fault with an effect":    {expect: some, verified: "yes", verdict: expect.Holds, seconds: 3.5},
		"a fault without proof":     {expect: some, verified: "unknown", verdict: expect.Holds, seconds: 10},
		"a fault without effect":    {expect: some, verified: "no", verdict: expect.Unknown, seconds: 10},
	} {
		ex := expecting(true, c.expect)
		// After a command, the beginning of a window does not stand for the rest.
		ex.Do.Checks[0].Steps = []format.Step{{Run: &format.Command{Node: "redis-1"}}}
		ex.Do.Checks[0].Within = seconds(c.within)
		lab := &ledger{rate: 100, failing: always(0), waited: c.waited, verified: c.verified}
		result, waited := timed(t, lab, ex, "", Options{})
		require.Equal(t, c.verdict, result.Verdict, name)
		require.Equal(t, c.seconds, waited.Seconds(), name)
	}
}

func TestChecksWithoutStepsShareAWindowAndAStream(t *testing.T) {
	lab := &shop{rate: 100, failing: always(0)}
	result, waited := timed(t, lab, expecting(false, "errors == 0", "max(errors) < 1%", "achieved > 50/s"), "", Options{})
	require.Equal(t, expect.Holds, result.Verdict)
	require.Equal(t, defaultWindow, waited)
	require.Equal(t, 1, lab.streams)

	warming := &shop{rate: 100, failing: func(t float64) float64 { return max(0, 1-t/8) }}
	result, _ = timed(t, warming, expecting(false, "min(achieved) > 50/s", "errors == 0"), "", Options{})
	require.Equal(t, expect.Holds, result.Verdict, "a check does not fail by the window of another one")
}

func TestATaskThatNeedsAllChecksStopsAtTheFirstFailure(t *testing.T) {
	ex := expecting(true, "errors < 5%", "min(achieved) > 50/s")
	ex.Do.Checks = append(ex.Do.Checks, format.Check{File: &format.FileCheck{Path: "a", Match: "b"}})
	options := Options{Folder: fstest.MapFS{"a": {Data: []byte("b")}}}
	result, waited := timed(t, &shop{rate: 100, failing: always(1)}, ex, "", options)
	require.Equal(t, expect.Fails, result.Verdict)
	require.Less(t, waited, defaultWindow)
	require.Equal(t, Check{Text: "min(achieved) > 50/s", Verdict: expect.Unknown, Why: "not checked, because an earlier check failed"}, result.Checks[1])
	require.Equal(t, expect.Holds, result.Checks[2].Verdict)
	ex.Do.All = false
	result, _ = timed(t, &shop{rate: 100, failing: always(1)}, ex, "", options)
	require.Equal(t, expect.Holds, result.Checks[1].Verdict, "it earns points")
}

// storm returns a question whose first steps only calm the lab.
func storm() format.Exercise {
	ex := number()
	ex.Predict.Number.Measure.Steps = []format.Step{{Traffic: &format.TrafficStep{}}, {Until: "max(errors) < 50%"},
		{Traffic: &format.TrafficStep{Rate: 8}}, {Wait: seconds(3)}, {Inject: []string{"delay", "stock->database", "--delay", "300ms"}}}
	return ex
}

func TestALongMeasurementSaysWhatHappensAndHowLongItTakes(t *testing.T) {
	require.Equal(t, "Measuring takes about 20 s.", Takes(storm()))
	require.Equal(t, "Checking takes about 10 s.", Takes(expecting(true, "errors == 0")))
	require.Empty(t, Takes(choice()))
	var lines []string
	tell := func(a activity.Activity) { lines = append(lines, a.Text) }
	timed(t, &shop{rate: 8, failing: always(0)}, storm(), "0", Options{Progress: tell})
	require.Contains(t, lines, "the traffic is paused; waiting for the lab to settle, 18 s left")
	require.Contains(t, lines, "packets from stock to database are delayed; measuring, 10 s left")
	require.Contains(t, lines, "packets from stock to database are delayed; measuring, 1 s left")
	require.NotContains(t, strings.Join(lines, "\n"), "max(")
}

// anticipated lets a learner read for a minute, and then calls meanwhile and answers. It returns what the lab was told
// until then, and how long the learner has waited.
func anticipated(t *testing.T, lab *shop, ex format.Exercise, meanwhile func(cancel func())) (sample *Sample, before []string, waited time.Duration) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		answered, done := make(chan struct{}), make(chan *Sample, 1)
		own := []workload.Spec{{Name: "shop", Arrival: workload.Arrival{Rate: 8}}}
		go func() { done <- Anticipate(ctx, lab, *ex.Predict.Number, answered, Options{Workloads: own}) }()
		time.Sleep(time.Minute)
		synctest.Wait()
		before = lab.said
		meanwhile(cancel)
		begin := time.Now()
		close(answered)
		sample, waited = <-done, time.Since(begin)
	})
	return sample, before, waited
}

func TestOnlyWhatGivesNothingAwayHappensBeforeTheAnswer(t *testing.T) {
	lab := &shop{rate: 8, failing: always(0)}
	sample, before, waited := anticipated(t, lab, storm(), func(func()) {})
	require.Equal(t, []string{"heal", "restore", "rate 0", "rate 8"}, before)
	require.Contains(t, lab.said, "inject delay")
	require.Empty(t, lab.standing())
	require.Equal(t, defaultSettle+defaultWindow, waited)
	result, _ := timed(t, nil, storm(), "0", Options{Measured: sample})
	require.Equal(t, expect.Holds, result.Verdict)

	ex := storm()
	ex.Predict.Number.Measure.Steps[2].Traffic.Rate = 30
	_, before, _ = anticipated(t, &shop{rate: 8, failing: always(0)}, ex, func(func()) {})
	require.Equal(t, []string{"heal", "restore"}, before, "the lab does not stay without traffic, and gets no other rate")

	ex.Predict.Number.Measure.Steps = nil
	sample, _, waited = anticipated(t, &shop{rate: 8, failing: always(0)}, ex, func(func()) {})
	require.NotEmpty(t, sample.Snapshots)
	require.Zero(t, waited)

	ex.Predict.Number.Measure = format.Measure{Command: &format.Command{Node: "redis-1"}}
	lab = &shop{rate: 8, failing: always(0), grows: true}
	sample, _, waited = anticipated(t, lab, ex, func(func()) { require.Zero(t, lab.keys, "a command may change the lab") })
	require.Equal(t, "100", sample.Output)
	require.Zero(t, waited)
}

func TestAnOverloadIsDrainedBeforeTheAnswerAndAgainAfterIt(t *testing.T) {
	ex := storm()
	steps := ex.Predict.Number.Measure.Steps
	restart := format.Step{Inject: []string{"restart", "database"}}
	ex.Predict.Number.Measure.Steps = []format.Step{steps[0], steps[1], restart, steps[2], steps[4]}
	drain := []string{"heal", "restore", "rate 0", "inject restart", "rate 8"}
	lab := &shop{rate: 8, failing: always(0)}
	_, before, _ := anticipated(t, lab, ex, func(func()) {})
	require.Equal(t, drain, before)
	require.Equal(t, append(drain, "inject delay"), lab.said[len(drain):2*len(drain)+1])

	synctest.Test(t, func(t *testing.T) {
		lab, answered := &shop{rate: 8, failing: always(0)}, make(chan struct{})
		close(answered)
		own := []workload.Spec{{Name: "shop", Arrival: workload.Arrival{Rate: 8}}}
		require.NotNil(t, Anticipate(t.Context(), lab, *ex.Predict.Number, answered, Options{Workloads: own}))
		require.Equal(t, 1, strings.Count(strings.Join(lab.said, ","), "rate 0"), "a quick answer needs it only once")
	})

	restart.Inject[0] = "kill"
	_, before, _ = anticipated(t, &shop{rate: 8, failing: always(0)}, ex, func(func()) {})
	require.Equal(t, drain[:2], before, "a fault would show its effect")
}

func TestAnAnticipatedMeasurementIsDroppedIfTheLabIsChanged(t *testing.T) {
	lab := &shop{rate: 8, failing: always(0)}
	sample, _, _ := anticipated(t, lab, storm(), func(cancel func()) { cancel() })
	require.Nil(t, sample)
	require.NotContains(t, lab.said, "inject delay")

	lab = &shop{rate: 8, failing: always(0)}
	sample, _, _ = anticipated(t, lab, storm(), func(func()) {
		lab.mu.Lock()
		lab.faults = []telemetry.Fault{{Kind: "kill"}}
		lab.mu.Unlock()
		time.Sleep(time.Second)
	})
	require.Nil(t, sample)

	lab = &shop{rate: 8, failing: always(0)}
	sample, _, _ = anticipated(t, lab, storm(), func(func()) { lab.revision.Add(1) })
	require.Nil(t, sample, "the traffic was changed")
}

// lagging is a shop on a very busy machine: its traffic is reported late, and all else only after five seconds.
type lagging struct{ shop }

func (l *lagging) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		begin, busy := time.Now(), 1.0
		for s := range l.shop.Snapshots(ctx) {
			s.Traffic[0].Since, s.Busy = s.Time.Add(-1500*time.Millisecond), nil
			if time.Since(begin) > 5*time.Second {
				s.Busy, s.Nodes = &busy, []telemetry.Node{{Name: "web", Health: telemetry.HealthReady}}
			} else {
				s.Nodes = []telemetry.Node{{Name: "web", Health: telemetry.HealthUnknown}}
			}
			if !yield(s, nil) {
				return
			}
		}
	}
}

func TestLateFiguresDoNotKeepALearnerFromPassing(t *testing.T) {
	result, _ := timed(t, &lagging{shop{rate: 8, failing: always(0)}}, storm(), "0", Options{})
	require.Equal(t, expect.Holds, result.Verdict, "%+v", result)
	ex := expecting(true, "nodes_ready == 1")
	ex.Do.Checks[0].Window = seconds(2)
	result, _ = timed(t, &lagging{shop{rate: 8, failing: always(0)}}, ex, "", Options{})
	require.Equal(t, expect.Holds, result.Verdict, "%+v", result)
}
