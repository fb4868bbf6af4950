package overview

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/trylist"
)

func TestALongDiffShowsItsLargestChange(t *testing.T) {
	diff := []trylist.Line{{Text: "timeout 10s"}, {Text: "timeout 1s", Added: true},
		{Text: "server a"}, {Text: "server a on-error mark-down", Added: true}}
	require.Equal(t, diff[2:], mainLines(diff, 2))
	require.Equal(t, diff, mainLines(diff, 4))
}

func TestALongLineShowsWhereItChanged(t *testing.T) {
	const same = "server payments payments:8080 check inter 1s rise 2 "
	diff := []trylist.Line{{Text: same + "fall 3"}, {Text: same + "fall 10", Added: true}}
	require.Equal(t, "… rise 2 fall 3", fromChange(diff[0], diff, 17))
	require.Equal(t, "… rise 2 fall 10", fromChange(diff[1], diff, 17))
}
