package labs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAGuideIsReadAsEditorsSaveIt(t *testing.T) {
	const guide = "# Café\n\n## Predict, do, watch and why\n\n```\n$ ddsctl lab up\n```\n"
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(guide)
	require.NoError(t, err)
	for name, test := range map[string]struct{ file, want, finding string }{
		"byte order mark": {"\ufeff" + guide, guide, ""},
		"CRLF":            {strings.ReplaceAll(guide, "\n", "\r\n"), guide, ""},
		"no-break spaces": {strings.NewReplacer("# ", "#\u00a0", "$ ", "$\u00a0").Replace(guide), guide, ""},
		"UTF-16":          {wide, guide, ""},
		"Windows-1252": {strings.Replace(guide, "é", "\xe9", 1),
			"# a\n\nThe guide cannot be shown: guide.md is not UTF-8",
			"(line 1): save the file with the encoding UTF-8"},
		"UTF-16 without a mark": {wide[2:],
			"# a\n\nThe guide cannot be shown: guide.md is not UTF-8", "UTF-16 without a byte order mark"},
		"too large": {guide + strings.Repeat("x", 1<<20),
			"# a\n\nThe guide cannot be shown: guide.md is larger than 1 MiB", "is larger than 1 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := fixture.Write(t, t.TempDir(), map[string]string{"compose.yaml": "services: {web: {image: web}}",
				"lab.yaml": "{version: 1, title: a}", "guide.md": test.file})
			lab, err := labs.Open(t.Context(), dir, labs.Options{})
			require.NoError(t, err)
			require.True(t, strings.HasPrefix(lab.Guide(), test.want), "%.200q", lab.Guide())

			findings, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
			require.NoError(t, err)
			var said string
			for _, f := range findings {
				if strings.HasSuffix(f.File, labs.GuideFile) {
					said += f.Text
				}
			}
			require.Contains(t, said, test.finding)
			require.Equal(t, test.finding == "", said == "", said)
		})
	}
}
