package symptom_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAPeerThatLosesRequestsMakesNoOtherNodeHot(t *testing.T) {
	shown := func(busiestFails, lastFails float64) string {
		_, ever := marks(play(during(10, get("client>proxy", 165, 0, 0.01),
			get("proxy>web-1", 100, busiestFails, 0.01), get("proxy>web-2", 55, 0, 0.01),
			get("proxy>web-3", 10, lastFails, 0.01))))
		return strings.Join(ever, "\n")
	}
	require.Contains(t, shown(0, 0), "hot: 3.1×")
	require.NotContains(t, shown(0, 0.6), "web-1")
	require.Contains(t, shown(0.6, 0), "web-1")
}
