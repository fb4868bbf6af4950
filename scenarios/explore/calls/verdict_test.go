package calls

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// The calls, replies and changes of which the cases are made.
var (
	readPosts   = Call{From: "api", To: "posts", Operation: "GET /posts", Protocol: "http", Number: 1}
	pay         = Call{From: "api", To: "bank", Operation: "POST /pay", Protocol: "http", Number: 1, writes: true}
	replace     = Call{From: "api", To: "bank", Operation: "PUT /card", Protocol: "http", Number: 1, writes: true}
	insertOrder = Call{From: "api", To: "db", Operation: "INSERT", Protocol: "mysql", Number: 1, writes: true}
	commit      = Call{From: "api", To: "db", Operation: "COMMIT", Protocol: "mysql", Number: 1, writes: true}
	increment   = Call{From: "api", To: "redis", Operation: "INCR", Protocol: "redis", Number: 1, writes: true}
	store       = Call{From: "api", To: "redis", Operation: "SET", Protocol: "redis", Number: 1, writes: true}

	refusal  = response.Reply{Status: 503, Failure: "503", Seconds: 0.1}
	notFound = response.Reply{Status: 404, Failure: "404", Seconds: 0.1}
	noAnswer = response.Reply{Failure: "timeout", TimedOut: true, Seconds: 11}
)

func pageOf(size int, counter float64) response.Reply {
	return response.Reply{Status: 200, Size: size, Seconds: 0.1, Echoes: 1, Numbers: []float64{counter}}
}

type change func(*evidence)

// tried returns the evidence of a try that has failed its call, and after which all is as usual.
func tried(kind string, call Call, changes ...change) evidence {
	kinds := allKinds(DefaultHold)
	k := kinds[slices.IndexFunc(kinds, func(k Kind) bool { return k.Name == kind })]
	e := evidence{
		try:     Try{Action: Action{Name: "GET /"}, Call: call, Kind: kind, kind: k},
		control: control{calls: []Call{call}},
		run: run{
			replies: []response.Reply{pageOf(1000, 7)}, calls: []Call{call}, firstUsers: 1,
			exchanges: []telemetry.Exchange{{Fault: k.Action, Failed: true}},
		},
		next: aftermath{recovered: true},
	}
	for i := range 6 {
		e.control.usual = e.control.usual.With(pageOf(1000, float64(i+1)))
	}
	for _, apply := range changes {
		apply(&e)
	}
	return e
}

func gets(r response.Reply) change { return func(e *evidence) { e.run.replies = []response.Reply{r} } }

// again adds further requests like the broken one to the run.
func again(n int, x telemetry.Exchange) change {
	return func(e *evidence) {
		e.run.calls = append(e.run.calls, slices.Repeat([]Call{e.try.Call}, n)...)
		e.run.exchanges = append(e.run.exchanges, slices.Repeat([]telemetry.Exchange{x}, n)...)
	}
}

func alsoUsual(c Call) change {
	return func(e *evidence) { e.control.calls = append(e.control.calls, c) }
}

func fallsBackTo(difference string) change {
	return func(e *evidence) { e.known.fallback = &Response{Status: "200", Difference: difference} }
}

func heldFor(seconds float64) change {
	return func(e *evidence) { e.known.held = &Response{Seconds: seconds} }
}

func afterwards(next aftermath) change { return func(e *evidence) { e.next = next } }

func retried(e *evidence)     { again(1, telemetry.Exchange{})(e) }
func checksRedis(e *evidence) { e.checks = []dataCheck{{service: "redis"}} }
func isWorker(e *evidence)    { e.control.workers = []string{"api"} }
func isPoll(e *evidence)      { e.try.Call.Poll = true }
func apiCrashes(e *evidence)  { e.run.crashes = append(e.run.crashes, crash{service: "api"}) }

func TestAVerdictHasExactlyTheFlawsThatItsEvidenceShows(t *testing.T) {
	foreign := pageOf(1000, 7)
	foreign.Echoes = 0
	injected := telemetry.Exchange{Fault: "error", Failed: true}
	refused := telemetry.Exchange{Failed: true}
	mixedUp := afterwards(aftermath{recovered: true, foreign: true})
	empty, reduced := gets(pageOf(20, 7)), gets(pageOf(600, 7))
	lateCrash := afterwards(aftermath{recovered: true, crashes: []crash{{service: "api"}}})
	for rules, cases := range map[string]map[string]evidence{
		"": {
			"all is as usual":              tried("error", readPosts),
			"an honest error":              tried("error", readPosts, gets(refusal)),
			"a required call is late":      tried("hold-response", readPosts, gets(refusal)),
			"a reduced page":               tried("error", readPosts, reduced),
			"a short reply after a retry":  tried("error", readPosts, empty, retried),
			"a short reply to a duplicate": tried("duplicate", readPosts, empty),
			"a write that has arrived":     tried("lose-response", pay, empty),
			"a job that is lost":           tried("lose-response", readPosts, empty, isPoll),
			"the caller was killed":        tried("kill-after", readPosts, gets(noAnswer), fallsBackTo("")),
			"an outage fails its users":    tried("outage", readPosts, gets(noAnswer)),
			"an error has two outcomes":    tried("error", readPosts, gets(refusal), fallsBackTo("")),
			"a duplicate is refused":       tried("duplicate", pay, gets(refusal), fallsBackTo("")),
			"a fallback is used":           tried("hold-response", readPosts, fallsBackTo("")),
			"pieces are read":              tried("pieces", readPosts, heldFor(3)),
			"pieces meet a short timeout":  tried("pieces", readPosts, gets(refusal), heldFor(0.2)),
			"pieces, and no timeout known": tried("pieces", readPosts, gets(refusal)),
			"an error before any timeout":  tried("error", readPosts, gets(refusal), heldFor(3)),
			"eight attempts":               tried("outage", readPosts, again(7, injected)),
			"nine attempts for two calls":  tried("outage", readPosts, again(8, injected), alsoUsual(readPosts)),
			"lost responses are not tries": tried("outage", readPosts, again(20, telemetry.Exchange{Fault: "lose"})),
			"a counter without a retry":    tried("lose-response", increment),
			"a retry that has failed":      tried("lose-response", increment, again(1, injected)),
			"a retry is refused":           tried("lose-response", increment, again(1, refused)),
			"a worker retries its job":     tried("outage", readPosts, again(50, injected), isWorker),
			"a retry after an error":       tried("error", increment, retried),
			"a counter that is checked":    tried("lose-response", increment, retried, checksRedis),
			"a counter in a loop":          tried("lose-response", increment, retried, retried, alsoUsual(increment)),
			"a value is stored again":      tried("lose-response", store, retried),
			"a read is repeated":           tried("lose-response", readPosts, retried, gets(pageOf(1000, 8))),
			"a transaction is repeated": tried(
				"lose-response", insertOrder, retried, alsoUsual(commit), gets(pageOf(1000, 8))),
			"a recovery takes time": tried("error", readPosts, afterwards(aftermath{recovered: true, trouble: "x"})),
		},
		WorksAgain: {"unnoticed": tried("error", readPosts, afterwards(aftermath{trouble: "users get 500"}))},
		noCrashOf + "api": {
			"during the try":         tried("error", readPosts, apiCrashes, gets(noAnswer)),
			"during the next action": tried("error", readPosts, lateCrash, gets(noAnswer)),
			"during both":            tried("error", readPosts, apiCrashes, lateCrash, gets(noAnswer)),
		},
		OptionalCall: {
			"it fails": tried("lose-response", readPosts, gets(refusal), fallsBackTo("")),
			"it waits": tried("hang", readPosts, gets(noAnswer), fallsBackTo("")),
		},
		FallsBack: {"it fails": tried("hold-request", readPosts, gets(refusal), fallsBackTo("600 B instead of 1 kB"))},
		Answered: {
			"no timeout":     tried("hang", readPosts, gets(noAnswer)),
			"after an error": tried("error", readPosts, gets(noAnswer)),
		},
		NotHidden: {
			"an empty page":     tried("lose-response", readPosts, empty),
			"after all retries": tried("outage", readPosts, empty),
			"a missing page":    tried("error", readPosts, gets(notFound)),
			"a write is lost":   tried("error", pay, empty),
			"one of two calls":  tried("error", readPosts, empty, retried, alsoUsual(readPosts)),
		},
		OwnData: {
			"this user":    tried("hold-response", readPosts, gets(foreign)),
			"a later user": tried("error", readPosts, mixedUp),
			"both":         tried("error", readPosts, gets(foreign), mixedUp),
		},
		ReadsWhole: {
			"it fails":     tried("pieces", readPosts, gets(refusal), heldFor(0.21)),
			"it truncates": tried("pieces", readPosts, reduced, heldFor(3)),
		},
		DoneOnce: {
			"a counter":             tried("lose-response", increment, retried),
			"the page shows it":     tried("hold-request", pay, retried, gets(pageOf(1000, 8))),
			"without a transaction": tried("lose-response", insertOrder, retried, gets(pageOf(1000, 8))),
			"a commit":              tried("lose-response", commit, retried, gets(pageOf(1000, 8))),
		},
		FewRetries: {"nine attempts": tried("outage", readPosts, again(8, injected))},
		chargedTwice: {"an invariant": tried("error", pay, func(e *evidence) {
			e.run.violations = []Violation{violationOf(chargedTwice, "1")}
		})},
	} {
		for name, e := range cases {
			v, got := verdictOf(e), ""
			for _, f := range v.flaws {
				got += f.Invariant
			}
			require.Equal(t, rules, got, name)
			require.True(t, v.doubt == nil || rules == WorksAgain, name)
		}
	}
}

func TestAPassNeedsEvidence(t *testing.T) {
	for why, lack := range map[string]change{
		"no request":       func(e *evidence) { e.run.err = errors.New("the fault has hit no request") },
		"has got nothing":  func(e *evidence) { e.run.replies = nil },
		"to rest":          func(e *evidence) { e.run.restless = errors.New("the lab does not come to rest") },
		"is not back":      afterwards(aftermath{trouble: "502", err: errors.New("api is not back")}),
		"not seen to work": afterwards(aftermath{}),
		"be measured":      func(e *evidence) { e.run.unchecked = []string{chargedTwice} },
	} {
		v := verdictOf(tried("error", readPosts, lack))
		require.ErrorContains(t, v.doubt, why)
		require.Empty(t, v.flaws, why)
	}
}

func TestACallHasAFallbackOnlyIfTheUserGetsSomethingWorthHaving(t *testing.T) {
	succeeded := func(e *evidence) { e.run.exchanges[0].Failed = false }
	absent := func(e *evidence) { e.run.calls, e.run.exchanges = nil, nil }
	require.True(t, tried("error", readPosts).fellBack())
	require.True(t, tried("lose-response", readPosts, gets(pageOf(600, 7))).fellBack())
	for name, e := range map[string]evidence{
		"an error":                 tried("error", readPosts, gets(refusal)),
		"an empty page":            tried("error", readPosts, gets(pageOf(20, 7))),
		"another user's page":      tried("error", readPosts, gets(response.Reply{Status: 200, Size: 1000})),
		"a redirect":               tried("error", readPosts, gets(response.Reply{Status: 302, Size: 1000})),
		"a retry":                  tried("error", readPosts, retried),
		"an outage":                tried("outage", readPosts),
		"the next action fails":    tried("error", readPosts, afterwards(aftermath{trouble: "users get 500"})),
		"the call has succeeded":   tried("hold-response", readPosts, succeeded),
		"the call has not come":    tried("error", readPosts, absent),
		"the fault has gone wrong": tried("error", readPosts, func(e *evidence) { e.run.err = errBroken }),
		"nothing was sent":         tried("error", readPosts, func(e *evidence) { e.run.replies = nil }),
	} {
		require.False(t, e.fellBack(), name)
	}
}

func TestWhatCanBeIntendedIsARemark(t *testing.T) {
	slowly := func(d time.Duration) change { return afterwards(aftermath{recovered: true, trouble: "x", waited: d}) }
	for start, cases := range map[string][]evidence{
		"the user gets a success that": {
			tried("error", pay, gets(pageOf(600, 7))), tried("error", readPosts, gets(pageOf(600, 7))),
		},
		"the next users also suffer": {tried("error", readPosts, slowly(3*time.Second))},
		"": {
			tried("error", readPosts), tried("error", store), tried("error", pay, checksRedis),
			tried("error", pay, gets(refusal)), tried("lose-response", replace, retried), tried("lose-response", pay),
			tried("duplicate", pay, gets(pageOf(600, 7))), tried("error", readPosts, slowly(noticeable)),
			tried("kill-after", readPosts, slowly(time.Minute)), tried("error", pay, apiCrashes),
		},
	} {
		for _, e := range cases {
			remarks := verdictOf(e).remarks
			if start == "" {
				require.Empty(t, remarks, e.try.Words())
				continue
			}
			require.Len(t, remarks, 1, e.try.Words())
			require.Contains(t, remarks[0], start)
		}
	}
}

func TestAnInvariantOfTheLabIsNoRule(t *testing.T) {
	for name, rule := range map[string]bool{WorksAgain: true, noCrashOf + "api": true, chargedTwice: false} {
		require.Equal(t, rule, Violation{Invariant: name}.isRule(), name)
	}
}
