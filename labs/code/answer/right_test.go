package answer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestNoLimitCutsTheRightRangeAtAResult(t *testing.T) {
	for _, c := range []struct {
		name, control       string
		tolerance, measured float64
		want                Span
	}{
		{"far from the limits", "50 <40 >60", 20, 52, Span{40, 60}},
		{"beyond a limit", "0.4 0 10 <0.3 >0.5", 0.3, 0.2782, Span{0.205, 0.5}},
		{"at a limit", "25 100 >25", 12, 24, Span{12, 28}},
		{"the author's number at a limit", "2000 <2000", 600, 2400, Span{1850, 3000}},
		{"halfway to a typical mistake at most", "25 33 >30", 12, 31, Span{13, 32}},
	} {
		control, err := parseControl(strings.Fields(c.control))
		require.NoError(t, err)
		n := format.Number{Tolerance: format.Tolerance{Absolute: c.tolerance}}
		require.True(t, control.Confirms(n.Tolerance, c.measured), c.name)

		got := Right(n, &control, c.measured)
		assert.InDeltaSlice(t, []float64{c.want.Low, c.want.High}, []float64{got.Low, got.High}, 1e-9, c.name)
	}
}

func TestTheBoundsOfARightRangeAreRight(t *testing.T) {
	right := Right(format.Number{Tolerance: format.Tolerance{Absolute: 0.1}}, nil, 0.7)
	assert.True(t, right.Contains(0.6) && right.Contains(0.8), right)
	assert.False(t, right.Contains(0.59) || right.Contains(0.81), right)
}
