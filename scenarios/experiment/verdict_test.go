package experiment

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func serving(t Trial, users ...Users) Trial {
	t.Service = &Service{Users: users}
	return t
}

func TestADesignThatServesNobodyIsWorseThanAControlThatServesSome(t *testing.T) {
	e := format.Experiment{Value: "p90"}
	trial := func(p90 float64, failed uint64) Trial {
		return serving(measured(e, "", p90), Users{Workload: "users", Paced: true, Requests: 1000, Unserved: failed})
	}

	for _, failed := range []uint64{0, 650, 700, 750, 900, 990} {
		assert.Equal(t, "worse: 100 % fail", Weigh(e, trial(2, failed), trial(0.001, 1000)).String(), failed)
	}
	assert.Equal(t, "better", Weigh(e, trial(2, 999), trial(0.001, 1000)).String(), "one outage fails faster")
}

func TestMoreFailuresNeverImproveAVerdict(t *testing.T) {
	e := format.Experiment{Value: "failed", Price: &format.Price{Value: "p90"}}
	trial := func(visitors, buyers uint64, p90 float64) Trial {
		t := serving(measured(e, "", float64(visitors+buyers)),
			Users{Workload: "visitors", Paced: true, Requests: 1000, Unserved: visitors},
			Users{Workload: "buyers", Paced: true, Requests: 100, Unserved: buyers})
		t.Requests, t.Price = 1100, &Result{Value: p90, Noise: 0.003, Requests: 1100}
		return t
	}

	for _, visitors := range []uint64{300, 400, 500} {
		assert.Equal(t, "worse: 100 % fail (buyers)", Weigh(e, trial(400, 0, 2), trial(visitors, 100, 0.1)).String())
	}
}

func TestAHarmWithoutTheFaultIsGrave(t *testing.T) {
	e := format.Experiment{Value: "failed"}
	trial := func(healthy, faulty uint64) Trial {
		t := serving(measured(e, "", float64(faulty)), Users{Requests: 200, Unserved: faulty})
		t.Healthy = new(serving(Trial{}, Users{Requests: 200, Unserved: healthy}))
		return t
	}

	assert.Equal(t, "worse: without the fault, 4.5 % fail", Weigh(e, trial(0, 200), trial(9, 9)).String())
	assert.Equal(t, "better", Weigh(e, trial(0, 200), trial(1, 9)).String())
}

func TestALabMayRejectAFloodButNotLockItOut(t *testing.T) {
	e := format.Experiment{Value: "slower{workload=polite,than=250ms}"}
	trial := func(slow float64, rejected uint64) Trial {
		return serving(measured(e, "", slow),
			Users{Workload: "polite", Requests: 80}, Users{Workload: "greedy", Requests: 800, Unserved: rejected})
	}
	control := trial(1, 304)
	assert.Equal(t, "a trade-off: 82 % fail (greedy)", Weigh(e, control, trial(0, 657)).String())

	e.May = &format.Permissions{Reject: []string{"greedy"}}
	assert.Equal(t, "better", Weigh(e, control, trial(0, 657)).String())
	assert.Equal(t, "worse: 100 % fail (greedy)", Weigh(e, control, trial(0, 800)).String())
}

func TestADesignWithoutTheGainLosesHoweverCheapItIs(t *testing.T) {
	control, fix := priced("a fixed ring", 328, 0), priced("eject dead shards", 2, 0.19)

	assert.Equal(t, Ranking{Loses, "the gain is gone"}, Rank(ejection(), control, priced("edit", 320, 0), fix))
	assert.Equal(t, Unranked, Rank(ejection(), control, measured(ejection(), "no price", 0), fix).Standing)
}

// withStat returns a change of the lab that gives its first node a statistic, which depends on the Snapshot's number.
func withStat(name string, value func(nth float64) float64) func(*telemetry.Snapshot) {
	var nth float64
	return func(s *telemetry.Snapshot) {
		nth++
		s.Nodes[0].Stats = map[string]float64{name: value(nth)}
	}
}

func TestWhatMustRemainTrueIsChecked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for want, c := range map[string]struct {
			usual, own float64
			stat       string
			tradeOff   bool
		}{
			"better":                                   {0, 0, "partial", false},
			"worse: results are partial (26)":          {0, 26, "partial", false},
			"a trade-off: results are partial (26)":    {0, 26, "partial", true},
			"not checked: whether results are partial": {0, 0, "renamed", false},
		} {
			e := deadShard()
			e.Must = []format.Requirement{
				{Expect: "max(stat:partial) < 5", Otherwise: "results are partial", TradeOff: c.tradeOff},
			}
			try := func(fixed bool, stat string, partial float64) Trial {
				lab := newShop()
				lab.fixed, lab.alter = fixed, withStat(stat, func(float64) float64 { return partial })
				return lab.try(t, Order{Experiment: e}, nil)
			}

			control, trial := try(false, "partial", c.usual), try(true, c.stat, c.own)
			assert.Equal(t, want, Weigh(e, control, trial).String())

			confirmed, known := Confirms(e, Designs(e)[1], control, trial)
			assert.Equal(t, c.stat == "partial", known, want)
			assert.Equal(t, known && (c.own == 0 || c.tradeOff), confirmed, want)
		}
	})
}

func TestARequirementCanBeAboutTheTimeBeforeTheWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := deadShard()
		e.Steps, e.Settle = append(e.Steps, format.Step{Wait: seconds(4)}, format.Step{Heal: true}), seconds(1)
		e.Must = []format.Requirement{{Expect: "errors > 5%", Otherwise: "errors are hidden", During: "steps"}}

		honest, hiding := newShop(), newShop()
		hiding.fixed = true
		control := honest.try(t, Order{Experiment: e}, nil)
		got := Weigh(e, control, hiding.try(t, Order{Experiment: e}, nil))
		assert.Equal(t, "worse: errors are hidden (0 %)", got.String())
	})
}

func TestAPeakThatStillRisesIsALowerBound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := format.Experiment{Value: "max(stat:age)", Window: seconds(5)}
		textOf := func(age func(float64) float64) string {
			lab := newShop()
			lab.alter = withStat("age", age)
			return lab.try(t, Order{Experiment: e}, nil).Text(e)
		}

		assert.Regexp(t, `^at least \d+$`, textOf(func(nth float64) float64 { return nth }))
		assert.Equal(t, "3", textOf(func(nth float64) float64 { return min(nth, 3) }))
	})
}

func TestARegularCountIsNoRandomArrival(t *testing.T) {
	e := format.Experiment{Value: "stat:probes", Unit: "/s", Window: seconds(3)}
	changeAt := func(rate float64) Change { return Compare(e, measured(e, "", 0).Result, measured(e, "", rate).Result) }
	assert.Equal(t, []Change{Same, Worse}, []Change{changeAt(2.9), changeAt(3.1)})

	e.Regular = true
	assert.Equal(t, []Change{Same, Worse, Worse}, []Change{changeAt(0.34), changeAt(2.9), changeAt(3.1)})
}

func TestACommandCanSayThatItsFigureStillGrows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := deadShard()
		e.Price = &format.Price{Command: &format.Command{Node: "web", Run: []string{"age"}}, Unit: "s"}

		for printed, want := range map[string]string{"at least 14\n": "at least 14s", "2": "2s"} {
			lab := newShop()
			lab.printed = printed
			table := Table{Experiment: e}.With(lab.try(t, Order{Experiment: e, Trial: Trial{Design: "before"}}, nil))
			assert.Equal(t, want, table.Drawn("", time.Time{})[0].Price.Text)
		}
	})
}
