package rounds

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestTheOrdersOfRoundsAreThoseOfTheRankTest(t *testing.T) {
	require.Equal(t, []float64{1, 1, 2, 3, 3, 3, 3, 2, 1, 1}, orders(3))
	require.Equal(t, 25, clearLeads()[5], "every pair")
}

// noise draws the figures of one round.
type noise func(*rand.Rand) figures

// spread returns a factor whose logarithm has a standard deviation.
func spread(r *rand.Rand, deviation float64) float64 { return math.Exp(deviation * r.NormFloat64()) }

func either(r *rand.Rand, chance, rare, common float64) float64 {
	if r.Float64() < chance {
		return rare * spread(r, 0.15)
	}
	return common * spread(r, 0.05)
}

func varying(deviation float64) noise {
	return func(r *rand.Rand) figures {
		failed := min(math.Round(60*spread(r, deviation)), 200)
		return figures{failed, 0.5 * spread(r, deviation), min(3*spread(r, deviation), never-1)}
	}
}

// restarts is like a database whose restart is just longer, or just shorter, than a tenth of the window.
func restarts(r *rand.Rand) figures { return figures{0, either(r, 0.6, 0.8, 0.054), 0} }

// coinTosses is the worst case: each figure has two humps, independently of the others.
func coinTosses(r *rand.Rand) figures {
	return figures{math.Round(either(r, 0.5, 100, 10)), either(r, 0.5, 0.8, 0.054), either(r, 0.5, 6, 0.3)}
}

// simulate plays rounds until the rule stops them.
func simulate(r *rand.Rand, before, after noise) (v Verdict) {
	p := plan()
	p.Experiment.Value = "" // it only affects the wording, and takes long to compile

	control, own := Side{Healthy: roundOf(well)}, Side{Healthy: roundOf(well)}
	for !v.IsFinal {
		control.Rounds, own.Rounds = append(control.Rounds, roundOf(before(r))), append(own.Rounds, roundOf(after(r)))
		if len(own.Rounds) >= Min {
			v = p.Judge(control, own)
		}
	}
	return v
}

func TestChanceGivesEqualSidesAVerdictInAtMostTwoOfAHundredRuns(t *testing.T) {
	const runs = 1000
	for name, both := range map[string]noise{
		"a restart": restarts, "coin tosses": coinTosses, "some noise": varying(0.25), "much noise": varying(1),
	} {
		r, verdicts, passes, open, rounds := rand.New(rand.NewPCG(1, 2)), 0, 0, 0, 0
		for range runs {
			v := simulate(r, both, both)
			rounds += v.Rounds
			if v.Outcome != experiment.Unchanged || v.Gain != experiment.Same {
				verdicts++
			}
			switch v.Passes {
			case expect.Holds:
				passes++
			case expect.Unknown:
				open++
			}
		}

		t.Logf("%s: %d verdicts, %d passes, %d could not tell, %.1f rounds", name, verdicts, passes, open,
			float64(rounds)/runs)
		assert.LessOrEqual(t, verdicts, runs/50, name)
	}
}

func TestTheRuleFindsTheseEffectsNineTimesInTen(t *testing.T) {
	const runs = 200
	fewerFailures := func(n noise, factor float64) noise {
		return func(r *rand.Rand) figures {
			f := n(r)
			f.failed = math.Round(factor * f.failed)
			return f
		}
	}
	faster := func(r *rand.Rand) figures { return figures{0, 0.02 * spread(r, 0.25), 0} }

	for name, sides := range map[string][2]noise{
		"40 % fewer failures, if rounds vary by 10 %": {varying(0.1), fewerFailures(varying(0.1), 0.6)},
		"50 % fewer failures, if rounds vary by 25 %": {varying(0.25), fewerFailures(varying(0.25), 0.5)},
		"70 % fewer failures, if rounds vary by 50 %": {varying(0.5), fewerFailures(varying(0.5), 0.3)},
		"20 ms instead of two humps":                  {restarts, faster},
	} {
		r, passes := rand.New(rand.NewPCG(3, 4)), 0
		for range runs {
			if simulate(r, sides[0], sides[1]).Passes == expect.Holds {
				passes++
			}
		}

		t.Logf("%s: %d of %d", name, passes, runs)
		assert.GreaterOrEqual(t, passes, runs*9/10, name)
	}
}

func TestAWorseRoundNeverGetsABetterVerdict(t *testing.T) {
	levels := [3][]float64{{0, 3, 20, 100, 145, 190, 200}, {0.002, 0.05, 0.3, 2}, {0, 0.5, 4, 12, never}}
	passing := []expect.Verdict{expect.Fails, expect.Unknown, expect.Holds}
	outcomes := []experiment.Outcome{experiment.Harmed, experiment.Unchanged, experiment.TradeOff, experiment.Improved}

	r := rand.New(rand.NewPCG(5, 6))
	draw := func() (rounds []figures) {
		usual := [3]int{r.IntN(7), r.IntN(4), r.IntN(5)}
		near := func(i int) float64 { return levels[i][max(usual[i]-r.IntN(5)/4, 0)] }
		for range Min + 1 {
			rounds = append(rounds, figures{near(0), near(1), near(2)})
		}
		return rounds
	}

	for range 300 {
		control, own := sideOf("main", draw()...), draw()
		worse, which := slices.Clone(own), r.IntN(3)
		for i := r.IntN(len(worse)); i < len(worse); i++ {
			value := []*float64{&worse[i].failed, &worse[i].slowest, &worse[i].recovery}[which]
			*value = max(*value, levels[which][r.IntN(len(levels[which]))])
		}

		was, is := plan().Judge(control, sideOf("tree", own...)), plan().Judge(control, sideOf("tree", worse...))
		require.LessOrEqual(t, slices.Index(passing, is.Passes), slices.Index(passing, was.Passes),
			"%v, then %v", own, worse)
		require.LessOrEqual(t, slices.Index(outcomes, is.Outcome), slices.Index(outcomes, was.Outcome),
			"%v is %s, and %v is %s", own, wordsOf(was), worse, wordsOf(is))
	}
}
