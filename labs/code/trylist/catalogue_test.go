package trylist

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestEveryLabHasAListThatFitsASmallTerminal(t *testing.T) {
	const minEntries, titleWidth = 3, 76
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	require.NotEmpty(t, catalogue)

	for _, e := range catalogue {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{})
		require.NoError(t, err)

		var labels []string
		for _, entry := range lab.Format.Try {
			if entry.Label != "" {
				assert.False(t, slices.Contains(labels, entry.Label), "%s repeats %q", e.Slug, entry.Label)
				labels = append(labels, entry.Label)
			}
		}
		assert.GreaterOrEqual(t, len(Of(lab.Format)), minEntries, e.Slug)
		assert.LessOrEqual(t, len(labels), MaxEntries, e.Slug)
		assert.LessOrEqual(t, len([]rune(About(lab.Format))), titleWidth, e.Slug)
	}
}
