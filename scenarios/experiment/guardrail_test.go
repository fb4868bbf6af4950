package experiment

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// mailer adds the nodes of signup-flow. It sends some emails per Snapshot, and a share of them twice.
func mailer(emails uint64, repeated float64) func(*telemetry.Snapshot) {
	var duplicates float64
	return func(s *telemetry.Snapshot) {
		duplicates += float64(emails) * repeated
		s.Nodes = append(s.Nodes,
			telemetry.Node{Name: "mailer", ID: "2", Role: "subscriber", Health: telemetry.HealthReady},
			telemetry.Node{
				Name: "mail", ID: "3", Role: "mail", Health: telemetry.HealthReady,
				Stats: map[string]float64{"ledger_duplicates": duplicates},
			})
		s.Links = append(s.Links, telemetry.Link{
			From: "mailer", To: "mail", Declared: true, Observed: true,
			Requests: &telemetry.Requests{Latest: telemetry.Counts{Ended: emails}},
		})
	}
}

func TestAMailerThatSendsNothingIsNotBetter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := format.Experiment{Value: "increase(stat:ledger_duplicates{node=mail})", Window: seconds(8)}
		try := func(emails uint64, repeated float64) Trial {
			lab := newShop()
			lab.alter = mailer(emails, repeated)
			return lab.try(t, Order{Experiment: e}, nil)
		}

		control := try(10, 0.2)
		assert.Equal(t, "worse: mailer sent nothing to mail", Weigh(e, control, try(0, 0)).String())
		assert.Equal(t, "better", Weigh(e, control, try(8, 0)).String())
	})
}

func TestWorkThatIsLeftOverAfterTheUsersHaveStoppedIsNotDemanded(t *testing.T) {
	e := format.Experiment{Value: "increase(stat:ledger_duplicates)"}
	trial := func(laterRequests uint64, later work.Done) Trial {
		later.Services = []string{"phones"}
		second := &Service{Users: []Users{{Workload: "logins", Requests: laterRequests}}, Work: []work.Done{later}}

		trial := measured(e, "", 0)
		trial.Service = &Service{Users: []Users{{Workload: "logins", Requests: 80}}}
		trial.Price = &Result{Service: second}
		return trial
	}
	retried, finished := work.Done{Succeeded: 7}, work.Done{Idle: "sms"}

	assert.Empty(t, HarmsOf(e, trial(1, retried), trial(1, finished)))
	assert.Equal(t, "worse: sms sent nothing to phones afterwards",
		Weigh(e, trial(80, retried), trial(80, finished)).String())
}

func TestAnOutageBeforeTheWindowIsShown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), newShop()
		e.Settle = seconds(5)
		control := lab.try(t, Order{Experiment: e}, nil)

		lab.fixed = true
		lab.alter = func(s *telemetry.Snapshot) {
			if len(s.Faults) > 0 && s.Time.Sub(control.Ended) < 8*time.Second {
				s.Traffic[0].Failed, s.Traffic[0].Succeeded = s.Traffic[0].Completed, 0
			}
		}

		got := Weigh(e, control, lab.try(t, Order{Experiment: e}, nil))
		assert.Regexp(t, `^a trade-off: \d+ % fail at first$`, got.String())
	})
}

func TestADesignThatWinsItsFigureByDoingHarmIsNamed(t *testing.T) {
	e := format.Experiment{Value: "failed{workload=visitors}"}
	trial := func(failed float64, change func(visitors, buyers *Users, s *Service)) Trial {
		visitors := Users{Workload: "visitors", Paced: true, Requests: 300, Unserved: uint64(failed)}
		visitors.P50, visitors.P75, visitors.P90, visitors.P99 = 0.1, 0.2, 0.3, 0.5
		visitors.Waiting = [3]int{16, 18, 17}
		buyers, s := visitors, &Service{}
		buyers.Workload, buyers.Unserved = "buyers", 3
		change(&visitors, &buyers, s)

		t := measured(e, "", failed)
		s.Users, t.Service = []Users{visitors, buyers}, s
		return t
	}
	control := trial(100, func(_, _ *Users, _ *Service) {})

	for want, change := range map[string]func(visitors, buyers *Users, s *Service){
		"better": func(v, b *Users, s *Service) { v.P90, b.Unserved, s.Backlog = 0.9, 12, 16 },

		"worse: 100 % fail (buyers)":      func(_, b *Users, _ *Service) { b.Unserved = 300 },
		"a trade-off: 40 % fail (buyers)": func(_, b *Users, _ *Service) { b.Unserved = 120 },
		"worse: 80 % fail (visitors)":     func(v, _ *Users, _ *Service) { v.Unserved = 240 }, // they never end
		"worse: requests pile up without end (visitors)": func(v, _ *Users, _ *Service) {
			v.Waiting = [3]int{20, 44, 90}
		},
		"worse: 100 % fail (visitors)": func(v, _ *Users, _ *Service) { // a timeout limits the open ones
			v.Unserved, v.Waiting = 300, [3]int{0, 60, 63}
		},
		"a trade-off: responses take 26s (visitors)": func(v, _ *Users, _ *Service) { v.P90 = 26 },
		"a trade-off: 50 % of the reads find nothing (buyers)": func(_, b *Users, _ *Service) {
			b.Misses = 0.5
		},
		"a trade-off: 40 items are unfinished": func(_, _ *Users, s *Service) { s.Backlog = 40 },
		"not compared: users sent 400 requests instead of 600": func(v, _ *Users, _ *Service) {
			v.Requests = 100
		},
	} {
		assert.Equal(t, want, Weigh(e, control, trial(0, change)).String())
	}
}

func TestADesignThatFailsEveryRequestIsWorseAlthoughItsFigureIsMissing(t *testing.T) {
	e := format.Experiment{Value: "slower{than=100ms}"}
	control, broken := measured(e, "a", 1), measured(e, "b", 0)
	control.Service = &Service{Users: []Users{{Requests: 250}}}
	broken.Service, broken.Problem = &Service{Users: []Users{{Requests: 250, Unserved: 250}}}, "nothing was measured"

	assert.Equal(t, "worse: 100 % fail", Weigh(e, control, broken).String())

	broken.Service = control.Service
	assert.Equal(t, Unknown, Weigh(e, control, broken).Outcome)
}

func TestResponsesMustKeepTheirContent(t *testing.T) {
	e := format.Experiment{Value: "p99"}
	responding := func(seconds float64, page string) Trial {
		t := measured(e, "", seconds)
		t.Replies = map[string][]response.Reply{}
		for i := range 10 {
			body := strings.ReplaceAll(page, "N", fmt.Sprint(i))
			t.Replies["shop"] = append(t.Replies["shop"], response.Of(200, nil, []byte(body)))
		}
		return t
	}
	const product = "this is the page of product N with its price and a picture"
	const page = product + ", and we recommend several others that people have bought"

	for body, want := range map[string]string{
		page:        `^better$`,
		product:     `^a trade-off: responses have 58 B instead of 115 B$`,
		"Error 200": `^worse: responses have 9 B instead of 115 B$`,

		product + ", and we recommend several others, which are on sale today only": `^better$`,
	} {
		assert.Regexp(t, want, Weigh(e, responding(0.5, page), responding(0.001, body)).String())
	}
}

func TestAServerThatGetsNoWorkIsAHarmUnlessTheLabAllowsIt(t *testing.T) {
	plain := format.Experiment{Value: "failed"}
	priced := plain
	priced.Price = &format.Price{Value: "share{by=v2}", Better: "higher"}
	priced.May = &format.Permissions{Bypass: []string{"v2"}}

	trial := func(failed, share float64, v2 work.Done) Trial {
		t := measured(plain, "", failed)
		v2.Services = []string{"v2"}
		t.Service = &Service{Work: []work.Done{v2}}
		t.Price = &Result{Value: share, Requests: 1000, Noise: 0.03}
		return t
	}
	control, rollback := trial(100, 1, work.Done{Succeeded: 900}), trial(0, 0, work.Done{Idle: "nginx"})

	assert.Equal(t, "worse: nginx sent nothing to v2", Weigh(plain, control, rollback).String())
	assert.Equal(t, "a trade-off", Weigh(priced, control, rollback).String())

	servedAnotherWay := trial(0, 1, work.Done{Succeeded: 900, Idle: "cache"})
	assert.Equal(t, "better", Weigh(plain, control, servedAnotherWay).String())
}

func TestAServiceMayRefuseWhatExceedsItsCapacity(t *testing.T) {
	e := format.Experiment{Value: "failed"}
	trial := func(failed, done, refused float64) Trial {
		t := measured(e, "", failed)
		t.Service = &Service{Work: []work.Done{{Services: []string{"database"}, Succeeded: done, Failed: refused}}}
		return t
	}
	control := trial(150, 100, 0)

	assert.Equal(t, "better", Weigh(e, control, trial(50, 100, 50)).String())
	assert.Equal(t, "worse: 80 % of the requests to database fail", Weigh(e, control, trial(50, 30, 120)).String())
}

func TestAHealthCheckMayFailInItsDatabaseButMustReachIt(t *testing.T) {
	e := format.Experiment{Value: "status{workload=probe,code=2xx}"}
	e.May = &format.Permissions{Fail: []string{"probe"}}
	trial := func(passing float64, database work.Done) Trial {
		t := measured(e, "", passing)
		database.Services = []string{"database"}
		t.Service = &Service{Work: []work.Done{database}}
		return t
	}
	shallow := trial(1, work.Done{Succeeded: 100})

	assert.Equal(t, "better", Weigh(e, shallow, trial(0, work.Done{Succeeded: 40, Failed: 20})).String())
	blind := trial(0, work.Done{Idle: "check"})
	assert.Equal(t, "worse: check sent nothing to database", Weigh(e, shallow, blind).String())
}

func TestAControlThatAnswersHardlyAnyReadsIsNoYardstickForMisses(t *testing.T) {
	e := format.Experiment{Value: "failed"}
	trial := func(failed uint64, misses float64) Trial {
		t := measured(e, "", float64(failed))
		t.Service = &Service{Users: []Users{{Workload: "shop", Requests: 467, Unserved: failed, Misses: misses}}}
		return t
	}

	assert.Equal(t, "better", Weigh(e, trial(465, 0), trial(100, 0.91)).String())
	assert.Equal(t, "a trade-off: 91 % of the reads find nothing", Weigh(e, trial(400, 0), trial(100, 0.91)).String())
}
