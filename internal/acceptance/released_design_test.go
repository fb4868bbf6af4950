package acceptance

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/design"
)

// briefs.tar.gz has what `lab init --all` wrote for each brief.
func TestAReleasedCopyOfABriefOpensWithItsDesigns(t *testing.T) {
	eachRelease(t, "briefs.tar.gz", func(t *testing.T, path string) {
		for _, dir := range matching(t, unpack(t, path), "briefs", "*") {
			code, out, words := called(t.Context(), "", "lab", "lint", dir)
			require.Zero(t, code, out+words)
			brief, err := design.Open(t.Context(), dir)
			require.NoError(t, err)
			require.Len(t, brief.Rounds(), 3, dir)
			examples, err := brief.Examples()
			require.NoError(t, err)
			require.Len(t, examples.References, 2, dir)
			require.NotEmpty(t, examples.Wrong, dir)
			for _, figures := range matching(t, dir, "solution", "*", "figures.json") {
				var result design.Result // the output of --once -o json
				read(t, figures, &result)
				requireKept(t, contents(t, figures), result)
			}
		}
	})
}
