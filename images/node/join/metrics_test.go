package join

import (
	"fmt"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
)

func TestAnAbandonedJoinIsRecentForTenSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		policy := barrier.Policy{Late: barrier.Fail, Patience: time.Second}
		s, err := New(Options{Journal: filepath.Join(t.TempDir(), "j"), Policy: policy})
		require.NoError(t, err)
		defer s.barrier.Close()
		_, err = s.barrier.Begin("bad", "", []string{"north"})
		require.NoError(t, err)
		_, err = s.barrier.AddFailure("bad", "north", barrier.Failure{})
		require.NoError(t, err)
		time.Sleep(time.Second)
		require.NoError(t, s.barrier.Review(barrier.FollowPolicy))
		for i := range 2 * namedJoins {
			_, err = s.barrier.Begin(fmt.Sprint("later-", i), "", []string{"north"})
			require.NoError(t, err)
		}
		bad, _ := s.barrier.Join("bad")

		time.Sleep(9 * time.Second)
		require.Equal(t, 1, s.Stats().RecentlyFailed)
		require.Contains(t, notable(s.barrier.Joins(), time.Now()), bad)

		time.Sleep(time.Second)
		require.Zero(t, s.Stats().RecentlyFailed)
		require.Equal(t, 1, s.Stats().Failed)
		require.NotContains(t, notable(s.barrier.Joins(), time.Now()), bad)
	})
}
