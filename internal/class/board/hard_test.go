package board

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnExerciseThatMostPassAtOnceIsNotDifficult(t *testing.T) {
	require.False(t, Hard{Tried: 6, Passed: 6, FirstTry: 5}.Difficult())
	require.True(t, Hard{Tried: 6, Passed: 6, FirstTry: 3}.Difficult())
}
