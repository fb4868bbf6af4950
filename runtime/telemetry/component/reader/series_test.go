package reader

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheMetricsOfAViewNeedNoFinalNewline(t *testing.T) {
	for _, printed := range []string{"waiting 3", "waiting 3\n"} {
		reading, err := ParseSeries(strings.NewReader(printed))
		require.NoError(t, err)
		require.Len(t, reading.Series, 1)
		require.InDelta(t, 3, reading.Series[0].Value, 0)
	}
}
