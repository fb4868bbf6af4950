package lesson

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestNoPlaceOrLabelIsAGoodGuessInTheCatalogue(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	questions, byPlace, byLabel := 0, map[int]int{}, map[string]int{}
	for _, e := range entries {
		for _, ex := range sharedLab(t, e.Slug).Format.Exercises {
			shown, keys := relabelled(ex)
			if keys == nil {
				continue
			}
			isRight := func(label string) bool { return ex.Predict.Answer.Is(ex.ID, keys[label]) }
			place := slices.IndexFunc(shown.Choices(), isRight)
			require.GreaterOrEqual(t, place, 0, ex.ID)
			questions++
			byPlace[place]++
			byLabel[shown.Choices()[place]]++
		}
	}
	t.Log(byPlace, byLabel)
	require.Greater(t, questions, 50)
	for place, right := range byPlace {
		require.Less(t, float64(right)/float64(questions), 0.4, "place %d", place)
	}
	for label, right := range byLabel {
		require.Less(t, float64(right)/float64(questions), 0.4, label)
	}
}

func TestALabelAnswersWithItsChoiceAndALetterThatIsNotShownDoesNot(t *testing.T) {
	ex := format.Exercise{ID: "which", Predict: &format.Predict{Answer: format.ClearAnswer("b"),
		Choices: []format.Choice{{Key: "a", Text: "none"}, {Key: "b", Text: "a third"}, {Key: "c", Text: "all"}}}}
	answers := func(line string) (screen string, passed bool) {
		c := &classroom{finished: map[string]bool{}, input: []string{line, "q"}}
		err := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), []Step{asking(ex), {ID: "why"}})
		require.ErrorIs(t, err, ErrStopped)
		return c.shown.String(), c.Finished(asking(ex))
	}
	screen, passed := answers("b")
	require.False(t, passed, "b goes back")
	require.Equal(t, 2, strings.Count(screen, "a third"))
	screen, _ = answers("a")
	require.Contains(t, screen, `That did not count: "a" is not one of the choices. Answer with x, y or z.`)
	require.NotContains(t, screen, "**b**")
	for _, label := range []string{"x", "y", "z"} {
		right := strings.Contains(screen, "**"+label+"**: a third")
		for _, line := range []string{label, "(" + strings.ToUpper(label) + ")"} {
			_, passed = answers(line)
			require.Equal(t, right, passed, line)
		}
	}
	require.Equal(t, []string{"a", "b", "c"}, ex.Choices(), "the exercise itself is unchanged")
}
