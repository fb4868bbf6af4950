package exercise

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

func TestEveryModelAndCountOfAHistoryHasWordsForLearners(t *testing.T) {
	for _, model := range history.Models() {
		require.Contains(t, outcomeWords, model)
		for _, name := range model.CountNames() {
			require.Contains(t, countLabels, name)
		}
	}
}

func TestTheVerdictOfAHistoryNamesOnlyWhatTheTaskAsksFor(t *testing.T) {
	lock := format.History{Model: "lock", Command: &format.Command{Node: "vault", Run: []string{"fetch", "/history"}}}
	lock.Counts = map[string]format.Range{"holders": {Min: new(1.0), Max: new(1.0)}}
	result, _ := counts(t, &tally{}, historyTask(lock), "")
	require.Equal(t, "owners: exactly 1", result.Checks[0].Expected)
	require.Equal(t, "2", result.Checks[0].Measured)

	lock.Verdict, lock.Counts = format.VerdictFails, map[string]format.Range{"overlaps": {Min: new(1.0)}}
	result, _ = counts(t, &tally{}, historyTask(lock), "")
	require.Equal(t, "overlaps of two owners: at least 1", result.Checks[0].Expected)
	require.Equal(t, "0", result.Checks[0].Measured)

	counter := format.History{Model: "counter", Counts: map[string]format.Range{"silence_ms": most(2500)}}
	result, _ = counts(t, &tally{loses: 5}, historyTask(counter), "")
	require.Equal(t, "every addition counted once", result.Checks[0].Expected)
	require.Equal(t, "a wrong count", result.Checks[0].Measured)
}
