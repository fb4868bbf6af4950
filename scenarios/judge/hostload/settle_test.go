package hostload

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyACertainFailureIsAFailureAndLuckEarnsNothing(t *testing.T) {
	for name, c := range map[string]struct {
		measured []Outcome
		want     Outcome
		counts   int // the number of the measurement
	}{
		"a pass":                         {[]Outcome{Held}, Held, 1},
		"a clear failure":                {[]Outcome{Failed}, Failed, 1},
		"a pass after no verdict":        {[]Outcome{Inconclusive, Inconclusive, Held}, Held, 3},
		"never a verdict":                {[]Outcome{Inconclusive, Inconclusive, Inconclusive}, Inconclusive, 3},
		"a pass after an excuse":         {[]Outcome{Excused, Held}, Held, 2},
		"a machine that stays busy":      {[]Outcome{Excused, Excused}, Excused, 2},
		"an error that may be a bug":     {[]Outcome{Doubtful}, Doubtful, 1},
		"a miss that repeats":            {[]Outcome{Missed, Missed}, Failed, 2},
		"a miss that gets worse":         {[]Outcome{Missed, Inconclusive, Failed}, Failed, 3},
		"a miss that does not repeat":    {[]Outcome{Missed, Held}, Missed, 1},
		"a miss that cannot be repeated": {[]Outcome{Inconclusive, Inconclusive, Missed}, Missed, 3},
	} {
		tries := 0
		counts, got, err := Settle(func(again string) (int, Outcome, error) {
			tries++
			assert.Regexp(t, map[int]string{1: "^$", 2: `\w, try 2 of 3`, 3: `\w, try 3 of 3`}[tries], again, name)
			return tries, c.measured[tries-1], nil
		})
		require.NoError(t, err, name)
		assert.Equal(t, []any{c.want, c.counts}, []any{got, counts}, name)
		assert.Len(t, c.measured, tries, name)
	}
	lost := errors.New("lost")
	_, got, err := Settle(func(string) (int, Outcome, error) { return 0, Failed, lost })
	require.ErrorIs(t, err, lost)
	assert.Equal(t, Inconclusive, got)
}
