package progress

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestProgressIsRestoredAndNeverReduced(t *testing.T) {
	s := store(t)
	passed := time.Unix(1_800_000_000, 0).UTC()
	known := Known{Attempts: 3, Hints: 1, Paid: 1, Points: 4, Passed: &passed}
	changed, err := s.Restore("lab", "first", known)
	require.NoError(t, err)
	require.True(t, changed)
	l, err := s.Load("lab")
	require.NoError(t, err)
	require.Empty(t, l.Missing(format.Exercise{Needs: []string{"first"}}), "exercises that need this one are open again")
	require.Equal(t, 4.0, l.Of("first").Best)
	require.Len(t, l.Of("first").Attempts, 3)

	changed, err = s.Restore("lab", "first", known)
	require.NoError(t, err)
	require.False(t, changed)
	changed, err = s.Restore("lab", "first", Known{Attempts: 1})
	require.NoError(t, err)
	require.False(t, changed)
	after, err := s.Load("lab")
	require.NoError(t, err)
	require.Equal(t, l.Of("first"), after.Of("first"))
}
