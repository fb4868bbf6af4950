package rounds

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// commit is a change, and the result that it should get.
type commit struct {
	before, after project
	changed       []string // the default is web
	should        Goal     // the default is NotHarm

	passes               []expect.Verdict // any of them
	rounds               int              // 0 if it does not matter
	gaps, idle, atLimits []string
}

var (
	pass    = []expect.Verdict{expect.Holds}
	fail    = []expect.Verdict{expect.Fails}
	unknown = []expect.Verdict{expect.Unknown}
)

func (c commit) check(t *testing.T, name string) {
	p := plan()
	p.Should, p.Changed = cmp.Or(c.should, NotHarm), c.changed
	p.Invariants = []format.Invariant{{Name: "no order is lost"}, {Name: "no order twice"}}
	if p.Changed == nil {
		p.Changed = []string{"web"}
	}

	v, _ := gated(t, p, 1, c.before, c.after)
	var gaps []string
	for _, g := range v.Coverage.Unrecovered {
		gaps = append(gaps, g.Call.String())
	}

	assert.Contains(t, c.passes, v.Passes, "%s: %s", name, wordsOf(v))
	assert.Equal(t, cmp.Or(c.rounds, v.Rounds), v.Rounds, name)
	assert.ElementsMatch(t, c.gaps, gaps, name)
	assert.ElementsMatch(t, c.idle, v.Coverage.Unexercised, name)
	assert.ElementsMatch(t, c.atLimits, v.Coverage.AtLimit, name)
}

// calling returns calls that begin some seconds before or after the start of the fault.
func calling(link string, first, every float64, onlyIn ...int) activity {
	return activity{link: link, call: "SELECT jobs", first: faultAt + first, every: every, onlyIn: onlyIn}
}

// A model has written and labelled the cases of this file from a description of the goals, without sight of the rules.
func TestCommitsThatAffectCallsGetTheVerdictThatAnEngineerWouldGive(t *testing.T) {
	worker, config := []string{"worker"}, calling("web config", -8, endAt)
	polls, report := calling("worker db", -8, 5), calling("report db", -12, 14)
	early := calling("worker.1 db", -9, 4).dying(everyRound...)
	mail := func(a activity) project {
		a.call = ""
		return site(calling("worker db", -12, 1), activity{link: "web mail", every: 0.5}, a)
	}
	refused := calling("worker db", -8, 6)
	refused.failsFrom = faultAt

	for name, c := range map[string]commit{
		"a slow poll out of phase": {
			before: site(calling("worker db", -7, 9)), after: site(calling("worker db", -9, 9)), changed: worker,
			passes: pass,
		},
		"neither side uses a link again": {
			before: site(config), after: site(config), passes: pass, gaps: []string{"web -> config"},
		},
		"only the control's worker dies": {
			before: site(polls.dying(everyRound...)), after: site(polls), changed: worker, passes: pass,
			atLimits: []string{"recovered after"},
		},
		"another replica takes the job": {
			before:  site(early, calling("worker.1 db", 12, 4)),
			after:   site(early, calling("worker.1 db", 12, 4, 1, 3, 5), calling("worker.2 db", 12, 4, 2, 4)),
			changed: worker, passes: pass,
		},
		"the worker dies if a poll meets the outage": {
			before: site(calling("worker db", -9, 5)), after: site(calling("worker db", -9, 5).dying(2, 4)),
			changed: worker, passes: slices.Concat(fail, unknown), gaps: []string{"worker -> db"},
		},
		"one of two links dies": {
			before:  mail(calling("worker mail", -6, 7)),
			after:   mail(calling("worker mail", -6, 7).dying(everyRound...)),
			changed: worker, passes: fail, gaps: []string{"worker -> mail"},
		},
		"a call is too rare for the healthy window": {
			before: site(report), after: site(report.dying(everyRound...)), changed: []string{"report"},
			passes: fail, gaps: []string{"report -> db"},
		},
		"the calls only get errors": {
			before: site(calling("worker db", -8, 6)), after: site(refused), changed: worker,
			passes: fail, gaps: []string{"worker -> db"},
		},
	} {
		c.check(t, name)
	}
}

func TestCommitsThatAffectDataOrCoverageGetTheVerdictThatAnEngineerWouldGive(t *testing.T) {
	losing := func(failed float64, breaks ...[]int) project {
		return project{does: pageViews, failed: []float64{failed}, breaks: breaks}
	}
	failing := func(failed ...float64) project { return project{does: pageViews, failed: failed} }
	beside := func(idle string, failed float64) project {
		return project{does: pageViews, failed: []float64{failed}, more: []string{idle}}
	}
	mailing := site(poll("worker", 2), activity{link: "worker mail", every: 0.2})
	admin, export := []string{"admin"}, []string{"export"}

	for name, c := range map[string]commit{
		"only the control loses data": {before: losing(15, []int{1, 2, 4}), after: site(), passes: pass},
		"twice at once, while the control breaks another invariant": {
			before: losing(15, nil, []int{1}), after: losing(2, []int{1, 2}), passes: fail, rounds: 2,
		},
		"twice, far apart": {before: site(), after: losing(15, []int{1, 5}), passes: fail, rounds: 5},
		"only once":        {before: site(), after: losing(15, []int{1}), passes: unknown},
		"on both sides":    {before: losing(15, []int{1}), after: losing(15, []int{1, 2}), passes: unknown},

		"a figure at its limit": {
			before: failing(200, 198, 200, 195, 200), after: failing(199, 200, 200, 197, 200), passes: pass,
			atLimits: []string{"failed requests"},
		},
		"a worker that nothing calls": {before: mailing, after: mailing, changed: []string{"worker"}, passes: pass},
		"an idle service that has not changed": {
			before: beside("admin", 15), after: beside("admin", 15), changed: []string{"db"}, passes: pass,
		},
		"an idle service that has changed": {
			before: beside("admin", 15), after: beside("admin", 15), changed: admin,
			passes: unknown, rounds: Min, idle: admin,
		},
		"a gain beside an idle service": {
			before: beside("export", 150), after: beside("export", 5), changed: []string{"export", "web"},
			passes: unknown, idle: export,
		},
		"a gain beside an idle service, which should help": {
			before: beside("export", 150), after: beside("export", 5), changed: []string{"export", "web"},
			should: Help, passes: unknown, idle: export,
		},
	} {
		c.check(t, name)
	}
}
