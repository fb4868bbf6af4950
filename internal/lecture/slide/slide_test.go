package slide

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
)

func textOf(b Block) string {
	var text strings.Builder
	for _, line := range b {
		for _, span := range line {
			text.WriteString(span.Text)
		}
		text.WriteString("\n")
	}
	return text.String()
}

func TestARangeIsOnlyRoundedInward(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		low := float64(rapid.IntRange(-1e9, 2e9).Draw(t, "low")) / 1e6
		high := low + float64(rapid.IntRange(1, 1e9).Draw(t, "width"))/1e6

		from, to := roundInward(low, high)
		require.True(t, low <= from && from <= to && to <= high, "%v to %v", from, to)
	})

	from, to := roundInward(0.29, 200.0/3)
	assert.Equal(t, []float64{0.29, 66.66}, []float64{from, to})
}

func TestALongHunkBreaksBeforeARemovedLine(t *testing.T) {
	var filler string
	for i := range Rows - 3 {
		filler += fmt.Sprintf("    step(%d)\n", i)
	}
	blocks := Diff("a.py", "def f():\n    keep()\n    old()\n", "def f():\n"+filler+"    keep()\n    new()\n")

	require.Len(t, blocks, 2)
	assert.LessOrEqual(t, len(blocks[0]), Rows)
	assert.Equal(t, "a.py, line 20, in def f()\n-     old()\n+     new()\n", textOf(blocks[1]))
}

func TestADiffShowsEveryChangedLineOnce(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var before, after string
		var changed []string
		marks := rapid.SampledFrom([]string{"+", "-", " ", " ", ""})
		for i, mark := range rapid.SliceOfN(marks, 0, 90).Draw(t, "marks") {
			line := fmt.Sprintf("line%d;\n", i)
			switch mark {
			case "":
				line = "\n"
			case "+", "-":
				changed = append(changed, mark+" "+line)
			}
			if mark != "+" {
				before += line
			}
			if mark != "-" {
				after += line
			}
		}

		var shown string
		for _, page := range Pack(Diff("a", before, after)...) {
			require.LessOrEqual(t, len(page), Rows)
			shown += textOf(page)
		}
		for _, line := range changed {
			require.Equal(t, 1, strings.Count(shown, line), "%s\n%s", line, shown)
		}
	})
}
