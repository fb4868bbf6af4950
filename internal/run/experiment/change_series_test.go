package experiment

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// Each start draws a timeout, or picks a replica. The first starts of the two sides are far apart.
func TestWhatAStartDecidesGivesACommentNoVerdict(t *testing.T) {
	hit, spared := round(200, 0.5), round(0, 0.002)
	for name, sides := range map[string][2]*script{
		"timeout": {
			playing(round(0, 0.9), round(0, 0.2), round(0, 0.5), round(0, 0.3), round(0, 0.7)),
			playing(round(0, 0.15), round(0, 0.8), round(0, 0.4), round(0, 1), round(0, 0.3)),
		},
		"replica": {playing(hit, spared, spared, hit), playing(spared, hit, spared, hit)},
	} {
		r, _, err := compared(t, sides[0], sides[1])
		require.NoError(t, err)
		require.NotRegexp(t, "Better|Worse", printed(t, r, "table"), name)
		require.Equal(t, r.Experiments[0].Change.Rounds, sides[1].starts, name)
	}
}

func TestSidesThatTakeTurnsGetTheSameVerdicts(t *testing.T) {
	good, bad := round(0, 0.002), round(200, 2)
	for want, sides := range map[expect.Verdict][2]*script{
		expect.Holds:   {playing(bad), playing(good, busy, good, good, good, good)},
		expect.Fails:   {playing(good), playing(bad)},
		expect.Unknown: {playing(busy), playing(good)},
	} {
		shared := &subnet{}
		sides[0].subnet, sides[1].subnet = shared, shared

		r, _, err := compared(t, sides[0], sides[1])
		require.NoError(t, err)
		require.Equal(t, want, r.Verdict)
		require.Empty(t, shared.owner)
	}
}

func TestARareOutageDoesNotPassAndItsRoundIsNamed(t *testing.T) {
	fast := round(0, 0.002)
	r, _, err := compared(t, playing(round(0, 0.5)), playing(fast, fast, round(178, 0.002), fast, fast))
	require.NoError(t, err)

	require.NotEqual(t, expect.Holds, r.Verdict)

	var said strings.Builder
	require.NoError(t, r.print(console.New(nil, io.Discard, &said), "json"))
	require.Regexp(t, `are in \S+shop-TestARare\S+; the verdict rests on round-03, round-08`, said.String())
}

// losing returns a round in which an invariant has measured a loss.
func losing(r rounds.Round, lost float64) rounds.Round {
	r.Invariants = []invariant.Reading{{Excess: lost, Measured: fmt.Sprint(lost)}}
	return r
}

func TestLostDataEndsTheExperimentAtTheSecondTime(t *testing.T) {
	kept, lost := losing(round(194, 0.002), 0), losing(round(194, 0.002), 3)
	own := playing(lost, kept, lost, kept, kept)
	own.invariants = []format.Invariant{{Name: "no mail is lost"}}

	r, _, err := compared(t, playing(kept), own)
	require.NoError(t, err)
	require.Equal(t, []any{expect.Fails, 3}, []any{r.Verdict, own.starts})
	requireInEachText(t, r, `Worse over 3 rounds: it breaks "no mail is lost" in 2 of 3 rounds.`)
}

func TestDataThatIsLostInADisturbedRoundRulesOutAPass(t *testing.T) {
	for lost, verdict := range map[float64]expect.Verdict{0: expect.Holds, 3: expect.Unknown} {
		good := losing(round(0, 0.002), 0)
		own := playing(losing(busy, lost), good, good, good, good, good)
		own.invariants = []format.Invariant{{Name: "no mail is lost"}}

		r, _, err := compared(t, playing(losing(round(200, 2), 0)), own)
		require.NoError(t, err)
		require.Equal(t, verdict, r.Verdict)
	}
}

func TestAChangedServiceThatDidNoWorkRulesOutAPass(t *testing.T) {
	for in, verdict := range map[aspect]expect.Verdict{inImage: expect.Unknown, removed: expect.Holds} {
		own := playing(round(0, 0.002))
		own.difference.Services = []changedService{{"cron", []aspect{in}}}

		r, _, err := compared(t, playing(round(200, 2)), own)
		require.NoError(t, err)
		require.Equal(t, verdict, r.Verdict)
	}
}

func TestOneStartThatServesNothingRulesOutAPass(t *testing.T) {
	var dead rounds.Round
	dead.Trial.Problem = "it did not come true"
	dead.Trial.Seen = []telemetry.Snapshot{{Traffic: []telemetry.Traffic{{Errors: map[string]float64{"refused": 20}}}}}

	own := playing(round(0, 0.002))
	own.healthy = []rounds.Round{round(0, 0.002), round(0, 0.002), dead}
	r, _, err := compared(t, playing(round(200, 2)), own)
	require.NoError(t, err)

	require.Equal(t, []any{expect.Unknown, 3, 3}, []any{r.Verdict, own.starts, own.finished})
	require.Contains(t, r.Experiments[0].Problem, "working tree fails its requests (refused)")
}

func TestTheTimeLimitIncludesTheStartsButNoBuild(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, build := range []time.Duration{0, 3 * time.Minute} {
			control, own := playing(round(0, 0.8), round(0, 0.05)), playing(round(0, 0.05))
			control.length, control.startup = 30*time.Second, 35*time.Second
			own.startup, own.build = 35*time.Second, build

			r, shown, _ := compared(t, control, own)
			require.Equal(t, []any{expect.Unknown, 7}, []any{r.Verdict, own.played})
			require.Contains(t, shown, "a round takes 1m5s, so the verdict needs about 4m20s more, or up to 6m30s")
			require.Contains(t, shown, "round 2, working tree  preparing (")
			require.Contains(t, shown, "no time for another round")
		}
	})
}

func TestARoundThatDoesNotCountIsKeptApart(t *testing.T) {
	good := round(0, 0.002)
	own := playing(good, busy, good, good, good, good)
	_, _, err := compared(t, playing(round(200, 2)), own)
	require.NoError(t, err)

	folders := func() (names []string) {
		entries, err := os.ReadDir(filepath.Dir(filepath.Dir(own.prefix)))
		require.NoError(t, err)
		for _, e := range entries {
			names = append(names, e.Name())
		}
		return names
	}
	require.Equal(t, "not-counted-1 round-01 round-02 round-03 round-04 round-05", strings.Join(folders(), " "))

	own = playing(busy)
	_, _, _ = compared(t, playing(round(200, 2)), own)
	require.Equal(t, "not-counted-1 not-counted-2 not-counted-3", strings.Join(folders(), " "), "of the second run")
}

func TestTheMeasurementsHaveTheInvariantsButNoSecretAndNoResponse(t *testing.T) {
	const password = "plum-Tiger-4471"
	var known redact.Filter
	known.AddSetting("DB_PASSWORD", password)

	r := round(8, 0.1)
	r.Healthy = new(round(0, 0.002))
	r.Trial.Replies = map[string][]response.Reply{"users": {{Text: "Birch Lane 4"}}}
	r.Invariants = []invariant.Reading{{Excess: 44, Measured: "44"}, {Err: errors.New("rejected " + password)}}
	plan := rounds.Plan{Invariants: []format.Invariant{{Name: "no duplicate"}, {Name: "no gap"}}}

	prefix := filepath.Join(t.TempDir(), "round-01", "after")
	seen := []telemetry.Snapshot{{Lab: password, Exchanges: []telemetry.Exchange{{Name: "GET Birch"}}}}
	require.NoError(t, saveMeasurements(prefix, plan, r, seen, known.Values))

	figures, err := os.ReadFile(prefix + figuresSuffix)
	require.NoError(t, err)
	snapshots, err := os.ReadFile(prefix + snapshotsSuffix)
	require.NoError(t, err)

	all := strings.Join(strings.Fields(string(figures)+string(snapshots)), " ")
	require.Contains(t, all, `"text": "no duplicate", "holds": false, "measured": "44"`)
	require.Contains(t, all, `"text": "no gap", "holds": false, "problem": "rejected xxxxx"`)
	require.Contains(t, all, `"lab":"xxxxx"`)
	require.NotRegexp(t, password+"|Birch", all)
}

func TestAChangeThatRunsTheSameThingDoesNoHarm(t *testing.T) {
	for _, want := range []struct {
		goal    rounds.Goal
		head    string
		builds  bool
		verdict expect.Verdict
		errors  string
	}{
		{rounds.NotHarm, "9f3c2e1", true, expect.Holds, `errors="0"`},
		{rounds.NotHarm, "9f3c2e1", false, expect.Unknown, `errors="1"`},
		{rounds.NotHarm, "26d0b08", true, expect.Unknown, `errors="1"`},
		{rounds.Help, "9f3c2e1", true, expect.Unknown, `errors="1"`},
	} {
		c := change{commit: git.Revision{Commit: "26d0b08"}, tree: git.WorkingTree{Commit: want.head, Clean: true}}
		c.Plan.Should, c.Experiment.Designs = want.goal, []format.Candidate{{Label: "main"}}
		r := report{Experiments: []result{c.sameResult(want.builds)}}
		r.conclude()

		require.Equal(t, want.verdict, r.Verdict)
		require.Contains(t, printed(t, r, "junit"), want.errors)
		require.Contains(t, printed(t, r, "markdown"), "would run the same thing")
	}
}
