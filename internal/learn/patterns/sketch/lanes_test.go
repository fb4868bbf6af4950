package sketch

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLanesShowWhatHappensAtTheSameTime(t *testing.T) {
	lanes, err := ParseLanes("time", "server: !0-8 (down), 8-12 (up)\nclient: !1, +2-9 (pause), 10\n")
	require.NoError(t, err)

	assert.Equal(t, `
  server  ├✗down──────────├up─────
  client    ✗ ├[pause]──────  ●
          time ──▶`, "\n"+strings.Join(lanes.lines(), "\n"))
	assert.Equal(t, "server (down, then up); client (fails, then pause, then succeeds)", lanes.describe())
}

func TestLanesThatCannotBeDrawnAreRefused(t *testing.T) {
	for text, problem := range map[string]string{
		"a: 0-8":                "is not a span",
		"a: 0-8 (x), 7-9 (y)":   "between the ticks 8 and 24",
		"a: 20-25 (beyond end)": "between the ticks 0 and 24",
	} {
		_, err := ParseLanes("time", text)
		assert.ErrorContains(t, err, problem)
	}

	lanes, err := ParseLanes("time", "a: 0-2 (a long note)")
	require.NoError(t, err)
	_, _, err = Comparison{Without: lanes, With: lanes}.SVG()
	assert.ErrorContains(t, err, `"a long note" needs`)
}
