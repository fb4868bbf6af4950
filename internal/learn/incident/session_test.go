package incident

import (
	"context"
	"fmt"
	"io"
	"iter"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// fakeShop is a system in virtual time. Its users send 100 requests per second, half of which fail while db is dead.
type fakeShop struct {
	now       time.Time
	dead      bool
	bypass    bool        // a remedy is in place
	lifted    error       // what Hold returns
	slow      func() bool // reports whether requests take a second; it may be nil
	faulty    bool
	hiding    bool // web responds although its calls fail
	silent    bool
	unapplied bool
	page      string             // what a command prints
	unmarked  bool               // verdicts are hidden
	stats     map[string]float64 // of web
	cores     *float64           // what db uses
	printed   strings.Builder
	// sample returns the bodies of some responses. It may be nil.
	sample func() []string
}

var deadDatabase = cases.Case{Lab: "shop", Seed: 7, Level: cases.Easy, Fault: []string{"kill", "db"},
	Cause:  "db crashed.",
	Sign:   cases.Sign{Text: "Half of the requests fail.", Expect: []string{"errors > 40%"}},
	Remedy: &cases.Remedy{Text: "Bypass it.", Run: [][]string{{"bypass"}}}}

func (f *fakeShop) Now() time.Time { return f.now }

func (f *fakeShop) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for ctx.Err() == nil && yield(f.next(), nil) {
		}
	}
}

// next lets a second pass.
func (f *fakeShop) next() telemetry.Snapshot {
	const requests = 100
	users := telemetry.Traffic{Workload: "shop", Since: f.now, Achieved: requests, Completed: requests,
		TotalSucceeded: 1,
		Latency:        telemetry.Latency{Count: requests, P99: 0.01, Max: 0.01},
		Histogram:      []telemetry.Bucket{{UpTo: 0.01, Count: requests}}}
	if f.slow != nil && f.slow() {
		users.Latency = telemetry.Latency{Count: requests, P50: 1, P99: 1, Max: 1}
		users.Histogram[0].UpTo = 1
	}
	db := telemetry.Node{Name: "db", Phase: engine.PhaseRunning, CPU: f.cores}
	if f.dead {
		db.Phase = engine.PhaseExited
	}
	queries := &telemetry.Requests{Latest: telemetry.Counts{Ended: requests}}
	if f.dead && !f.bypass {
		queries.Latest.Failed = requests
		if !f.hiding {
			users.Failed = requests / 2
		}
	}
	users.Succeeded = float64(requests - users.Failed)
	if f.silent {
		users = telemetry.Traffic{Workload: "shop", Since: f.now}
	}
	f.now = f.now.Add(time.Second)
	return telemetry.Snapshot{Time: f.now, Window: time.Second, Traffic: []telemetry.Traffic{users},
		Nodes: []telemetry.Node{{Name: "web", Phase: engine.PhaseRunning, Stats: f.stats}, db},
		Links: []telemetry.Link{{From: "web", To: "db", Requests: queries}}}
}

func (f *fakeShop) Arrange(ctx context.Context, _ []format.Step) error { return f.Lift(ctx) }

func (f *fakeShop) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	f.dead = spec.Targets[0] == "db"
	f.faulty = true
	return []telemetry.Fault{{ID: "hidden", Kind: spec.Kind, Target: spec.Targets[0]}}, nil
}

func (f *fakeShop) Heal(ctx context.Context, _ ...string) error { return f.Lift(ctx) }

func (f *fakeShop) HideVerdicts(_ context.Context, hide bool) error {
	f.unmarked = hide
	return nil
}

func (f *fakeShop) Deploy(_ context.Context, edits []labs.Replacement) error {
	last := edits[len(edits)-1].New
	f.hiding = last == "optional: true"
	f.dead = last == "port: 0" || f.hiding
	return nil
}

func (f *fakeShop) Unapplied(context.Context) bool { return f.unapplied }

func (f *fakeShop) Send(context.Context, format.Command) error {
	f.stats = map[string]float64{"backlog": 50}
	return nil
}

func (f *fakeShop) Run(_ context.Context, _ string, _ []string, _ string, out io.Writer) (int, error) {
	_, err := io.WriteString(out, f.page)
	return 0, err
}

func (f *fakeShop) Sample(context.Context) map[string][]response.Reply {
	if f.sample == nil {
		return nil
	}
	var all []response.Reply
	for _, body := range f.sample() {
		all = append(all, response.Of(200, nil, []byte(body)))
	}
	return map[string][]response.Reply{"shop": all}
}

func (f *fakeShop) SetTraffic(context.Context, string, workload.Change) error {
	f.silent = true
	return nil
}

func (f *fakeShop) Hold(context.Context) error { return f.lifted }

func (f *fakeShop) Lift(context.Context) error {
	f.dead = false
	f.faulty = false
	return nil
}

// newLearner gives the test an empty folder for progress.
func newLearner(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
}

func newShop(t *testing.T) (*fakeShop, *monitor) {
	f := &fakeShop{now: time.Unix(1_700_000_000, 0)}
	seen := observe.Watch(t.Context(), f, observe.Options{})
	t.Cleanup(seen.Close)
	return f, &monitor{con: console.New(nil, &f.printed, io.Discard), project: "shop", system: f, seen: seen}
}

// onCall returns the session of a case that the users feel.
func onCall(t *testing.T, c cases.Case) (*fakeShop, *session) {
	t.Helper()
	f, m := newShop(t)
	felt, err := m.try(t.Context(), c)
	require.NoError(t, err)
	require.True(t, felt)
	return f, newSession(m, c, "ddsctl incident shop --seed 7")
}

// types plays a session to its end with the lines of a learner. The time of the lab stands still meanwhile.
func types(t *testing.T, s *session, lines ...string) Outcome {
	t.Helper()
	past := s.seen.Since(time.Time{})
	s.seen = observe.New(stoppedClock{now: s.seen.Now()})
	for _, snapshot := range past {
		s.seen.Add(snapshot)
	}
	s.con.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	outcome, err := s.run(t.Context(), nil)
	require.NoError(t, err)
	return outcome
}

type stoppedClock struct {
	observe.RealTime
	now time.Time
}

func (c stoppedClock) Now() time.Time { return c.now }

// waits lets time pass, as long as the case goes on.
func waits(t *testing.T, s *session, d time.Duration) {
	t.Helper()
	for end := s.seen.Now().Add(d); s.ending == "" && s.seen.Now().Before(end); {
		require.NoError(t, s.seen.SleepUntil(t.Context(), s.seen.Now().Add(window)))
		require.NoError(t, s.observe(t.Context()))
	}
}

func withoutRemedy() cases.Case {
	c := deadDatabase
	c.Remedy = nil
	return c
}

func TestWrongAnswersAndHintsCostPointsButOtherLinesDoNot(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, withoutRemedy())
	outcome := types(t, s, "", "k", "cache dead", "web dead", "h", "db killed")
	require.True(t, outcome.Solved)
	require.Contains(t, outcome.Summary, "You have 1 of 4 points")
	require.Regexp(t,
		`(?s)all is well.*50 % of the requests fail.*That did not count.*the kind is right, but not the place.*`+
			`still get 2 of 4.*Hint \(1 point\).*db crashed.*the state of db is exited.*you answer web dead: wrong`,
		f.printed.String())
	require.False(t, f.dead)
}

func TestACaseWithARemedyIsSolvedOnlyAfterTheUsersAreContentAgain(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, deadDatabase)
	reply, err := s.respond(t.Context(), "db dead")
	require.NoError(t, err)
	require.Contains(t, reply.Text, "is right")
	waits(t, s, time.Minute)
	require.False(t, s.outcome.Solved)
	f.bypass = true
	waits(t, s, time.Minute)
	debriefing, err := s.conclude(t.Context())
	require.NoError(t, err)
	require.Regexp(t, `(?s)→ all is well.*Solved. You have 4 of 4 points`, debriefing)
}

func TestGoodFiguresWithWrongAnswersDoNotSolveACase(t *testing.T) {
	newLearner(t)
	c := deadDatabase
	c.Proofs = []cases.Proof{
		{Command: &format.Command{Match: "forty-two"}, Alert: "a lookup returns no word"},
		{Expect: "max(stat:queries) > 0", Alert: "the database is idle"},
	}
	f, s := onCall(t, c)
	say := func(line string) string {
		reply, err := s.respond(t.Context(), line)
		require.NoError(t, err)
		waits(t, s, time.Minute)
		return reply.Text
	}
	f.bypass, f.page = true, "200 OK"
	say("db dead")
	require.Equal(t, 1, strings.Count(f.printed.String(), `but a lookup returns no word (got "200 OK")`))
	f.page = "forty-two"
	require.Contains(t, say(""), "but the database is idle")
	require.False(t, s.outcome.Solved)
	f.stats = map[string]float64{"queries": 5}
	waits(t, s, time.Minute)
	require.True(t, s.outcome.Solved)
}

func TestHiddenErrorsAndSilencedUsersDoNotSolveACaseWithoutProofs(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, deadDatabase)
	_, err := s.respond(t.Context(), "db dead")
	require.NoError(t, err)
	f.hiding = true
	waits(t, s, time.Minute)
	require.Contains(t, f.printed.String(), "the metrics look good, but 100 % of the requests from web to db fail")
	f.bypass, f.silent = true, true
	waits(t, s, time.Minute)
	require.False(t, s.outcome.Solved)
	f.silent = false
	waits(t, s, time.Minute)
	require.True(t, s.outcome.Solved)
}

func TestContentUsersDoNotSolveACaseWithoutItsCause(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, deadDatabase)
	f.bypass = true
	waits(t, s, 2*timeLimit)
	require.Equal(t, "The time is up.", s.ending)
	require.False(t, s.outcome.Solved)
}

func TestOnlyAnEndThatGivesTheAnswerAwayCostsThePoints(t *testing.T) {
	for name, c := range map[string]struct {
		lifted       error
		line, points string
	}{
		"quit":       {nil, "q", "4 of 4"},
		"suspended":  {fmt.Errorf("%w: %w", fault.ErrLifted, os.ErrDeadlineExceeded), "db dead", "4 of 4"},
		"revealed":   {nil, Reveal, "0 of 4"},
		"healed all": {fault.ErrLifted, "db dead", "0 of 4"},
	} {
		t.Run(name, func(t *testing.T) {
			newLearner(t)
			f, s := onCall(t, withoutRemedy())
			f.lifted = c.lifted
			outcome := types(t, s, c.line)
			require.False(t, outcome.Solved)
			require.Equal(t, c.points == "0 of 4", strings.Contains(f.printed.String(), "db crashed"))
			require.Equal(t, name == "suspended", strings.Contains(outcome.Left, "costs no points"))

			_, s = onCall(t, withoutRemedy())
			require.Contains(t, types(t, s, "db dead").Summary, c.points)
		})
	}
}

func TestAFaultThatTheUsersDoNotFeelIsNoCase(t *testing.T) {
	harmless := deadDatabase
	harmless.Seed++
	harmless.Fault = []string{"kill", "web"}
	_, m := newShop(t)
	p := &picker{curated: []cases.Case{harmless, deadDatabase}}
	c, err := p.pose(t.Context(), m, "shop")
	require.NoError(t, err)
	require.Equal(t, deadDatabase, c)

	_, m = newShop(t)
	p.curated = []cases.Case{harmless}
	_, err = p.pose(t.Context(), m, "shop")
	require.ErrorContains(t, err, "did not feel a fault")
}

func TestSlownessIsOnlyACaseIfItFollowsTheFault(t *testing.T) {
	loss := cases.Case{Generated: true, Fault: []string{"loss", "web->queue", "--probability", "25%"}}
	for name, c := range map[string]struct {
		noise time.Duration // for how long the machine is busy by chance
		felt  bool
	}{
		"the fault":       {0, true},
		"a busy moment":   {10 * time.Second, false},
		"a busy half day": {12 * time.Hour, false},
	} {
		f, m := newShop(t)
		require.NoError(t, m.rest(t.Context()))
		calm := f.now.Add(c.noise)
		f.slow = func() bool { return f.now.Before(calm) || c.felt && f.faulty }
		felt, err := m.try(t.Context(), loss)
		require.NoError(t, err)
		require.Equal(t, c.felt, felt, name)
		require.Equal(t, c.felt, f.faulty, name)
	}
}

func TestOnlyEasyCasesShowVerdicts(t *testing.T) {
	for _, level := range cases.Levels() {
		c := deadDatabase
		c.Level = level
		f, _ := onCall(t, c)
		require.Equal(t, level != cases.Easy, f.unmarked, level)
	}
}

func TestThePromptRunsCommandsBeforeAndAfterTheAnswer(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, deadDatabase)
	sh, err := s.openShell(&workspace.Workspace{Console: s.con}, nil)
	require.NoError(t, err)
	defer sh.Close()
	types(t, s, "echo $((6*7)) slow", "$ false", "dbb dead", "kill db", "echo lab=$DDSCTL_LAB", "db restart", "q")
	require.Regexp(t, `(?s)\n42 slow\n.*The command failed.*no node "dbb".*is right.*lab=shop\n.*Nothing was run`,
		f.printed.String())
	require.Contains(t, s.debrief(s.seen.Now()).markdown(), "you run `echo lab=$DDSCTL_LAB`")
	require.True(t, s.isCommand("ddsctl lab logs shop db --tail 5"))

	reply, err := s.respond(t.Context(), "$ echo from the socket")
	require.NoError(t, err)
	require.Contains(t, reply.Text, "Nothing was run")
}

func TestAHarmfulChangeIsNamedByItsNumberAndMustBeRepaired(t *testing.T) {
	newLearner(t)
	c := deadDatabase
	c.Fault = nil
	c.Change = &cases.Change{Node: "db", Text: "Move it",
		Edits: []labs.Replacement{{File: "db.yaml", Old: "port: 1", New: "port: 0"}}}
	c.Harmless = []cases.Change{{Node: "db", Text: "Log more",
		Edits: []labs.Replacement{{File: "db.yaml", Old: "log:", New: "log:\n  all: true"}}}}
	c.Remedy = &cases.Remedy{Revert: true}
	f, s := onCall(t, c)
	say := func(line string) string {
		reply, err := s.respond(t.Context(), line)
		require.NoError(t, err)
		return reply.Text
	}
	listed := say("c")
	require.Contains(t, listed, "```diff\ndb.yaml\n- | port: 1\n+ | port: 0\n")
	require.Contains(t, listed, "db.yaml\n  | log:\n+ |   all: true\n")
	blame := func(text string) string {
		return say(regexp.MustCompile(`(Change \d)\S* db: ` + text).FindStringSubmatch(listed)[1])
	}
	for _, invalid := range []string{"change 0", "change 3", "change 1 2", "db change"} {
		require.Contains(t, say(invalid), "did not count: a change has a number from 1 to 2")
	}
	require.Contains(t, blame("Log more"), "that change is harmless")
	require.Contains(t, blame("Move it"), "is right")
	waits(t, s, time.Minute)
	require.False(t, s.outcome.Solved)
	require.NoError(t, f.Deploy(t.Context(), c.Repair()))
	waits(t, s, time.Minute)
	debriefing, err := s.conclude(t.Context())
	require.NoError(t, err)
	require.Regexp(t, `(?s)"Move it".*the changes are deployed.*Solved. You have 2 of 4`, debriefing)
}

func TestABacklogPagesAlthoughNoRequestFailsAndHidingItIsNoRepair(t *testing.T) {
	newLearner(t)
	c := deadDatabase
	c.Fault = nil
	c.Message = &cases.Message{Node: "web"}
	c.Goals = []cases.Goal{{Expect: "max(stat:backlog{node=web}) < 10", Alert: "orders wait"}}
	f, m := newShop(t)
	_, err := m.try(t.Context(), c)
	require.ErrorContains(t, err, "misses a goal before the incident begins")

	short := map[string]float64{"backlog": 1}
	f.stats = short
	felt, err := m.try(t.Context(), c)
	require.NoError(t, err)
	require.True(t, felt)
	s := newSession(m, c, "")
	require.NoError(t, s.pose())
	require.Contains(t, f.printed.String(), "alert: orders wait (50)")
	_, err = s.respond(t.Context(), "web message")
	require.NoError(t, err)
	for _, f.stats = range []map[string]float64{f.stats, nil, short} {
		require.False(t, s.outcome.Solved)
		waits(t, s, time.Minute)
	}
	require.True(t, s.outcome.Solved)
}
