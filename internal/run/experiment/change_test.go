package experiment

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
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
	label                  string
	healthy, faulty        []rounds.Round
	build, startup, length time.Duration // of the first start, of each start, and of each fault
	err                    error         // of a fault
	invariants             []format.Invariant
	difference             difference
	subnet                 *subnet // that both sides need, or nil

	prefix                   string
	starts, played, finished int
}

func (s *script) name() string            { return s.label }
func (s *script) messages() string        { return "" }
func (s *script) building() time.Duration { return s.build }

func (s *script) start(_ context.Context, prefix string, _ func(string)) (rounds.Round, error) {
	if s.starts == 0 {
		time.Sleep(s.build)
	}
	time.Sleep(s.startup)
	s.starts, s.prefix = s.starts+1, prefix
	return rounds.Round{}, s.subnet.take(s.label)
}

func (s *script) measureHealthy(context.Context, func(string)) (rounds.Round, error) {
	r := round(0, 0.002)
	if s.healthy != nil {
		r = s.healthy[(s.starts-1)%len(s.healthy)]
	}
	r.Trial.Spared = true
	return r, nil
}

func (s *script) playFault(_ context.Context, healthy rounds.Round, _ func(string)) (rounds.Round, error) {
	time.Sleep(s.length)
	s.played++
	r := s.faulty[(s.played-1)%len(s.faulty)]
	r.Healthy = &healthy
	return r, s.err
}

func (s *script) remove(context.Context, func(string)) error {
	s.subnet.free(s.label)
	return nil
}

func (s *script) finish(context.Context, rounds.Round, func(string)) error {
	s.subnet.free(s.label)
	s.finished++
	return os.MkdirAll(filepath.Dir(s.prefix), 0o700)
}

// subnet can belong to one side at a time. A nil subnet has room for both.
type subnet struct{ owner string }

func (s *subnet) take(side string) error {
	switch {
	case s == nil:
	case s.owner != "" && s.owner != side:
		return errors.New(s.owner + " has the subnet")
	default:
		s.owner = side
	}
	return nil
}

func (s *subnet) free(side string) {
	if s != nil && s.owner == side {
		s.owner = ""
	}
}

func playing(faulty ...rounds.Round) *script { return &script{faulty: faulty} }

// compared returns the report of two scripts, and what the user has seen in the meantime.
func compared(t *testing.T, control, own *script) (report, string, error) {
	t.Helper()
	control.label, own.label = "main (26d0b08)", workingTree
	users := workload.Spec{Name: "users", Target: workload.Targets{"http://ada:hunter22@web:8080/"}}
	users.Arrival.Rate = targetRate

	c := change{
		Ref: ".", Before: "main", Faults: []string{"restart db"}, Target: users.Target[0],
		Workloads: []workload.Spec{users}, Experiment: format.Experiment{
			Name: "change", Label: "restart db", Figure: "failed requests", Value: "failed",
			Steps:   []format.Step{{Inject: []string{"restart", "db"}}},
			Designs: []format.Candidate{{Label: control.label}, {Label: own.label}},
		},
		commit: git.Revision{Commit: "26d0b08aaaa", Caveat: "main has 2 commits that your branch lacks."},
		tree:   git.WorkingTree{Commit: "9f3c2e1bbbb"},
	}

	c.Invariants, c.difference = own.invariants, own.difference

	var shown bytes.Buffer
	kept := newEvidence("shop", t.Name(), nil)
	con := console.New(nil, &shown, &shown)
	s := newSeries(c.Plan, con, kept, time.Now(), control, own)
	s.inTurn = own.subnet != nil
	only, err := c.compare(t.Context(), s)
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
	require.NoError(t, r.print(console.New(nil, &out, io.Discard), as))
	return out.String()
}

func TestBothSidesStartAgainForEachRound(t *testing.T) {
	control, own := playing(stuck(round(199, 2)), stuck(round(196, 2))), playing(round(8, 0.1), round(6, 0.1))
	r, shown, err := compared(t, control, own)
	require.NoError(t, err)

	require.Equal(t, []int{5, 5, 5, 5}, []int{control.starts, control.finished, own.starts, own.finished})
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

Services that differ: none
Changed files that reach no container: none
Links not seen to recover: none
Figures already at their limit: failed requests, slowest responses, recovered
  after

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

func TestAHarmWithoutTheFaultIsMeasuredInEachRound(t *testing.T) {
	well, failing := round(0, 0.002), round(9, 0.002)
	for verdict, healthy := range map[expect.Verdict][]rounds.Round{
		expect.Holds: {well},
		expect.Fails: {well, failing, failing, failing, failing, failing, failing, failing, failing, failing},
	} {
		own := playing(well)
		own.healthy = healthy
		r, _, _ := compared(t, playing(round(200, 2)), own)
		require.Equal(t, verdict, r.Verdict)
	}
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
