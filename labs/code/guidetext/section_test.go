package guidetext

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAGuideIsSplitAtHeadingsOutsideOfBlocks(t *testing.T) {
	const block = "```sh\n## a comment\n```\n### A step\n"
	require.Equal(t, []Section{
		{Intro, "", "# Title\n"},
		{Do, "## What to do:\n", block},
		{Why, "## Details\n", "More.\n"},
		{Reading, "## Further reading\r\n", ""},
	}, Sections("# Title\n## What to do:\n"+block+"## Details\nMore.\n## Further reading\r\n"))
}
