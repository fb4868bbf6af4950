package lint_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestLintAndTheGuideFollowTheTermsAndTheCode(t *testing.T) {
	dir := fixture.Write(t, t.TempDir(), map[string]string{
		"compose.yaml": "services:\n  web:\n    image: edited\n",
		"lab.yaml":     "{version: 1, title: a, terms: [quorum, split brain], lesson: [{show: Look, code: Gone}]}",
		"guide.md": "# A\n\n## Do\n\n### Look\n\n*Quorums* overlap.\n\n## Watch\n\nSplit brain.\n\n## Why\n\n" +
			"## The code\n\n`compose.yaml`:\n\n```yaml from=\"web:\"\nstale\n```\n\n" +
			"`lab.yaml`:\n\n```yaml from=\"version\"\n```\n",
	})

	findings, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
	require.NoError(t, err)
	said := fmt.Sprint(findings)
	require.Contains(t, said, `never uses the term "split brain"`, "a lesson does not show Watch")
	require.NotContains(t, said, `the term "quorum"`)
	require.Contains(t, said, `no heading "### Gone"`)
	require.Contains(t, said, "contains the hints")

	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	require.Contains(t, lab.Guide(), "```yaml\nweb:\n  image: edited\n```")
	require.NotContains(t, lab.Guide(), "title: a")
}
