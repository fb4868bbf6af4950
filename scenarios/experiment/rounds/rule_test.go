package rounds

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestTheOrdersOfRoundsAreThoseOfTheRankTest(t *testing.T) {
	require.Equal(t, []float64{1, 1, 2, 3, 3, 3, 3, 2, 1, 1}, orders(3))
	require.Equal(t, 25, clearLead(5, maxChance), "every pair")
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

	for range 600 {
		control, own := sideOf("main", draw()...), draw()
		worse, which := slices.Clone(own), r.IntN(3)
		for i := r.IntN(len(worse)); i < len(worse); i++ {
			value := []*float64{&worse[i].failed, &worse[i].slowest, &worse[i].recovery}[which]
			*value = max(*value, levels[which][r.IntN(len(levels[which]))])
		}

		p := plan()
		p.Should = []Goal{Help, NotHarm}[r.IntN(2)]
		was, is := p.Judge(control, sideOf("tree", own...)), p.Judge(control, sideOf("tree", worse...))
		require.LessOrEqual(t, slices.Index(passing, is.Passes), slices.Index(passing, was.Passes),
			"%v, then %v", own, worse)
		require.LessOrEqual(t, slices.Index(outcomes, is.Outcome), slices.Index(outcomes, was.Outcome),
			"%v is %s, and %v is %s", own, wordsOf(was), worse, wordsOf(is))
	}
}
