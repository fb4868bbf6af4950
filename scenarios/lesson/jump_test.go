package lesson

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAStepThatBuildsOnEarlierCommandsIsEnteredAtTheirBeginning(t *testing.T) {
	c := &classroom{finished: map[string]bool{}, input: []string{"g", "5", "", "", "q"}}
	steps := Steps(text, nil)
	require.Equal(t, []string{"ddsctl fault inject kill cache"}, steps[4].Commands)

	err := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), steps)
	require.ErrorIs(t, err, ErrStopped)
	require.Regexp(t, `(?s)Step 5 builds on the commands that begin in step 3\..*## 3/`, c.shown.String())
	require.Equal(t, []string{"run ddsctl lab up shop"}, c.did)
}
