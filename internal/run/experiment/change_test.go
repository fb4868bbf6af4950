package experiment

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

func round(failed, slowest float64) rounds.Round {
	return rounds.Round{Trial: measured("", failed, 0.002), Slowest: slowest}
}

func stuck(r rounds.Round) rounds.Round {
	r.Recovery = recovery.Result{Seconds: 20, Broken: "100 % of the requests fail"}
	return r
}

var busy = rounds.Round{Trial: experiment.Trial{Result: experiment.Result{Problem: hostload.Mark}}}

// script is a side whose measurements repeat. Without healthy ones, it is well.
type script struct {
	label           string
	healthy, faulty []rounds.Round
	length          time.Duration // of a round
	err             error         // of a round

	starts, measured, played, playedAsNew int
}

func (s *script) name() string                                 { return s.label }
func (s *script) start(context.Context) error                  { s.starts++; return nil }
func (s *script) explain(context.Context, rounds.Round) string { return s.label + " does not work" }

func (s *script) measureHealthy(context.Context, func(string)) (rounds.Round, error) {
	s.measured++
	r := round(0, 0.002)
	if s.healthy != nil {
		r = s.healthy[(s.measured-1)%len(s.healthy)]
	}
	r.Trial.Spared = true
	return r, nil
}

func (s *script) playRound(_ context.Context, _ rounds.Side, isNew bool, _ func(string)) (rounds.Round, error) {
	time.Sleep(s.length)
	if isNew {
		s.playedAsNew++
	}
	s.played++
	return s.faulty[(s.played-1)%len(s.faulty)], s.err
}

func playing(faulty ...rounds.Round) *script { return &script{faulty: faulty} }

// compared returns the report of two scripts, and what the user has seen in the meantime.
func compared(t *testing.T, control, own *script) (report, string, error) {
	t.Helper()
	control.label, own.label = "main (26d0b08)", workingTree
	users := workload.Spec{Name: "users", Target: workload.Targets{"http://ada:hunter22@web:8080/"}}
	users.Arrival.Rate = targetRate

	c := change{
		Options: Options{Ref: ".", Before: "main", Faults: []string{"restart db"}, Target: users.Target[0]},
		Plan: rounds.Plan{Workloads: []workload.Spec{users}, Experiment: format.Experiment{
			Name: "change", Label: "restart db", Figure: "failed requests", Value: "failed",
			Steps:   []format.Step{{Inject: []string{"restart", "db"}}},
			Designs: []format.Candidate{{Label: control.label}, {Label: own.label}},
		}},
		commit: git.Revision{Commit: "26d0b08aaaa", Caveat: "main has 2 commits that your branch lacks."},
		tree:   git.WorkingTree{Commit: "9f3c2e1bbbb"},
	}

	var shown bytes.Buffer
	progress := func() *output.Progress { return output.NewProgress(&shown, output.Terminal{}) }
	only, err := c.compare(t.Context(), newSeries(c.Plan, progress, control, own))
	if err != nil {
		return report{}, "", err
	}

	r := report{Lab: "shop", Experiments: []result{only}}
	r.conclude()
	return r, shown.String(), nil
}

func printed(t *testing.T, r report, as string) string {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, r.print(console.New(nil, &out, &out), as))
	return out.String()
}

func TestASideThatDoesNotRecoverStartsAgainForEachRound(t *testing.T) {
	control, own := playing(stuck(round(199, 2)), stuck(round(196, 2))), playing(round(8, 0.1), round(6, 0.1))
	r, shown, err := compared(t, control, own)
	require.NoError(t, err)

	require.Equal(t, []int{5, 4, 1, 0}, []int{control.starts, control.playedAsNew, own.starts, own.playedAsNew})
	require.Contains(t, shown, "round 5, main (26d0b08)  199 of 200 failed, slowest 2s, no recovery")
	require.Equal(t, `
restart db, measured for 10s in each round
20 requests per second to http://ada:xxxxx@web:8080/

median of 5 rounds  main (26d0b08)    working tree
requests            200               200
failed requests     199 (196 to 199)  8 (6 to 8)    better in 5 of 5
slowest responses   2s                100ms         better in 5 of 5
recovered after     not in 20s        0.0s          better in 5 of 5
without the fault:
failed requests     0                 0
slowest responses   2ms               2ms

✓  "working tree" should help
   Better over 5 rounds.

After the fault was healed, main (26d0b08) did not recover in 5 of 5 rounds: 100
% of the requests fail.

Not checked: whether the responses (users) are right. They vary even without the
fault, or could not be sampled.

main has 2 commits that your branch lacks.

This compares main (26d0b08) with the working tree at 9f3c2e1 with uncommitted
changes:
ddsctl experiment . --before main --fault 'restart db' --target http://ada:xxxxx@web:8080/
`, strings.Replace(printed(t, r, "table"), "+  ", "✓  ", 1))
}

func TestEveryFormatHasTheSameVerdict(t *testing.T) {
	good, outage := round(0, 0.2), round(200, 0.002)
	for _, want := range []struct {
		own                    *script
		verdict                expect.Verdict
		outcome, word, counted string
	}{
		{playing(good), expect.Holds, "better", "Passed", `failures="0" errors="0"`},
		{playing(outage), expect.Fails, "worse: 100 % fail in 5 of 5 rounds", "Failed", `failures="1" errors="0"`},
		{
			playing(good, good, good, outage), expect.Unknown, "could not tell: 100 % fail in 3 of 12 rounds",
			"Unknown", `errors="1"`,
		},
	} {
		r, _, err := compared(t, playing(round(145, 2)), want.own)
		require.NoError(t, err)

		var read report
		require.NoError(t, json.Unmarshal([]byte(printed(t, r, "json")), &read))
		e := read.Experiments[0]
		require.Equal(t, []any{want.verdict, want.verdict, want.outcome, "26d0b08aaaa", "9f3c2e1bbbb", 145.0},
			[]any{read.Verdict, e.Designs[1].Verdict, e.Designs[1].Outcome, e.Change.Before, e.Change.After,
				e.Designs[0].Figure.Value})

		require.Contains(t, printed(t, r, "markdown"), "**"+want.word+":**")
		require.Contains(t, printed(t, r, "junit"), want.counted)
		_, detail, _ := strings.Cut(want.outcome, ": ")
		for _, as := range []string{"table", "markdown", "junit"} {
			text := printed(t, r, as)
			for _, part := range []string{detail, "26d0b08", "9f3c2e1", "without the fault", "--before main"} {
				require.Contains(t, text, part, as)
			}
			require.NotContains(t, text, "hunter22", as)
		}
	}
}

func TestABusyMachineGivesNoVerdict(t *testing.T) {
	control, own := playing(round(0, 0.002)), playing(busy)
	r, _, err := compared(t, control, own)
	require.NoError(t, err)
	require.Equal(t, []any{expect.Unknown, hostload.Tries}, []any{r.Verdict, own.played})
	require.Contains(t, printed(t, r, "table"), "Could not tell: the machine was busy")

	own = playing(round(142, 2))
	own.healthy = []rounds.Round{busy}
	r, _, _ = compared(t, playing(round(0, 0.002)), own)
	require.Equal(t, []any{expect.Unknown, 0}, []any{r.Verdict, own.played})
}

func TestADisturbedRoundCountsForNeitherSide(t *testing.T) {
	good := round(0, 0.002)
	control, own := playing(round(200, 2)), playing(good, good, good, busy)
	r, _, _ := compared(t, control, own)
	require.Equal(t, []any{expect.Holds, 5, 6}, []any{r.Verdict, r.Experiments[0].Change.Rounds, control.played})
}

func TestAHarmWithoutTheFaultMustRepeat(t *testing.T) {
	for verdict, healthy := range map[expect.Verdict][]rounds.Round{
		expect.Holds: {round(9, 0.002), round(0, 0.002)},
		expect.Fails: {round(9, 0.002)},
	} {
		own := playing(round(0, 0.002))
		own.healthy = healthy
		r, _, _ := compared(t, playing(round(200, 2)), own)
		require.Equal(t, verdict, r.Verdict)
	}
}

func TestSlowRoundsEndWithinTheTimeBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		control, own := playing(round(0, 0.8), round(0, 0.05)), playing(round(0, 0.05))
		control.length = time.Minute - time.Second

		r, _, _ := compared(t, control, own)
		require.Equal(t, []any{expect.Unknown, 7}, []any{r.Verdict, own.played})
	})
}

func TestAnErrorOfOneSideEndsTheExperiment(t *testing.T) {
	own := playing(round(0, 0.002))
	own.err = errors.New("the engine is gone")
	_, _, err := compared(t, playing(round(200, 2)), own)
	require.ErrorIs(t, err, own.err)
}

func TestAResponseStaysTextInMarkdown(t *testing.T) {
	require.Equal(t, "````\na ``` <b>\n````", codeBlock("a ``` <b>"))
}
