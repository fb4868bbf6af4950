package experiment

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// readings say how bad each measurement of a trial is, from 0 to 1. The trial's figures follow from them.
type readings map[string]float64

var measurements = []string{
	"visitors", "buyers", "onset", "afterwards", "healthy", // failures
	"latency", "tail", "misses", "growth", "backlog", "refused work", "missing work", "own figure", "requirement",
}

// levels include the edges at which a rule begins to apply.
var levels = []float64{0, 0.005, 0.02, 0.045, 0.1, 0.2, 0.3, 0.4, 0.5, 0.65, 0.7, 0.75, 0.9, 0.97, 0.98, 0.995, 1}

// setting is an experiment, and the number of requests of its larger workload.
type setting struct {
	format.Experiment

	requests float64
}

func anySetting(t *rapid.T) setting {
	figures := []format.Price{
		{Value: "failed"}, {Value: "failed{workload=visitors}"}, {Value: "errors{workload=buyers}"}, {Value: "p90"},
		{Value: "succeeded", Better: "higher"}, {Value: "misses{workload=visitors}"}, {Value: "last(stat:lag)"},
	}
	gain := rapid.SampledFrom(figures).Draw(t, "gain")
	e := format.Experiment{Value: gain.Value, Better: gain.Better}

	e.Price = rapid.Ptr(rapid.SampledFrom(figures), true).Draw(t, "price")
	if e.Price != nil && rapid.Bool().Draw(t, "second phase") {
		e.Price.Steps = []format.Step{{Heal: true}}
	}
	e.May = rapid.SampledFrom([]*format.Permissions{
		nil, {Reject: []string{"buyers"}}, {Reject: []string{"*"}}, {Bypass: []string{"database"}},
	}).Draw(t, "may")
	e.Must = []format.Requirement{{Otherwise: "it lies", TradeOff: rapid.Bool().Draw(t, "trade-off")}}
	return setting{e, rapid.SampledFrom([]float64{20, 200, 1000}).Draw(t, "requests")}
}

// like returns readings that differ from others in a few measurements, so that no single harm decides every case.
func like(t *rapid.T, base readings, name string) readings {
	r := readings{}
	maps.Copy(r, base)
	maps.Copy(r, rapid.MapOfN(rapid.SampledFrom(measurements), rapid.SampledFrom(levels), 0, 3).Draw(t, name))
	return r
}

// worsened yields the readings in which one measurement is at a worse level.
func (r readings) worsened(yield func(string, readings) bool) {
	for _, name := range measurements {
		for _, level := range levels {
			worse := maps.Clone(r)
			worse[name] = level
			if level > r[name] && !yield(name, worse) {
				return
			}
		}
	}
}

func (s setting) service(r readings, visitorsFail, buyersFail float64) *Service {
	median, growth := 0.002+3*r["latency"], int(100*r["growth"])
	visitors := Users{
		Workload: "visitors", Paced: true, Requests: uint64(s.requests), Unserved: uint64(visitorsFail * s.requests),
		Misses: r["misses"], P50: median, P75: median, P90: median + 3*r["tail"], P99: median + 3*r["tail"],
		Waiting: [3]int{5, 5 + growth, 5 + 2*growth},
	}
	buyers := Users{Workload: "buyers", Paced: true, Requests: 100, Unserved: uint64(buyersFail * 100)}

	done := work.Done{Services: []string{"database"}, Succeeded: 100 * (1 - r["missing work"])}
	done.Failed = 200 * r["refused work"]
	if done.Succeeded == 0 {
		done.Idle = "shop"
	}
	return &Service{Users: []Users{visitors, buyers}, Work: []work.Done{done}, Backlog: 100 * r["backlog"]}
}

func (s setting) result(e format.Experiment, r readings, service *Service) Result {
	figure := subjectOf(e)
	var result Result
	for _, u := range service.Users {
		if figure.Includes(u.Workload) {
			result.Requests += u.Requests
			result.Failed += u.Unserved
		}
	}

	result.Value = map[expect.Aspect]float64{
		expect.AboutFailures:  float64(result.Failed),
		expect.AboutSuccesses: float64(result.Requests-result.Failed) / Window(e).Seconds(),
		expect.AboutLatency:   service.Users[0].P90,
		expect.AboutMisses:    r["misses"],
		expect.AboutLab:       100 * r["own figure"],
	}[figure.Aspect]
	if figure.Aspect == expect.AboutFailures && UnitOf(e) == "%" {
		result.Value /= float64(result.Requests)
	}
	result.Noise = noise(e, result, 0)
	return result
}

func (s setting) trial(r readings) Trial {
	window := s.service(r, r["visitors"], r["buyers"])
	t := Trial{Ended: time.Unix(1, 0), Result: s.result(s.Experiment, r, window)}
	t.Service, t.Onset = window, s.service(nil, r["onset"], 0)
	t.Healthy = &Trial{Service: s.service(nil, r["healthy"], 0)}

	t.Checks = []Check{{Verdict: expect.Holds}}
	if r["requirement"] > 0.5 {
		t.Checks[0].Verdict = expect.Fails
	}

	if hasSecondPhase(s.Experiment) {
		second := s.service(r, r["afterwards"], 0)
		t.Price = new(s.result(PriceOf(s.Experiment), r, second))
		t.Price.Service = second
	} else if s.Price != nil {
		t.Price = new(s.result(PriceOf(s.Experiment), r, window))
	}
	return t
}

// Worsening leads neither from no difference to a trade-off, nor back, so they need no order.
var (
	outcomeMerit  = map[Outcome]int{Harmed: 1, Unchanged: 2, TradeOff: 2, Improved: 3}
	standingMerit = map[Standing]int{Loses: 1, Level: 2, Mixed: 2, Beats: 3}
)

func TestAWorseMeasurementNeverImprovesAVerdict(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, usual := anySetting(t), like(t, nil, "control")
		control, own := s.trial(usual), like(t, usual, "design")
		before := Weigh(s.Experiment, control, s.trial(own))
		require.Contains(t, outcomeMerit, before.Outcome)

		for name, worse := range own.worsened {
			after := Weigh(s.Experiment, control, s.trial(worse))
			if outcomeMerit[after.Outcome] > outcomeMerit[before.Outcome] || (before.Grave && !after.Grave) {
				t.Fatalf("%s at %v turns %q into %q", name, worse[name], before, after)
			}
		}
	})
}

func TestAWorseMeasurementNeverImprovesARank(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, usual := anySetting(t), like(t, nil, "control")
		other := like(t, usual, "rival")
		control, rival, own := s.trial(usual), s.trial(other), like(t, other, "design")
		before := Rank(s.Experiment, control, s.trial(own), rival)
		require.Contains(t, standingMerit, before.Standing)

		chosen := rapid.SliceOfN(rapid.SampledFrom(measurements), 4, 4).Draw(t, "worsened")
		for name, worse := range own.worsened {
			if !slices.Contains(chosen, name) {
				continue
			}
			after := Rank(s.Experiment, control, s.trial(worse), rival)
			if standingMerit[after.Standing] > standingMerit[before.Standing] {
				t.Fatalf("%s at %v turns %v into %v", name, worse[name], before, after)
			}
		}
	})
}

func TestADesignBeatsAnotherExactlyIfThatLosesAndALossHasItsReason(t *testing.T) {
	opposite := map[Standing]Standing{Beats: Loses, Loses: Beats, Level: Level, Mixed: Mixed}
	property.Check(t, func(t *rapid.T) {
		s, usual := anySetting(t), like(t, nil, "control")
		control, a, b := s.trial(usual), s.trial(like(t, usual, "a")), s.trial(like(t, usual, "b"))

		there, back := Rank(s.Experiment, control, a, b), Rank(s.Experiment, control, b, a)
		require.Equal(t, opposite[there.Standing], back.Standing)
		require.True(t, there.Standing != Loses || there.Reason != "")
	})
}

func TestEqualTrialsDoNotDiffer(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := anySetting(t)
		control, trial := s.trial(like(t, nil, "control")), s.trial(like(t, like(t, nil, "design"), "more"))

		require.Equal(t, "no clear difference", Weigh(s.Experiment, trial, trial).String())
		require.Equal(t, Level, Rank(s.Experiment, control, trial, trial).Standing)
	})
}

func TestAnOutageIsAlwaysGrave(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, usual := anySetting(t), like(t, nil, "control")
		s.requests = max(s.requests, 200) // with fewer, chance explains that none succeeds
		users := rapid.SampledFrom([]string{"visitors", "buyers"}).Draw(t, "users")
		usual[users] = rapid.Float64Range(0, 0.9).Draw(t, "usual failures")
		own := like(t, usual, "design")
		own[users] = 1

		v := Weigh(s.Experiment, s.trial(usual), s.trial(own))
		require.True(t, v.Outcome == Harmed && v.Grave, "%q", v)

		helps := Design{Should: format.EffectHelp}
		confirmed, known := Confirms(s.Experiment, helps, s.trial(usual), s.trial(own))
		require.True(t, known && !confirmed)
	})
}

func TestTheOutcomeFollowsFromAllHarms(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, usual := anySetting(t), like(t, nil, "control")
		control, trial := s.trial(usual), s.trial(like(t, usual, "design"))

		v := Weigh(s.Experiment, control, trial)
		unworded := v
		unworded.Harms = HarmsOf(s.Experiment, control, trial)
		require.Equal(t, unworded.outcome(), v.Outcome)
	})
}
