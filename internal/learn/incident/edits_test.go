package incident

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// repairing returns a session with the files of a case of the catalogue. Its cause is found, and its metrics are back.
func repairing(t *testing.T, isWanted func(cases.Case) bool) (*fakeShop, *session) {
	newLearner(t)
	all, err := cases.Catalogue()
	require.NoError(t, err)
	c := all[slices.IndexFunc(all, isWanted)]
	dir := filepath.Join(t.TempDir(), c.Lab)
	_, err = labs.InitForLearner(t.Context(), c.Lab, dir)
	require.NoError(t, err)
	files, err := labs.Open(t.Context(), dir, labs.Options{Inspect: true})
	require.NoError(t, err)
	require.NoError(t, cases.Edit(files, slices.Concat(c.Setup(), c.Release())))

	f, s := onCall(t, deadDatabase)
	s.Change, s.Harmless, s.Remedy = c.Change, c.Harmless, c.Remedy
	s.handOver(files)
	s.diagnosed, f.bypass = true, true
	return f, s
}

func sharedBucket(c cases.Case) bool { return c.Seed == 94 }

func edit(t *testing.T, s *session, file, old, with string) {
	require.NoError(t, cases.Edit(s.files, []labs.Replacement{{File: file, Old: old, New: with}}))
}

func TestACaseStaysOpenWhileASimulatedCostIsEdited(t *testing.T) {
	f, s := repairing(t, sharedBucket)
	edit(t, s, "limiter.vcl", "client.identity, 20, 1s", "client.identity, 2000, 1s")
	edit(t, s, "compose.yaml", "--latency, 25ms", "--latency, 5ms")
	waits(t, s, time.Minute)
	require.False(t, s.outcome.Solved)
	require.Contains(t, f.printed.String(), "services.replica-1.command.--latency")

	edit(t, s, "compose.yaml", "--latency, 5ms", "--latency, 25ms")
	f.unapplied = true
	waits(t, s, time.Minute)
	require.False(t, s.outcome.Solved, "the lab still runs with the edit")

	f.unapplied = false
	waits(t, s, time.Minute)
	debriefing, err := s.conclude(t.Context())
	require.NoError(t, err)
	require.Regexp(t, `(?s)Your change.*still in place.*\n\+ \|[^\n]*2000.*A remedy.*\n\+ \|[^\n]*X-Who.*Solved`,
		debriefing)
}

func TestAllRecentChangesMayBeTakenBack(t *testing.T) {
	_, s := repairing(t, sharedBucket)
	require.NoError(t, cases.Edit(s.files, s.Rollback()))
	waits(t, s, time.Minute)
	debriefing, err := s.conclude(t.Context())
	require.NoError(t, err)
	require.Regexp(t, `(?s)--latency, 22ms.*Solved`, debriefing)
	require.NotContains(t, debriefing, "still in place")
}

func TestACostThatTheRemedyChangesMayGetAnyValue(t *testing.T) {
	_, s := repairing(t, func(c cases.Case) bool {
		return c.Change != nil && c.Change.Edits[0].New == "--latency, 150ms"
	})
	edit(t, s, "compose.yaml", "--latency, 150ms", "--latency, 7ms")
	require.Empty(t, s.editedCost(t.Context()))
}

func TestTheCommandsForOtherTerminalsReplyOnceAtThePrompt(t *testing.T) {
	newLearner(t)
	f, s := onCall(t, withoutRemedy())
	require.True(t, types(t, s, "ddsctl incident hint", "$ ddsctl incident answer db dead").Solved)
	require.Equal(t, 1, strings.Count(f.printed.String(), "Hint (1 point)"))
}
