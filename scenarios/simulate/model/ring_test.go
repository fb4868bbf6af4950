package model_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

func TestTheRingGivesEachServerItsShare(t *testing.T) {
	for _, hash := range model.RingHashes() {
		r, err := model.NewRing(hash, []model.RingServer{{Name: "a", Weight: 1}, {Name: "b", Weight: 1},
			{Name: "c", Weight: 2}})
		require.NoError(t, err)
		counts := [3]int{}
		for i := range 10000 {
			counts[r.Place(fmt.Appendf(nil, "key:%d", i))]++
		}
		require.InDelta(t, 5000, counts[2], 1200, hash)
		require.InDelta(t, 2500, counts[0], 900, hash)
	}
}

// TestAServerThatGoesTakesOnlyItsKeys checks that the keys of the other servers stay where they are.
func TestAServerThatGoesTakesOnlyItsKeys(t *testing.T) {
	three := []model.RingServer{{Name: "a", Weight: 1}, {Name: "b", Weight: 1}, {Name: "c", Weight: 1}}
	before, err := model.NewRing("murmur", three)
	require.NoError(t, err)
	after, err := model.NewRing("murmur", three[:2])
	require.NoError(t, err)
	for i := range 1000 {
		key := fmt.Appendf(nil, "key:%d", i)
		if was := before.Place(key); was < 2 {
			require.Equal(t, was, after.Place(key))
		}
	}
}

func TestWhatIsNoRingIsRefused(t *testing.T) {
	_, err := model.NewRing("sha1", []model.RingServer{{Name: "a", Weight: 1}})
	require.ErrorContains(t, err, `unknown hash "sha1"`)
	_, err = model.NewRing("murmur", nil)
	require.Error(t, err)
}
