package perform

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// steadyLab answers all requests, has a queue of length 3, and gives every command the same result.
type steadyLab struct {
	play.Lab
	output string
	exit   int
	err    error
	hangs  bool
}

func (steadyLab) StartNode(context.Context, string) error           { return nil }
func (steadyLab) HealAll(context.Context) error                     { return nil }
func (steadyLab) RestoreTraffic(context.Context) error              { return nil }
func (steadyLab) Faults(context.Context) ([]telemetry.Fault, error) { return nil, nil }

func (steadyLab) PrivateLogs(context.Context, string, engine.LogSpec, io.Writer, io.Writer) error {
	return nil
}

func (l steadyLab) Run(ctx context.Context, _ string, _ []string, _ string, output io.Writer) (int, error) {
	if l.hangs {
		return 0, stoppable.Sleep(ctx, time.Hour)
	}
	_, err := io.WriteString(output, l.output)
	return l.exit, errors.Join(err, l.err)
}

func (steadyLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	const interval = 500 * time.Millisecond
	return func(yield func(telemetry.Snapshot, error) bool) {
		node := telemetry.Node{Name: "db", Health: telemetry.HealthReady, Stats: map[string]float64{"queue": 3}}
		for stoppable.Sleep(ctx, interval) == nil {
			traffic := telemetry.Traffic{Workload: "shop", Asked: 400, Achieved: 400, Succeeded: 400, Completed: 200}
			s := telemetry.Snapshot{Time: time.Now(), Window: interval, Busy: new(0.1),
				Nodes: []telemetry.Node{node}, Traffic: []telemetry.Traffic{traffic}}
			if !yield(s, nil) {
				return
			}
		}
	}
}

func decodeLab(t *testing.T, keys string, args ...any) *format.Lab {
	lab, err := format.Decode("lab.yaml", fmt.Appendf(nil, "{version: 1, title: t, "+keys+"}", args...))
	require.NoError(t, err)
	return lab
}

func inScenario(t *testing.T, lab steadyLab, steps, expectations string) expect.Verdict {
	const text = "{version: 1, title: t, lab: l, phases: [{name: p, for: 5s, steps: [%s]}], expect: [%s]}"
	s, err := script.Decode("scenario.yaml", fmt.Appendf(nil, text, steps, expectations))
	require.NoError(t, err)
	run, err := play.Run(t.Context(), lab, s, play.Options{})
	require.NoError(t, err)
	return run.Verdict
}

func inExercise(t *testing.T, lab steadyLab, keys string) expect.Verdict {
	ex := decodeLab(t, "exercises: [{id: a, title: a, text: a, do: {checks: [{text: a, %s}]}}]", keys).Exercises[0]
	evidence, err := exercise.Collect(t.Context(), lab, ex, "", exercise.Options{})
	require.NoError(t, err)
	return exercise.Grade(ex, evidence).Verdict
}

// places judge a check that has the given keys.
var places = map[string]func(t *testing.T, lab steadyLab, keys string) expect.Verdict{
	"exercise": inExercise,
	"scenario": func(t *testing.T, lab steadyLab, keys string) expect.Verdict {
		if command, ok := strings.CutPrefix(keys, "command: "); ok {
			return inScenario(t, lab, "{run: "+command+"}", "")
		}
		return inScenario(t, lab, "", strconv.Quote(strings.TrimPrefix(keys, "expect: ")))
	},
	"lesson": func(t *testing.T, lab steadyLab, keys string) expect.Verdict {
		step := decodeLab(t, "lesson: [{show: a, claims: [{text: a, %s}]}]", keys).Lesson[0]
		checked, err := checkClaims(t.Context(), step, lab.output, lab)
		require.NoError(t, err)
		return checked.Results[0].Verdict
	},
	"incident": func(t *testing.T, lab steadyLab, keys string) expect.Verdict {
		var sign cases.Sign
		_, err := strict.Decode("incidents.yaml", fmt.Appendf(nil, "{text: a, %s}", keys), &sign, "a sign")
		require.NoError(t, err)
		judge := check.Lab{Seen: observe.Watch(t.Context(), lab, observe.Options{}), Nodes: lab, Printed: lab.output}
		defer judge.Seen.Close()
		results, err := judge.Await(t.Context(), []check.Check{sign.Check()}, 3*time.Second, 0)
		require.NoError(t, err)
		return results[0].Verdict
	},
	"invariant": func(t *testing.T, lab steadyLab, keys string) expect.Verdict {
		invariants := decodeLab(t, "invariants: [{text: a, %s}]", keys).Invariants
		result, err := explore.Run(t.Context(), lab, nil, explore.Options{Invariants: invariants})
		switch {
		case err == nil && len(result.BrokenBefore) > 0:
			return expect.Fails
		case err == nil:
			return expect.Holds
		case strings.Contains(err.Error(), "its command prints no number"):
			return expect.Fails
		}
		require.ErrorContains(t, err, `"a" cannot be measured`)
		return expect.Unknown
	},
}

func TestTheSameCheckHasTheSameVerdictEverywhere(t *testing.T) {
	const (
		holds, fails, unknown = expect.Holds, expect.Fails, expect.Unknown

		plain  = "command: {node: db, run: [ask]}"
		pong   = "command: {node: db, run: [ask], user: root, match: ^PONG$}"
		none   = "command: {node: db, run: [ask], number: {max: 0}}"
		tester = "command: {node: tester, run: [check, forward]}"
	)
	for name, c := range map[string]struct {
		keys string
		lab  steadyLab
		want expect.Verdict
	}{
		"a line break":      {pong, steadyLab{output: "PONG\r\n"}, holds},
		"another output":    {pong, steadyLab{output: "LOADING\n"}, fails},
		"a long output":     {"command: {node: db, run: [a], match: b}", steadyLab{output: longOutput}, holds},
		"in the range":      {none, steadyLab{output: "0\n"}, holds},
		"out of the range":  {none, steadyLab{output: "1\n"}, fails},
		"NaN":               {none, steadyLab{output: "NaN\n"}, fails},
		"infinity":          {none, steadyLab{output: "+Inf\n"}, fails},
		"not a number":      {none, steadyLab{output: "error\n"}, fails},
		"a group":           {"command: {node: db, run: [a], match: '=(.)', number: {min: 2}}", printing("=2"), holds},
		"no group":          {"command: {node: db, run: [a], match: '^2', number: {min: 2}}", printing("2"), holds},
		"another exit code": {plain, steadyLab{exit: 2}, fails},
		"its exit code":     {"command: {node: db, run: [ask], exit: 2}", steadyLab{exit: 2}, holds},
		"a stopped node":    {plain, steadyLab{err: engine.ErrConflict}, fails},
		"a timeout":         {plain, steadyLab{hangs: true}, fails},
		"a lost engine":     {plain, steadyLab{err: engine.ErrUnreachable}, unknown},
		"a wrong program":   {tester, steadyLab{exit: 1, output: "it returns 500"}, fails},
		"a crashed tester":  {tester, steadyLab{exit: 2, output: "the tester failed in its step forward"}, unknown},
		"a deaf tester":     {tester, steadyLab{exit: 1, output: "Traceback (most recent call last):"}, unknown},
		"a stopped tester":  {tester, steadyLab{err: engine.ErrConflict}, unknown},
		"a true figure":     {"expect: stat:queue < 5", steadyLab{}, holds},
		"a false figure":    {"expect: stat:queue > 5", steadyLab{}, fails},
		"few errors":        {"expect: errors < 5%", steadyLab{}, holds},
		"many errors":       {"expect: errors > 50%", steadyLab{}, fails},
		"a missing figure":  {"expect: stat:lag < 5", steadyLab{}, unknown},
	} {
		for place, judge := range places {
			t.Run(name+"/"+place, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { require.Equal(t, c.want, judge(t, c.lab, c.keys)) })
			})
		}
	}
}

var longOutput = strings.Repeat("a", 100_000) + "b"

func printing(output string) steadyLab { return steadyLab{output: output} }

func TestBothSpellingsMatchAnOutputInLessonsAndIncidents(t *testing.T) {
	for _, place := range []string{"lesson", "incident"} {
		for _, key := range []string{"match", "prints"} {
			synctest.Test(t, func(t *testing.T) {
				require.Equal(t, expect.Holds, places[place](t, printing("PONG\n"), key+": ^PONG$"), place, key)
				require.Equal(t, expect.Fails, places[place](t, printing("PING\n"), key+": ^PONG$"), place, key)
			})
		}
	}
}

func TestTheSameStepHasTheSameVerdictInScenariosAndExercises(t *testing.T) {
	for step, want := range map[string]expect.Verdict{
		"{heal: true}":                                         expect.Holds,
		"{heal: all}":                                          expect.Holds,
		"{wait: 1s}":                                           expect.Holds,
		"{until: errors < 1% for 3s}":                          expect.Holds,
		"{until: stat:queue < 5}":                              expect.Holds,
		"{until: errors > 50% for 3s}":                         expect.Fails,
		"{until: stat:queue < 5 for 9s, within: 4s}":           expect.Fails,
		"{until: stat:queue > 5, within: 4s}":                  expect.Fails,
		"{until: stat:lag < 5, within: 4s}":                    expect.Unknown,
		"{run: {node: db, run: [a]}, within: 3s}":              expect.Holds,
		"{run: {node: db, run: [a], match: PONG}, within: 3s}": expect.Fails,
	} {
		t.Run(step, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				require.Equal(t, want, inScenario(t, steadyLab{}, step, "errors < 5%"))
				require.Equal(t, want, inExercise(t, steadyLab{}, "steps: ["+step+"], expect: errors < 5%"))
			})
		})
	}
}

func (steadyLab) Reserve(context.Context) (func(), error)        { return func() {}, nil }
func (steadyLab) TrafficRevision(context.Context) (int64, error) { return 0, nil }
