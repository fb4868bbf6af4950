package sorting

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestResultsEqualThoseOfPackageSlices(t *testing.T) {
	byLastDigit := func(a, b int) int { return a%10 - b%10 }
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(0, 200).Draw(t, "length")
		values := slices.Values(rapid.SliceOfN(rapid.IntRange(0, 999), n, n).Draw(t, "values"))
		require.Equal(t, slices.SortedFunc(values, byLastDigit), Sorted(values, byLastDigit))
		require.Equal(t, slices.SortedStableFunc(values, byLastDigit), SortedStable(values, byLastDigit))
	})
}
