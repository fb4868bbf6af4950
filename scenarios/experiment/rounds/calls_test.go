package rounds

import (
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func poll(by string, every float64) activity {
	return activity{link: by + " db", call: "SELECT jobs", every: every}
}

// prepared returns a project whose statements have no names before the fault.
func prepared(p project) project {
	p.does = slices.Clone(p.does)
	for i := range p.does {
		p.does[i].isPrepared = true
	}
	return p
}

func TestACallThatOnlyTheControlMakesAgainIsAHarm(t *testing.T) {
	ping := activity{link: "worker db", call: "PING", every: 1}
	validation := activity{link: "worker db", call: "SELECT (no table)", every: 2}
	probes := activity{link: "worker db", every: 3, isKeepAlive: true}
	handshake := activity{link: "worker db", every: endAt, first: healedAt + 1}
	login := activity{link: "worker db", call: "SET", every: endAt, first: 0.1}
	rare := func(by string) activity { return activity{link: by + " db", call: "SELECT jobs", every: 30, first: 18} }

	for name, c := range map[string]struct {
		dies   activity
		beside []activity
	}{
		"a poll every second":           {dies: poll("worker", 1)},
		"a poll every 5 s":              {dies: poll("worker", 5)},
		"a poll every 10 s":             {dies: poll("worker", 10)},
		"a poll every 30 s":             {rare("worker"), []activity{login}},
		"a poll inside web":             {dies: poll("web", 5)},
		"a poll every 30 s inside web":  {dies: rare("web")},
		"health checks go on":           {poll("worker", 5), []activity{ping, validation}},
		"TLS with keep-alives":          {activity{link: "worker db", every: 3}, []activity{probes}},
		"TLS with a pool that connects": {activity{link: "worker db", every: 3}, []activity{handshake}},
	} {
		control, dead := site(append(c.beside, c.dies)...), site(append(c.beside, c.dies.dying(everyRound...))...)

		for _, ahead := range []time.Duration{0, 10 * time.Minute} { // at the same time, and in turn
			first := control
			first.ahead = ahead

			v, _ := gated(t, changing("web"), 1, first, dead)
			assert.Regexp(t, `^worse: .* in 5 of 5 rounds`, wordsOf(v), name, ahead)
			assert.Regexp(t, `^\[\w+ -> db.*: only the control resumed it in 5 of 5 rounds\]$`,
				fmt.Sprint(v.Coverage.Unrecovered), name, ahead)

			v, _ = gated(t, changing("web"), 1, first, control)
			assert.Equal(t, []any{"no harm", Min, "[]"},
				[]any{wordsOf(v), v.Rounds, fmt.Sprint(v.Coverage.Unrecovered)}, name, ahead)
		}
	}
}

func TestAWorkerThatDiesInOneRoundDoesNotPassInTurnEither(t *testing.T) {
	for _, a := range []activity{poll("worker", 5), {link: "web db", call: "SELECT jobs", every: 30, first: 18}} {
		control := site(a)
		control.ahead = 10 * time.Minute
		v, _ := gated(t, changing("web"), 1, control, site(a.dying(3)))
		assert.Equal(t, expect.Unknown, v.Passes, a.link)
	}
}

func TestAWorkerThatDiesInOneRoundDoesNotPass(t *testing.T) {
	for _, by := range []string{"worker", "web"} {
		v, _ := gated(t, changing(by), 1, site(poll(by, 5)), site(poll(by, 5).dying(2)))
		assert.Equal(t, []any{expect.Unknown, []int{1}}, []any{v.Passes, v.Deciding}, by)
		assert.Contains(t, v.Notes[0].Text, "tree did not recover in 1 of 12 rounds: "+by+" no longer gets answers")

		rare := activity{link: by + " db", call: "SELECT jobs", every: 30, first: 18}
		v, _ = gated(t, changing("web"), 1, site(rare), site(rare.dying(3)))
		assert.Equal(t, []any{expect.Unknown, []int{2}}, []any{v.Passes, v.Deciding}, by)
	}
}

func TestACallWhoseNameOnlyShowsAfterTheFaultIsFollowedToo(t *testing.T) {
	control := prepared(site(poll("web", 5)))
	v, _ := gated(t, changing("web"), 1, control, prepared(site(poll("web", 5).dying(everyRound...))))
	assert.Equal(t, expect.Fails, v.Passes)
	assert.Contains(t, v.Notes[0].Text, "web no longer gets answers to SELECT jobs from db")

	for seed := range uint64(4) {
		v, _ = gated(t, changing("web"), seed, control, prepared(site(poll("web", 5).dying(Min))))
		assert.Equal(t, expect.Unknown, v.Passes, "it only dies in the last round")
	}

	backlog := activity{link: "web db", call: "INSERT errors", every: 1, from: faultAt, until: healedAt + 8}
	renamed := activity{link: "web db", call: "SELECT tasks", every: 5}
	counting := activity{link: "web db", call: "UPDATE visits", every: 0.25}
	for name, sides := range map[string][2]project{
		"the same":                  {site(poll("web", 5)), site(poll("web", 5))},
		"a new poll":                {site(), site(poll("web", 5))},
		"another table":             {site(poll("web", 5)), site(renamed)},
		"no backlog to catch up on": {site(backlog), site()},
		"one statement less":        {site(counting), site()},
	} {
		v, _ := gated(t, changing("web"), 1, prepared(sides[0]), prepared(sides[1]))
		assert.Equal(t, "no harm", wordsOf(v), name)
	}
}

func TestALinkThatStopsIsNamedBeforeTheCallsThatDependOnIt(t *testing.T) {
	send := activity{link: "worker mail", call: "POST /send", every: 1}
	mark := activity{link: "worker db", call: "UPDATE outbox", every: 1}
	stuck := site(poll("worker", 1), send.dying(everyRound...), mark.dying(everyRound...))

	v, _ := gated(t, changing("worker"), 1, site(poll("worker", 1), send, mark), stuck)
	require.Contains(t, v.Notes[0].Text, "worker no longer gets answers from mail")
}

func TestKeepingAWorkerAliveIsAGain(t *testing.T) {
	v, _ := gated(t, plan(), 1, site(poll("worker", 5).dying(everyRound...)), site(poll("worker", 5)))
	require.Equal(t, []any{"better", expect.Holds}, []any{wordsOf(v), v.Passes})
}

func TestAWorkerThatResumesMuchLaterHasALongerRecovery(t *testing.T) {
	late := poll("worker", 2)
	late.backoff = 15
	v, _ := gated(t, changing("worker"), 1, site(poll("worker", 2)), site(late))
	require.Equal(t, "worse: the recovery takes longer", wordsOf(v))
}

func TestWhatCannotBeJudgedPassesAndIsNamed(t *testing.T) {
	worker, ads := poll("worker", 5), activity{link: "web ads", call: "GET /ad", every: 1}
	settings := activity{link: "web db", call: "SELECT settings", every: 0.25}
	cached, fallback := settings, activity{link: "web db", call: "SELECT backlog", every: 1, from: faultAt, until: 30}
	cached.until = 5
	optional := site(ads.dying(everyRound...))
	optional.optional = "ads"
	primary, standby := activity{link: "worker db-1", call: "SELECT jobs", every: 2}, poll("worker", 2)
	standby.link, standby.from = "worker db-2", faultAt

	for want, sides := range map[string][2]project{
		"worker -> db: not checked, because the control did not resume it either": {
			site(worker.dying(everyRound...)), site(worker.dying(everyRound...)),
		},
		"worker -> db: not checked, because the control never uses it": {site(), site(worker.dying(everyRound...))},
		"web -> ads: only the control uses it":                         {site(ads), site()},
		"web -> db (SELECT settings): only the control uses it":        {site(settings), site()},
		"web -> db (SELECT backlog): only the control uses it":         {site(fallback), site()},
		"web -> ads: not checked, because it is optional":              {site(ads), optional},
		"web -> db (SELECT settings): not checked, because it is":      {site(settings), site(cached)},
		"worker -> db-1: not checked": {
			site(primary), site(primary.dying(everyRound...), standby),
		},
	} {
		v, _ := gated(t, changing("web"), 1, sides[0], sides[1])
		assert.Equal(t, "no harm", wordsOf(v), want)
		if assert.Len(t, v.Coverage.Unrecovered, 1, want) {
			assert.Contains(t, v.Coverage.Unrecovered[0].String(), want)
		}
	}
}

func TestAPollMayBecomeSlower(t *testing.T) {
	for _, every := range []float64{3, 10, 30, 60} {
		slower := site(poll("worker", every))
		slower.dependsOn = []string{"worker db"}
		v, _ := gated(t, changing("worker"), 1, site(poll("worker", 1)), slower)
		assert.Equal(t, "no harm", wordsOf(v), every)
	}
}

func TestALinkThatFallsOutOfUseMustBeRemovedOnPurpose(t *testing.T) {
	mail := activity{link: "web mail", every: 1}
	idle, declared, undeclared, optional := site(), site(), site(), site()
	idle.more = []string{"mail"}
	declared.more, declared.dependsOn = []string{"worker"}, []string{"worker db"}
	undeclared.more = []string{"worker"}
	optional.more, optional.optional = []string{"mail"}, "mail"
	failing := poll("web", 5)
	failing.failsFrom = 0.1

	for _, c := range []struct {
		before, after project
		words         string
	}{
		{site(mail), idle, "could not tell: web no longer calls mail"},
		{site(poll("worker", 5)), declared, "could not tell: worker no longer calls db"},
		{site(poll("web", 5)), site(failing), "worse: it stays broken in 5 of 5 rounds"},
		{site(mail), site(), "no harm"},
		{site(mail), optional, "no harm"},
		{site(poll("worker", 5)), undeclared, "no harm"},
	} {
		v, _ := gated(t, changing("web"), 1, c.before, c.after)
		assert.Equal(t, []any{c.words, Min}, []any{wordsOf(v), v.Rounds})
		assert.Len(t, v.Coverage.Unrecovered, 1, c.words)
	}
}

func TestAnExperimentMayLetAChangeBypassAService(t *testing.T) {
	p, ads := changing("web"), activity{link: "web ads", call: "GET /ad", every: 1}
	p.Experiment.May = &format.Permissions{Bypass: []string{"ads"}}
	v, _ := gated(t, p, 1, site(ads), site(ads.dying(everyRound...)))
	require.Equal(t, "no harm", wordsOf(v))
}

func TestOnlyTheFirstRoundWaitsForCallsThatNeverCome(t *testing.T) {
	once := activity{link: "web db", call: "SELECT settings", every: endAt, first: 5}
	p := site(poll("worker", 5), once)

	_, waits := gated(t, changing("web"), 1, p, p)
	require.Equal(t, rareWait.Seconds()-(playedAt-healedAt), waits[0])
	require.LessOrEqual(t, slices.Max(waits[1:]), 2.5)
}

func TestOnlyOneRoundWaitsInVainForACallThatTheFirstOneHasSeenByLuck(t *testing.T) {
	p := site(activity{link: "web db", call: "DELETE sessions", every: endAt, first: 45, onlyIn: []int{1}})
	v, waits := gated(t, changing("web"), 1, p, p)
	require.Equal(t, []any{"no harm", []float64{0, 0, 0}}, []any{wordsOf(v), waits[2:]})
}

func TestSimulatedCallsAtRandomTimesRarelyPreventAPass(t *testing.T) {
	if testing.Short() {
		t.Skip("the simulation takes about a minute")
	}

	const each = 50
	for _, every := range []float64{3, 10, 30} {
		p, passed := site(activity{link: "web db", call: "INSERT audit", every: every, isRandom: true}), 0
		for seed := range uint64(each) {
			v, _ := gated(t, changing("web"), seed, p, p)
			assert.NotEqual(t, expect.Fails, v.Passes)
			if v.Passes == expect.Holds {
				passed++
			}
		}

		t.Logf("a call every %.0f s on average: %d of %d pass", every, passed, each)
		assert.GreaterOrEqual(t, passed, each*9/10)
	}
}

func TestARoundWhoseCallsCouldNotBeWatchedDoesNotCount(t *testing.T) {
	for want, disturb := range map[string]func(*Round){
		observe.ErrSilent.Error(): func(r *Round) {
			r.running.seen = observe.Recorded(r.running.seen.Between(time.Time{}, second(30)))
		},
		hostload.Mark: func(r *Round) {
			seen := r.running.seen.Since(second(healedAt))
			for i := range seen {
				seen[i].Waited = 0.05
			}
		},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		both := [2]Round{site(poll("web", 5)).played(1, random), site(poll("web", 5).dying(1)).played(1, random)}
		disturb(&both[1])

		both, err := plan().FollowCalls(t.Context(), [2]Side{}, both, func(string) {})
		require.NoError(t, err)
		assert.Equal(t, want, both[1].Problem())
	}
}

func TestARoundDoesNotCountIfTheMachineMayHaveHeldCallsBack(t *testing.T) {
	busyFor := func(seconds float64) func([]telemetry.Snapshot) []telemetry.Snapshot {
		return func(seen []telemetry.Snapshot) []telemetry.Snapshot {
			for i, s := range seen {
				if s.Time.After(second(healedAt)) && s.Time.Before(second(healedAt+seconds)) {
					seen[i].Waited = 0.06
				}
			}
			return seen
		}
	}
	unseen := func(seen []telemetry.Snapshot) []telemetry.Snapshot {
		return slices.DeleteFunc(seen, func(s telemetry.Snapshot) bool {
			return s.Time.After(second(playedAt)) && s.Time.Before(second(playedAt+40))
		})
	}
	late := poll("worker", 2)
	late.backoff = 12

	for name, c := range map[string]struct {
		both    project
		disturb func([]telemetry.Snapshot) []telemetry.Snapshot
		want    string
	}{
		"neither side resumes":        {site(poll("worker", 5).dying(1)), busyFor(endAt), hostload.Mark},
		"no rare call is seen":        {site(), busyFor(endAt), hostload.Mark},
		"a calm wait follows":         {site(late), busyFor(12), hostload.Mark},
		"the wait was not watched":    {site(poll("worker", 5).dying(1)), unseen, "ddsctl did not see the lab for 40s"},
		"a short load delays nothing": {site(poll("worker", 2)), busyFor(5), ""},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		both := [2]Round{c.both.played(1, random), c.both.played(1, random)}
		for i, r := range both {
			both[i].running.seen = observe.Recorded(c.disturb(r.running.seen.Since(time.Time{})))
		}

		both, err := plan().FollowCalls(t.Context(), [2]Side{}, both, func(string) {})
		require.NoError(t, err)
		assert.Equal(t, c.want, both[0].Problem(), name)
	}
}

// tapped is a lab that has one request.
type tapped telemetry.Exchange

func (e tapped) Tap(_ context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	if !tap.Names {
		e.Name = ""
	}
	return func(yield func(telemetry.Snapshot, error) bool) {
		yield(telemetry.Snapshot{Time: origin, Exchanges: []telemetry.Exchange{telemetry.Exchange(e)}}, nil)
	}
}

func TestTheNamesOfCallsAreReadWithoutSecrets(t *testing.T) {
	lab := tapped{Operation: "GET /plum/jobs", Name: "GET plum:<id>"}
	seen := Watch(t.Context(), lab, strings.NewReplacer("plum", "xxxxx").Replace)
	seen.Close()

	want := []telemetry.Exchange{{Operation: "GET /xxxxx/jobs", Name: "GET xxxxx:<id>"}}
	require.Equal(t, want, seen.Last().Exchanges)
}
