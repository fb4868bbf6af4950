package explore

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func TestAComparisonPassesOnlyIfItsInvariantsWereMeasured(t *testing.T) {
	const name = "the data is kept"
	result := func(change func(first, second *explore.Outcome)) explore.Result {
		unnoticed := []explore.Effect{{Level: explore.None}}
		first := explore.Outcome{Trial: explore.Trial{Kind: "kill", Target: "db"}, Effects: unnoticed}
		second := explore.Outcome{Trial: explore.Trial{Kind: "kill", Target: "api"}, Effects: unnoticed}
		change(&first, &second)
		return explore.Result{Invariants: []string{name}, Outcomes: []explore.Outcome{first, second}}
	}
	judge := func(before, now explore.Result) (said string, verdict expect.Verdict, err error) {
		var out strings.Builder
		comparison := now.Since(before)
		err = judgeComparison(&console.Console{Stdout: &out, Stderr: &out}, now, comparison, true)
		return out.String(), ChangeCases(now, comparison).Expectations[2].Verdict, err
	}
	fine := result(func(_, _ *explore.Outcome) {})
	blind := result(func(_, second *explore.Outcome) { second.Unchecked = []string{name} })
	broken := result(func(first, second *explore.Outcome) {
		first.Violations, second.Unchecked = []explore.Violation{{Invariant: name}}, []string{name}
	})

	said, verdict, err := judge(fine, blind)
	require.Error(t, err)
	require.Equal(t, expect.Unknown, verdict)
	require.Contains(t, said, "it is unknown whether the lab got worse")

	for _, same := range []explore.Result{fine, broken} {
		_, verdict, err = judge(same, same)
		require.NoError(t, err)
		require.Equal(t, expect.Holds, verdict)
	}
}
