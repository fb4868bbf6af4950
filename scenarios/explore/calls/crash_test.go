package calls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// crashing exits if its call fails.
func crashing(p *process) error {
	err := p.charge()
	if err != nil {
		p.locked(func() { p.exit(1) })
	}
	return err
}

func TestACallThatCrashesANodeIsAFindingAndTheSweepGoesOn(t *testing.T) {
	bubble(t, "an unhandled error", func(t *testing.T) {
		o := options()
		o.Select = Selecting([]string{"error", "lose-response", "pieces"}, nil)
		r := sweepOf(t, newShop(crashing), o)
		require.Empty(t, r.Stopped)
		require.Equal(t, []string{
			"if the response of api → payments POST /charge is lost, api exits with an error, and stays down",
		}, texts(r))
		f := r.Findings[0]
		require.True(t, f.Repeated)
		require.Equal(t, []string{"also if api → payments POST /charge is answered with an error"}, f.Others())
		require.Contains(t, drawnRows(t, f), "api exits")
		require.Equal(t, "crashes api", r.Outcomes[0].Breaks())
		require.Less(t, r.Outcomes[0].Seconds, defaultRecovery.Seconds()/2, "nothing waits for it to come back")
		require.Equal(t, []string{"pieces api → payments POST /charge"}, triesWith(r, expect.Holds))

		require.Equal(t, expect.Fails, replay(t, newShop(crashing), f).Verdict)
		require.Equal(t, expect.Holds, replay(t, newShop((*process).charge), f).Verdict)
	})
}

func TestACrashThatDoesNotRepeatIsNeitherAFindingNorAPass(t *testing.T) {
	bubble(t, "only the first failure", func(t *testing.T) {
		o := options()
		o.Select = Selecting([]string{"error"}, nil)
		r := sweepOf(t, newShop(func(p *process) error {
			err := p.charge()
			if err != nil && p.add("failures", 1) == 1 {
				p.locked(func() { p.exit(1) })
			}
			return err
		}), o)
		require.Empty(t, r.Findings)
		require.Len(t, triesWith(r, expect.Unknown), 1)
		require.NotContains(t, r.Summary(), "No finding")
	})
}

func TestAJobThatIsRepeatedAfterACrashBelongsToTheSameTry(t *testing.T) {
	redelivering := func() *shop {
		s := newShop(crashing)
		s.started = func() { s.add(chargedTwice, 1) }
		return s
	}
	bubble(t, "it was not acknowledged", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"error"}, nil)
		r := sweepOf(t, redelivering(), o)
		require.Empty(t, r.Unexplained)
		require.Equal(t, `crashes api, and breaks "no order is charged twice"`, r.Outcomes[0].Breaks())
		require.Len(t, r.Findings, 2)
		for _, f := range r.Findings {
			require.True(t, f.Repeated, f.Text)
			require.Equal(t, expect.Fails, replay(t, redelivering(), f).Verdict, f.Text)
		}
	})
}
