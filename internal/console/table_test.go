package console

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/output"
)

func TestANarrowTableDropsItsMinorColumnsAndThenWraps(t *testing.T) {
	const text = "a sentence that is longer than a narrow terminal is wide"
	for width, want := range map[int]string{
		80: "NAME   AGE   KIND    WHAT\nweb    12s   nginx   " + text + "\n",
		64: "NAME   KIND    WHAT\nweb    nginx   a sentence that is longer than a narrow terminal\n" +
			"               is wide\n",
		40: "NAME   WHAT\nweb    a sentence that is longer than a\n       narrow terminal is wide\n",
		20: "NAME   WHAT\nweb    a sentence t…\n",
	} {
		rows := output.Rows{
			Width: width, Header: []string{"NAME", "AGE", "KIND", "WHAT"},
			Cells: [][]string{{"web", "12s", "nginx", text}},
		}
		var out strings.Builder

		rows = wrapLast(dropMinor(rows, goodWrappedText, []string{"AGE", "KIND"}))

		require.NoError(t, output.Print(&out, output.Table, nil, rows))
		require.Equal(t, want, out.String(), width)
	}
}
