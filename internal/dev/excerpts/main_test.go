package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

func TestEveryGuideQuotesTheCodeThatRunsToday(t *testing.T) {
	const root = "../../.."
	files, err := guides(root)
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, file := range files {
		guide, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.NotEmpty(t, guidetext.Excerpts(string(guide)), "%s shows no code", file)

		filled, err := fill(root, file, string(guide))
		assert.NoError(t, err)
		assert.Equal(t, guidetext.Excerpts(filled), guidetext.Excerpts(string(guide)), "%s: run make generate", file)
	}
}
