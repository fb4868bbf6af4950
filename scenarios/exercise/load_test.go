package exercise

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// crowded is a lab on a fully used machine. Its requests take 100 ms plus the time that it waits for a processor.
type crowded struct {
	sandbox
	waited float64       // seconds
	lasts  time.Duration // until it no longer waits
}

func (c *crowded) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		begin := time.Now()
		for s, err := range c.sandbox.Snapshots(ctx) {
			s.Busy = new(1.0)
			if time.Since(begin) < c.lasts {
				s.Waited = c.waited
			}
			s.Traffic[0].Latency = telemetry.Latency{Count: 45, P50: 0.1 + s.Waited}
			if !yield(s, err) {
				return
			}
		}
	}
}

func latency() format.Exercise {
	ex := number()
	ex.Predict.Number.Unit = "ms"
	ex.Predict.Number.Measure.Value, ex.Predict.Number.Measure.Scale = "avg(p50)", 1000
	return ex
}

func TestADisturbedMeasurementIsRepeatedForTheSameAnswer(t *testing.T) {
	const once, ever = 12 * time.Second, time.Hour
	for name, c := range map[string]struct {
		ex      format.Exercise
		waited  float64
		lasts   time.Duration
		answer  string
		verdict expect.Verdict
		tries   int
	}{
		"a right answer":              {latency(), 0.04, once, "100", expect.Holds, 2},
		"an answer that load matches": {latency(), 0.04, once, "140", expect.Fails, 2},
		"a machine that stays busy":   {latency(), 0.04, ever, "100", expect.Unknown, 2},
		"load earns no points":        {latency(), 0.04, ever, "140", expect.Unknown, 2},
		"load makes nothing faster":   {latency(), 0.04, ever, "200", expect.Fails, 1},
		"a lab that gets its turn":    {latency(), 0.001, ever, "80", expect.Fails, 1},
		"the right errors":            {number(), 0.04, ever, "33", expect.Holds, 1},
		"too few errors":              {number(), 0.01, ever, "10", expect.Fails, 1},
		"load turns requests away":    {number(), 0.05, ever, "20", expect.Unknown, 2},
		"too many errors in stalls":   {number(), 0.3, ever, "70", expect.Fails, 1},
	} {
		lab := &crowded{waited: c.waited, lasts: c.lasts}
		var told []string
		tell := func(a activity.Activity) {
			told = append(told, a.Text)
			assert.Equal(t, strings.Contains(a.Text, "try 2 of 3"), strings.Contains(a.Brief, "try 2 of 3"), a)
		}
		result, _ := timed(t, lab, c.ex, c.answer, Options{Progress: tell})
		require.Equal(t, c.verdict, result.Verdict, name)
		require.Equal(t, c.tries, strings.Count(strings.Join(lab.said, " "), "inject"), name)
		require.Equal(t, c.verdict == expect.Unknown, result.Strain != "", name)
		again := func(text string) bool { return strings.Contains(text, "busy, try 2 of 3") }
		require.Equal(t, c.tries > 1, slices.ContainsFunc(told, again), name)
	}
}

func TestADisturbedCheckIsRepeated(t *testing.T) {
	for _, c := range []struct {
		expect  string
		lasts   time.Duration
		verdict expect.Verdict
	}{
		{"avg(p50) < 110ms", 9 * time.Second, expect.Holds},
		{"avg(p50) < 110ms", time.Hour, expect.Unknown},
		{"avg(p50) > 110ms", 9 * time.Second, expect.Fails},
		{"avg(p50) < 10ms", time.Hour, expect.Fails},
		{"errors > 10%", time.Hour, expect.Fails},
	} {
		result, _ := timed(t, &crowded{waited: 0.02, lasts: c.lasts}, expecting(true, c.expect), "", Options{})
		require.Equal(t, c.verdict, result.Verdict, "%+v: %+v", c, result)
	}
}

func TestLoadExcusesACommandOnlyIfItCanExplainItsResult(t *testing.T) {
	waits, stalls := hostload.Disturbance{Typical: 0.03, Longest: 0.1}, hostload.Disturbance{Longest: 2, Stalled: 0.2}
	verdict := func(command format.Command, output string, d hostload.Disturbance) expect.Verdict {
		ex := format.Exercise{Do: &format.Do{Checks: []format.Check{{Command: &command}}}}
		return Grade(ex, Evidence{Checks: []Sample{{Ran: true, Output: output, Disturbance: d}}}).Verdict
	}
	yes, hundred := format.Command{Match: "yes"}, format.Command{Number: &format.Range{Min: new(100.0)}}
	require.Equal(t, expect.Fails, verdict(yes, "no", waits))
	require.Equal(t, expect.Unknown, verdict(yes, "no", stalls))
	require.Equal(t, expect.Holds, verdict(yes, "yes", stalls))
	require.Equal(t, expect.Unknown, verdict(hundred, "97", waits))
	require.Equal(t, expect.Fails, verdict(hundred, "50", waits))
	exact := format.Command{Number: &format.Range{Min: new(100.0), Max: new(100.0)}}
	require.Equal(t, expect.Fails, verdict(exact, "99", stalls))
	const timeout = "Get https://legacy/: context deadline exceeded"
	require.Equal(t, expect.Unknown, verdict(yes, timeout, hostload.Starving))
	require.Equal(t, expect.Fails, verdict(yes, "no", hostload.Starving))
	require.Equal(t, expect.Fails, verdict(yes, timeout, hostload.Disturbance{}))
	require.Equal(t, expect.Holds, verdict(hundred, "100", waits))

	ex := task()
	ex.Do.Checks = ex.Do.Checks[1:]
	result, _ := timed(t, &crowded{waited: 0.4, lasts: time.Hour}, ex, "", Options{})
	require.Equal(t, expect.Fails, result.Verdict, "the command has answered at once")
}

func TestANodeThatIsLateAfterAStepCostsNoPointsOnAStarvedMachine(t *testing.T) {
	verdict := func(problem error, d hostload.Disturbance) expect.Verdict {
		ex := format.Exercise{Do: &format.Do{Checks: []format.Check{{Command: &format.Command{}}}}}
		sample := Sample{Disturbance: d}
		sample.note(problem)
		return Grade(ex, Evidence{Checks: []Sample{sample}}).Verdict
	}
	late := fmt.Errorf("heal: %w", &ready.TimeoutError{Service: "etcd-a", Last: errors.New("refused")})
	starved := hostload.Disturbance{Typical: 0.05, Longest: 0.2}
	require.Equal(t, expect.Unknown, verdict(late, starved))
	require.Equal(t, expect.Fails, verdict(late, hostload.Disturbance{Typical: 0.01, Longest: 0.05}))
	require.Equal(t, expect.Fails, verdict(errors.New("etcd-a has exited"), starved))
}

func TestAMissOnABusyMachineFailsOnlyIfItRepeats(t *testing.T) {
	ex := expecting(true, "errors < 10%")
	ex.Do.Checks[0].Steps = []format.Step{{Inject: []string{"kill", "redis-1"}}}
	for name, c := range map[string]struct {
		lab     Lab
		verdict expect.Verdict
	}{
		"it repeats":         {&crowded{waited: 0.02, lasts: time.Hour}, expect.Fails},
		"it does not repeat": {&unlucky{crowded{waited: 0.02, lasts: time.Hour}}, expect.Unknown},
		"an idle machine":    {&unlucky{}, expect.Fails},
	} {
		result, _ := timed(t, c.lab, ex, "", Options{})
		require.Equal(t, c.verdict, result.Verdict, name)
		require.Equal(t, c.verdict == expect.Unknown, result.Strain != "", name)
		require.Equal(t, c.verdict == expect.Unknown, result.Checks[0].Why == hostload.NotRepeated, name)
	}
}

// unlucky is a lab whose users only notice the first fault.
type unlucky struct{ crowded }

func (u *unlucky) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	if slices.Contains(u.said, "inject kill") {
		return nil, nil
	}
	return u.crowded.Inject(ctx, spec)
}

// unreported is a busy lab whose traffic client sends no report for a while.
type unreported struct {
	crowded
	silent time.Duration
}

func (u *unreported) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		begin := time.Now()
		for s, err := range u.crowded.Snapshots(ctx) {
			if time.Since(begin) < u.silent {
				s.Traffic = nil
			}
			if !yield(s, err) {
				return
			}
		}
	}
}

func TestAWindowWithoutSamplesOnABusyMachineIsMeasuredAgain(t *testing.T) {
	ex := expecting(true, "succeeded < 100/s")
	lab := &unreported{crowded{waited: 0.4, lasts: 12 * time.Second}, 12 * time.Second}
	result, _ := timed(t, lab, expecting(true, "errors < 50%"), "", Options{})
	require.Equal(t, expect.Holds, result.Verdict)

	result, _ = timed(t, &unreported{crowded{waited: 0.4, lasts: time.Hour}, time.Hour}, ex, "", Options{})
	require.Equal(t, expect.Unknown, result.Verdict)
	require.Contains(t, result.Checks[0].Why, "no measurement of succeeded")
	require.Contains(t, result.Strain, hostload.Mark)
}
