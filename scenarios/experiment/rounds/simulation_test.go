package rounds

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// runs is the number of experiments behind each figure. The manual has the figures that these tests log.
const runs = 500

// system starts a side, and plays one round with it.
type system func(*rand.Rand) Round

// spread returns a factor whose logarithm has a standard deviation.
func spread(r *rand.Rand, deviation float64) float64 { return math.Exp(deviation * r.NormFloat64()) }

func either(r *rand.Rand, chance, rare, common float64) float64 {
	if r.Float64() < chance {
		return rare * spread(r, 0.15)
	}
	return common * spread(r, 0.05)
}

// varying fails some requests. Each start scales all of its figures, and each figure varies as much again.
func varying(failed, deviation float64) system {
	return func(r *rand.Rand) Round {
		start := spread(r, deviation/math.Sqrt2)
		near := func(usual float64) float64 { return usual * start * spread(r, deviation/math.Sqrt2) }
		return roundOf(figures{min(math.Round(near(failed)), 200), near(0.5), min(near(3), never-1)})
	}
}

// restarts is like a database whose restart is just longer, or just shorter, than a tenth of the window.
func restarts(r *rand.Rand) Round { return roundOf(figures{0, either(r, 0.6, 0.8, 0.054), 0}) }

// coinTosses has two humps in each figure, independently of the others.
func coinTosses(r *rand.Rand) Round {
	return roundOf(figures{math.Round(either(r, 0.5, 100, 10)), either(r, 0.5, 0.8, 0.054), either(r, 0.5, 6, 0.3)})
}

// smallProject fails a handful of requests, and has a noisy tail with outliers and a worker that polls every 2 s.
func smallProject(r *rand.Rand) Round {
	failed := max(math.Round(6.5+1.5*r.NormFloat64()), 0)
	return roundOf(figures{failed, either(r, 0.1, 0.3, 0.03) * spread(r, 0.5), 0.5 + 2*r.Float64()})
}

// drawnTimeout draws its timeout when it starts.
func drawnTimeout(r *rand.Rand) Round { return roundOf(figures{0, 0.1 + 0.9*r.Float64(), 0}) }

// drawnReplica picks one of two replicas when it starts. The fault hits the first one.
func drawnReplica(r *rand.Rand) Round {
	picked := r.IntN(2)
	round := roundOf([]figures{{200, 0.5, 0.5}, well}[picked])

	used := []work.Done{{Services: []string{"db-a"}, Idle: "web"}, {Services: []string{"db-b"}, Idle: "web"}}
	used[picked].Succeeded, used[picked].Idle = 200, ""
	round.Healthy.Trial.Service.Work = used
	return round
}

// withOutages loses nearly all requests in a share of the rounds.
func withOutages(s system, share float64) system {
	return func(r *rand.Rand) Round {
		if r.Float64() < share {
			return roundOf(figures{190, 0.5, 3})
		}
		return s(r)
	}
}

// neitherBetterNorWorse are the results that claim no difference. Any other one does, even a slight one.
var neitherBetterNorWorse = []string{"no clear difference", "no clear gain", "no harm", "could not tell"}

// tally counts the results of some experiments.
type tally struct{ passed, failed, differed, rounds int }

func (t tally) String() string {
	return fmt.Sprintf("%.1f %% pass, %.1f %% fail, %.1f %% better or worse, %.1f rounds",
		100*float64(t.passed)/runs, 100*float64(t.failed)/runs, 100*float64(t.differed)/runs, float64(t.rounds)/runs)
}

// simulate plays each experiment until its verdict is final, and passes that verdict to the checks.
func simulate(t *testing.T, goal Goal, before, after system, checks ...func(Verdict)) tally {
	return simulateWith(t, 1, runs, goal, before, after, checks...)
}

func simulateWith(t *testing.T, seed uint64, runs int, goal Goal, before, after system, checks ...func(Verdict)) (
	got tally,
) {
	if testing.Short() {
		t.Skip("the simulation takes about two minutes")
	}

	r, p := rand.New(rand.NewPCG(seed, 2)), plan()
	p.Should, p.Experiment.Value = goal, "" // the value only affects the wording, and takes long to compile

	for range runs {
		v := play(p, func(int) Round { return before(r) }, func(int) Round { return after(r) })
		for _, check := range checks {
			check(v)
		}

		got.rounds += v.Rounds
		if words, _ := v.Words(); !slices.Contains(neitherBetterNorWorse, words) {
			got.differed++
		}
		switch v.Passes {
		case expect.Holds:
			got.passed++
		case expect.Fails:
			got.failed++
		}
	}
	return got
}

func TestSimulatedEqualSidesAreRarelyBetterOrWorseAndMostlyPass(t *testing.T) {
	for name, want := range map[string]struct {
		both       system
		mostlyPass bool
	}{
		"rounds vary by 10 %": {varying(60, 0.1), true},
		"rounds vary by 25 %": {varying(60, 0.25), true},
		"rounds vary by 50 %": {varying(60, 0.5), false},
		"a small project":     {smallProject, true},
		"a restart":           {restarts, false},
		"coin tosses":         {coinTosses, false},
		"a drawn timeout":     {drawnTimeout, false},
		"a drawn replica":     {drawnReplica, false},
		"10 % outages":        {withOutages(varying(60, 0.1), 0.1), false},
		"30 % outages":        {withOutages(varying(60, 0.1), 0.3), false},
	} {
		t.Run(name, func(t *testing.T) {
			helping, harmless := simulate(t, Help, want.both, want.both), simulate(t, NotHarm, want.both, want.both)
			t.Logf("should help: %s; should not harm: %s", helping, harmless)

			assert.LessOrEqual(t, max(helping.differed, harmless.differed), runs/50)
			if want.mostlyPass {
				assert.GreaterOrEqual(t, harmless.passed, runs*9/10)
				assert.LessOrEqual(t, harmless.rounds, 7*runs)
			}
		})
	}
}

// If rounds vary by 100 %, a change that should help plays nearly all rounds, and each one is another opportunity for
// chance.
func TestSimulatedEqualSidesThatVaryWildlyAreRarelyBetterOrWorse(t *testing.T) {
	const seeds, each = 10, 200
	both, played, differed := varying(60, 1), 0, 0

	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			differed += simulateWith(t, seed, each, Help, both, both).differed
			played += each
		})
	}

	t.Logf("rounds vary by 100 %%: %d of %d better or worse", differed, played)
	assert.LessOrEqual(t, differed, played/50)
}

func TestSimulatedGainsPassNineTimesInTen(t *testing.T) {
	faster := func(r *rand.Rand) Round { return roundOf(figures{0, 0.02 * spread(r, 0.25), 0}) }

	for name, sides := range map[string][2]system{
		"40 % fewer failures, if rounds vary by 10 %": {varying(60, 0.1), varying(36, 0.1)},
		"50 % fewer failures, if rounds vary by 25 %": {varying(60, 0.25), varying(30, 0.25)},
		"70 % fewer failures, if rounds vary by 50 %": {varying(60, 0.5), varying(18, 0.5)},
		"20 ms instead of two humps":                  {restarts, faster},
	} {
		got := simulate(t, Help, sides[0], sides[1])
		t.Logf("%s: %s", name, got)
		assert.GreaterOrEqual(t, got.passed, runs*9/10, name)
	}
}

func TestSimulatedHarmsRarelyPass(t *testing.T) {
	for _, deviation := range []float64{0.1, 0.25, 0.5} {
		got := simulate(t, NotHarm, varying(30, deviation), varying(60, deviation))
		t.Logf("twice the failures, if rounds vary by %.0f %%: %s", 100*deviation, got)
		assert.LessOrEqual(t, got.passed, runs/5, deviation)
	}
}

func TestSimulatedOutagesOnlyPassIfNoRoundHadOne(t *testing.T) {
	slow := func(r *rand.Rand) Round { return roundOf(figures{0, 0.5 * spread(r, 0.1), 0}) }
	fast := func(r *rand.Rand) Round { return roundOf(figures{0, 0.05 * spread(r, 0.1), 0}) }
	hadOutage := func(v Verdict) bool {
		return slices.ContainsFunc(v.Figures[0].Own.Rounds, func(failed Amount) bool { return failed.Value > 0 })
	}

	for _, share := range []float64{0.1, 0.2, 0.4} {
		for _, goal := range []Goal{Help, NotHarm} {
			got := simulate(t, goal, slow, withOutages(fast, share), func(v Verdict) {
				assert.Equal(t, hadOutage(v), v.Passes != expect.Holds, wordsOf(v))
			})
			t.Logf("an outage in %.0f %% of the rounds, should %s: %s", 100*share, goal, got)
		}
	}
}
