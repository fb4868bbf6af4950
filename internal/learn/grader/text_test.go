package grader

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestAGuideShowsItsAnswersAfterTheQuestions(t *testing.T) {
	lab, err := labs.Open(t.Context(), "ten-percent-experiment", labs.Options{})
	require.NoError(t, err)
	const answer = "Of all requests, 2% fail"
	require.Contains(t, lab.Guide(), answer)
	store := progress.New(t.TempDir(), nil)
	for _, id := range []string{"how-sure", "users-are-not-requests"} {
		_, err = store.Reveal(lab.Slug, id)
		require.NoError(t, err)
	}

	before := GuideSoFar(lab, store)
	require.NotContains(t, before, answer)
	require.Contains(t, before, "questions (failing-part)")
	require.Contains(t, before, "## In the book")
	commands := regexp.MustCompile(`(?m)^\$ .*`)
	require.NotEmpty(t, commands.FindAllString(before, -1))
	require.Equal(t, commands.FindAllString(lab.Guide(), -1), commands.FindAllString(before, -1))

	_, err = store.Attempt(lab.Slug, "failing-part", progress.Attempt{Answer: "2", Passed: true})
	require.NoError(t, err)
	require.Equal(t, lab.Guide(), GuideSoFar(lab, store))
}
