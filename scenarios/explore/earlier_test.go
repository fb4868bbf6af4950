package explore

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

func wordsOfAll(outcomes []Outcome) (words []string) {
	for _, o := range outcomes {
		words = append(words, o.Words())
	}
	return words
}

func TestTheEarlierFaultsComeFirstWhateverTheBudget(t *testing.T) {
	earlier := explored(t, newShop(), Selection{Only: []string{"pause"}}, Options{})
	require.Greater(t, len(earlier.Outcomes), 1)

	both := Selection{Only: []string{"kill", "pause"}}
	r := explored(t, newShop(), both, Options{Earlier: earlier, Budget: time.Second})
	require.Equal(t, wordsOfAll(earlier.Outcomes), wordsOfAll(r.Outcomes))
	require.NotEmpty(t, r.Untried, "the budget still limits the others")
	require.True(t, r.Since(earlier).Gate.Passes())
}

func TestAFaultThatTheUserLeavesOutIsNamedButPasses(t *testing.T) {
	earlier := explored(t, newShop(), Selection{Only: []string{"kill", "pause proxy"}}, Options{})
	c := explored(t, newShop(), Selection{Only: []string{"kill"}}, Options{Earlier: earlier}).Since(earlier).Gate
	require.True(t, c.Passes())
	leftOut := gate.Change{Kind: gate.Uncompared, Subject: "pause proxy", Detail: "left out by --only or --skip"}
	require.Equal(t, []gate.Change{leftOut}, c.Changes)
}

func TestTheEarlierTargetsAreTriedIfTheLoadGroupsThemDifferently(t *testing.T) {
	kill := func(targets ...string) Trial { return Trial{Kind: "kill", Fault: []string{"kill", ""}}.on(targets) }
	var earlier Result
	for _, was := range []Trial{kill("c"), kill("b", "a"), {Kind: pairKind, Target: "db and a"}} {
		earlier.Outcomes = append(earlier.Outcomes, Outcome{Trial: was, Effects: []Effect{{Level: None}}})
	}

	trials := earlier.First([]Trial{kill("db"), kill("a", "b", "c"), {Kind: pairKind, Target: "a and db"}})
	var words []string
	for _, trial := range trials {
		words = append(words, trial.Words())
	}
	require.Equal(t, []string{"kill c", "kill b", "kill db and a", "kill db"}, words)
	require.Equal(t, []string{"kill", "b"}, trials[1].Fault)
	require.Equal(t, []string{"a"}, trials[1].Like)

	fit, _ := Options{Budget: time.Second}.Fit(trials)
	require.Equal(t, 3, fit)
}

// unreliable is a shop in which the first faults have no effect, and cannot be verified.
type unreliable struct {
	*shop
	misses int
}

func (u *unreliable) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	u.misses--
	if u.misses < 0 {
		return u.shop.Inject(ctx, spec)
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	f := telemetry.Fault{ID: "missed", Kind: "cpu", Target: "nobody", Verified: "unknown"}
	u.active[f.ID] = f
	return []telemetry.Fault{f}, nil
}

func TestAnEarlierFaultThatCannotBeJudgedIsTriedOnceMore(t *testing.T) {
	earlier := explored(t, newShop(), Selection{Only: []string{"kill proxy"}}, Options{})
	for misses, passes := range map[int]bool{1: true, 2: false} {
		synctest.Test(t, func(t *testing.T) {
			trials := []Trial{earlier.Outcomes[0].Trial}
			r, err := Run(t.Context(), &unreliable{newShop(), misses}, trials, Options{Earlier: earlier})
			require.NoError(t, err)
			require.Equal(t, passes, r.Since(earlier).Gate.Passes(), misses)
		})
	}
}
