package lab

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
)

func TestTheNameOfEachPatternFindsTheLabsThatItsEntryLists(t *testing.T) {
	page, err := os.ReadFile("../../../docs/patterns.md")
	require.NoError(t, err)
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	entries := regexp.MustCompile(`\n### (.+)(?s:.*?)\*\*Labs?:\*\* (.+)`).FindAllStringSubmatch(string(page), -1)
	require.Len(t, entries, strings.Count(string(page), "\n### "))
	for _, entry := range entries {
		var listed []string
		for _, link := range regexp.MustCompile(`\[([\w-]+)\]`).FindAllStringSubmatch(entry[2], -1) {
			listed = append(listed, link[1])
		}
		require.NotEmpty(t, listed, entry[1])

		name, _, _ := strings.Cut(entry[1], ":")
		for _, query := range []string{entry[1], strings.ToLower(name)} {
			found, err := matching(catalogue, query)
			require.NoError(t, err)

			var slugs []string
			for _, lab := range found {
				slugs = append(slugs, lab.Slug)
			}
			assert.Subset(t, slugs, listed, query)
			assert.Less(t, len(slugs), len(catalogue)/2, query)
		}
	}
}
