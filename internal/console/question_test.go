package console

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const pageDown = "\x1b[6~"

func TestAQuestionIsRepeatedUntilItsAnswerIsUnderstood(t *testing.T) {
	for typed, want := range map[string]struct {
		agreed bool
		asked  int
	}{
		"\n":              {true, 1},
		" YES \n":         {true, 1},
		"no\n":            {false, 1},
		pageDown + "\n\n": {true, 2},
		"z\nyy\nn\n":      {false, 3},
		pageDown + "\n":   {false, 2}, // the input ends
	} {
		var printed strings.Builder
		agreed := New(strings.NewReader(typed), io.Discard, &printed).Propose(t.Context(), "Go on?")

		assert.Equal(t, want.agreed, agreed, "%q", typed)
		assert.Equal(t, want.asked, strings.Count(printed.String(), "Go on? [Y/n] "), "%q", typed)
		assert.Equal(t, want.asked-1, strings.Count(printed.String(), "type one of these first: y, n."), "%q", typed)
	}
}

func TestAStrayKeyNeitherStopsNorContinuesALesson(t *testing.T) {
	for typed, want := range map[string]bool{pageDown + "\n\n": true, "x\nquit\n": false} {
		var printed strings.Builder
		goesOn, err := New(strings.NewReader(typed), &printed, io.Discard).AskToContinue(t.Context())

		require.NoError(t, err)
		assert.Equal(t, want, goesOn, "%q", typed)
		assert.Equal(t, 2, strings.Count(printed.String(), "[Enter: continue, q: stop] "))
	}
}
