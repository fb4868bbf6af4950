package cases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestTheFakesOfACaseApplyToItsRepairedFiles(t *testing.T) {
	const silenced = "the users are silenced"
	for _, c := range []struct {
		lab  string
		seed uint64
		want []string
	}{
		{"deadlines", 73, []string{silenced}},
		{"deadlines", 90, []string{"gateway.yaml swallows its errors", "orders.yaml swallows its errors", silenced}},
		{"multi-worker", 88,
			[]string{"detect.sh has a syntax error", "detect.sh reports success and does nothing", silenced}},
	} {
		lab, err := labs.Open(t.Context(), c.lab, labs.Options{})
		require.NoError(t, err)
		all, err := Of(lab)
		require.NoError(t, err)
		own := all[slices.IndexFunc(all, func(other Case) bool { return other.Seed == c.seed })]
		fakes, err := own.Fakes(lab)
		require.NoError(t, err)
		var got []string
		for _, f := range fakes {
			got = append(got, f.About)
			_, err := edited(lab, slices.Concat(own.Setup(), own.Release(), own.Repair(), f.Edits, f.Undo()))
			require.NoError(t, err, f.About)
		}
		require.Equal(t, c.want, got)
	}
}
