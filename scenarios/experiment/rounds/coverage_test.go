package rounds

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

func TestAChangedServiceMustBeExercised(t *testing.T) {
	p := site(poll("worker", 5), poll("nightly", 30), activity{link: "web mail", every: 2},
		activity{link: "web admin", call: "PING", every: 1}, activity{link: "web vault", every: 2, isKeepAlive: true})
	p.more, p.completed, p.optional = []string{"migrate", "reports", "docs"}, "migrate", "docs"

	v, _ := gated(t, changing("db", "docs", "mail", "migrate", "nightly", "web", "worker"), 1, p, p)
	assert.Equal(t, []any{"no harm", []string{"docs"}}, []any{wordsOf(v), v.Coverage.Unexercised})

	for _, idle := range []string{"reports", "admin", "vault", "unstarted"} {
		v, _ := gated(t, changing("web", idle), 1, p, p)
		assert.Equal(t, []any{"could not tell: the test never exercised " + idle, expect.Unknown, Min},
			[]any{wordsOf(v), v.Passes, v.Rounds})
	}
}

func TestAPassNamesTheLinksWhoseCallsLookAlike(t *testing.T) {
	p := site(activity{link: "web mail", every: 2})
	v, _ := gated(t, changing("web"), 1, p, p)
	require.Contains(t, fmt.Sprint(v.Notes), "whether each kind of call has resumed on web -> mail.")

	v, _ = gated(t, changing("web"), 1, site(), site())
	require.Empty(t, v.Notes)
}

func TestAVerdictNamesTheFiguresThatCouldNotGetWorse(t *testing.T) {
	for want, both := range map[string]figures{
		"[]":                  {120, 0.5, 3},
		"[failed requests]":   {194, 0.002, 1},
		"[slowest responses]": {20, 2, 1},
		"[failed requests slowest responses recovered after]": {200, 2, never},
	} {
		v := harmless(plan(usersWith())).Judge(sideOf("main", both), sideOf("tree", both))
		assert.Equal(t, want, fmt.Sprint(v.Coverage.AtLimit))
	}
}

// losing returns a side that breaks its invariant in the rounds with an x, and cannot check it in those with a ?.
func losing(rounds string, f ...figures) func(int) Round {
	return func(n int) Round {
		r := cycle(append(f, figures{194, 0.002, 1})...)(n)
		r.Invariants = []invariant.Reading{{}}
		switch {
		case n < len(rounds) && rounds[n] == 'x':
			r.Invariants[0].Excess = 3
		case n < len(rounds) && rounds[n] == '?':
			r.Invariants = nil
		}
		return r
	}
}

func TestAnInvariantThatOnlyTheChangeBreaksTwiceIsProof(t *testing.T) {
	for _, c := range []struct {
		control, own, words string
		rounds              int
	}{
		{"", "xx", `worse: it breaks "no mail is lost" in 2 of 2 rounds`, 2},
		{"", ".x.x.xx", `worse: it breaks "no mail is lost" in 2 of 4 rounds`, 4},
		{"", "x.....x", `worse: it breaks "no mail is lost" in 2 of 7 rounds`, 7},
		{"??", "xx", `worse: it breaks "no mail is lost" in 2 of 4 rounds`, 4},
		{"", "x", `could not tell: it breaks "no mail is lost" in 1 of 12 rounds`, Max},
		{"x", ".xx", `could not tell: both sides break "no mail is lost"`, Min},
		{"xxxxx", "xxxxx", `could not tell: both sides break "no mail is lost"`, Min},
		{"", "", "no harm", Min},
	} {
		p := harmless(plan())
		p.Invariants = []format.Invariant{{Name: "no mail is lost"}}
		v := play(p, losing(c.control), losing(c.own))
		assert.Equal(t, []any{c.words, c.rounds}, []any{wordsOf(v), v.Rounds})
		assert.Equal(t, c.words[0] == 'w', v.Passes == expect.Fails, c.words)
		assert.Equal(t, c.words[0] == 'w', v.Figures[len(v.Figures)-1].Words() == "worse", c.words)
	}
}

func TestAnInvariantThatTheControlHasBrokenInADisturbedRoundIsNoProof(t *testing.T) {
	p := harmless(plan())
	p.Invariants = []format.Invariant{{Name: "no mail is lost"}}
	good, bad := losing("")(0), losing("x")(0)
	control, own := Side{Rounds: []Round{good, good}}, Side{Rounds: []Round{bad, bad}}

	control.SetAside, own.SetAside = []Round{good}, []Round{good}
	require.Equal(t, expect.Fails, p.Judge(control, own).Passes)
	control.SetAside = []Round{bad}
	require.Equal(t, expect.Unknown, p.Judge(control, own).Passes)
}

func TestRoundsEndIfNoneCanLeadToAPassOrAFailure(t *testing.T) {
	wild := []figures{{0, 0.05, 0}, {0, 0.25, 0}, {0, 0.6, 0}, {0, 1.3, 0}, {0, 3, 0}}
	p := harmless(plan())
	p.Invariants = []format.Invariant{{Name: "no mail is lost"}}

	require.Greater(t, play(p, losing("", wild...), losing("", wild...)).Rounds, Min)
	v := play(p, losing("x", wild...), losing("x", wild...))
	require.Equal(t, []any{expect.Unknown, Min}, []any{v.Passes, v.Rounds})
}
