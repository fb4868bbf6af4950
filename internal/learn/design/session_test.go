package design

import (
	"cmp"
	"context"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// fakeSite passes every check, except after a fault of its vital node.
type fakeSite struct {
	site // nil: a call of any other method is a mistake

	vital   string
	exit    int                // of the check that then fails
	reason  string             // that it prints; default "half fail"
	lasting bool               // it goes on failing until the design starts afresh
	always  map[string]string  // checks that fail without any fault, with their output
	replies map[string][]reply // the first results of some checks
	unready error              // of each start
	busy    bool               // the machine, after that

	broken bool
	starts int
	faults []string
	checks []string
}

type reply struct {
	exit int
	text string
}

func (f *fakeSite) start(context.Context, design) error {
	f.broken = false
	f.starts++
	return f.unready
}

func (f *fakeSite) starved(context.Context) bool { return f.busy }

func (*fakeSite) Heal(context.Context, ...string) error { return nil }
func (*fakeSite) HealAll(context.Context) error         { return nil }

func (*fakeSite) Reserve(context.Context) (func(), error)           { return func() {}, nil }
func (*fakeSite) TrafficRevision(context.Context) (int64, error)    { return 0, nil }
func (*fakeSite) Faults(context.Context) ([]telemetry.Fault, error) { return nil, nil }

func (*fakeSite) address(_ context.Context, node string) (string, error) {
	return cmp.Or(map[string]string{"shop-1": "10.0.0.2", "shop-2": "10.0.0.21"}[node], "@"+node), nil
}

func (*fakeSite) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(func(telemetry.Snapshot, error) bool) { <-ctx.Done() }
}

func (f *fakeSite) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	f.faults = append(f.faults, spec.Kind+" "+strings.Join(spec.Targets, " "))
	f.broken = f.broken || slices.Contains(spec.Targets, f.vital)
	return nil, nil
}

func (f *fakeSite) Run(_ context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	f.checks = append(f.checks, strings.Join(command[1:], " "))
	exit, text := 0, "<fine>"
	if next := f.replies[command[1]]; len(next) > 0 {
		exit, text, f.replies[command[1]] = next[0].exit, next[0].text, next[1:]
	} else if reason, fails := f.always[command[1]]; fails {
		exit, text = 1, reason
	} else if command[1] == "survived" && f.broken {
		exit, text, f.broken = f.exit, cmp.Or(f.reason, "half fail"), f.lasting
	}
	_, err := io.WriteString(out, text)
	return exit, err
}

func (*fakeSite) output(_ context.Context, node string, _ time.Time) []string {
	return map[string][]string{
		"db-2":    {bottleneckMark + "gets 60/s"},
		"front-1": {"12:00:01 *1 connect() failed", "12:00:02 *2 connect() failed", "12:00:02 *3 no live upstreams"},
		"front-2": {"12:00:01 *1 connect() failed"},
	}[node]
}

func sessionOf(t *testing.T, on site, brief string, e Example) *session {
	b, dir := openBrief(t, brief), t.TempDir()
	require.NoError(t, b.Write(e, dir))
	files, err := b.StartFolder(dir)
	require.NoError(t, err)
	s, err := newSession(t.Context(), console.New(nil, io.Discard, io.Discard), b, files, on)
	require.NoError(t, err)
	return s
}

// run checks a design, and also returns the number of rounds that count.
func run(t *testing.T, s *session, round int) (Result, int) {
	result, err := s.once(t.Context(), round)
	require.NoError(t, err)
	total, err := s.brief.Score()
	require.NoError(t, err)
	return result, total.Passed
}

// play runs a design of the shop.
func play(t *testing.T, on *fakeSite, round int, edits ...Edit) (*session, Result, int) {
	s := sessionOf(t, on, "shop", Example{Folder: "solution/edge-cache", Edits: edits})
	result, counted := run(t, s, round)
	return s, result, counted
}

func TestAPassNeedsTheDeathOfEveryNodeAndEndsWithAComparison(t *testing.T) {
	on := &fakeSite{}
	s, result, counted := play(t, on, 0)
	require.Equal(t, 3, counted)
	require.Equal(t, []string{"kill db-1", "kill db-2", "kill front-1", "kill front-2", "kill shop-1", "kill shop-2",
		"isolate db-1", "isolate db-2", "isolate shop-1", "isolate shop-2"}, on.faults)
	require.NoError(t, s.sayPass(result))
	page, err := os.ReadFile(filepath.Join(xdg.StateHome, "ddsctl", "designs", "design-shop.html"))
	require.NoError(t, err)
	require.Equal(t, 4, strings.Count(string(page), "data:image/svg"))
	require.NotContains(t, string(page), "Personal pages", "the page must not give the last round away")
	require.Contains(t, string(page), "6 tried; &lt;fine&gt;")
}

func TestAFailureNamesTheFaultTheBottleneckAndALab(t *testing.T) {
	_, result, counted := play(t, &fakeSite{vital: "db-1", exit: 1}, 0)
	require.Equal(t, 2, counted)
	require.Contains(t, result.Rounds[2].Objectives, Objective{"any one node may die", expect.Fails,
		"without db-1 (database), half fail; db-2 (database) gets 60/s", "replicated-shards"})
}

func TestACrashOfTheTesterIsNoVerdict(t *testing.T) {
	_, result, _ := play(t, &fakeSite{vital: "db-1", exit: 2}, 3)
	require.False(t, result.Passed)
	require.Equal(t, expect.Unknown, result.Rounds[0].Verdict)
}

func TestALaterRoundAloneEarnsNothing(t *testing.T) {
	_, result, counted := play(t, &fakeSite{}, 3)
	require.True(t, result.Passed)
	require.Zero(t, counted)
}

func TestADesignBeyondTheBudgetEarnsNothing(t *testing.T) {
	for _, replicas := range []string{"3", "500"} {
		_, result, counted := play(t, &fakeSite{}, 0, Edit{"compose.yaml", "replicas: 2", "replicas: " + replicas})
		verdict, why := Example{Fails: "cost at most"}.Judge(result)
		require.Equal(t, expect.Holds, verdict, why)
		require.Zero(t, counted)
	}
}

func TestAChangedRequirementCountsByItselfOnceTheOriginalOnesAreMet(t *testing.T) {
	s, result, counted := play(t, &fakeSite{}, 4)
	require.True(t, result.Passed)
	require.Zero(t, counted)

	result, counted = run(t, s, 0)
	require.Len(t, result.Rounds, 3, "a script that passed before the last round existed still passes")
	require.Equal(t, 3, counted)
	w := &watcher{session: s}
	require.NoError(t, w.offerChange())

	result, counted = run(t, s, w.only)
	require.Equal(t, 4, counted)
	require.NoError(t, s.sayPass(result))
	page, err := os.ReadFile(filepath.Join(xdg.StateHome, "ddsctl", "designs", "design-shop-change.html"))
	require.NoError(t, err)
	require.Regexp(t, `(?s)Personal pages.*✗ \d+ % of`, string(page))
}

func TestTheLastRoundOfTheFinalProjectHasAnEnding(t *testing.T) {
	s, _, _ := play(t, &fakeSite{}, 0)
	var shown strings.Builder
	s.con = console.New(nil, &shown, &shown)
	w := &watcher{session: s}
	require.NoError(t, w.offerChange())
	require.NotContains(t, shown.String(), "finished")

	require.NoError(t, w.advance(t.Context()))
	require.Regexp(t, `(?s)14 of 14 points.*You have finished your final project`, shown.String())
}

func TestAProxyThatNamesAReplicaLearnsTheRuleForNames(t *testing.T) {
	exited := &ready.ExitError{Service: "front", Log: []string{"could not resolve address 'shop-2'."}}
	_, result, _ := play(t, &fakeSite{unready: exited}, 0)
	require.Contains(t, result.Rounds[0].Objectives[0].Detail, "The host name shop means all replicas")
}
