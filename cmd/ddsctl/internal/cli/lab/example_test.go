package lab

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("update", false, "write the files of the example into the manual")

// The page shows a file in blocks that have its name. If there are several, each has the next paragraph of the file.
func TestThePageShowsTheFilesOfTheExample(t *testing.T) {
	const name = "../../../../../docs/authors/write-a-lab.md"
	shown, err := os.ReadFile(name)
	require.NoError(t, err)
	dir := t.TempDir()
	files, err := initExample(t.Context(), dir)
	require.NoError(t, err)
	require.NotEmpty(t, files)
	page := string(shown)
	for _, file := range files {
		text, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(t, err)
		parts, fence := []string{string(text)}, "```"
		if strings.Contains(parts[0], fence) {
			fence += "`"
		}
		block := regexp.MustCompile(`(?ms)^` + fence + `\w+ ` + regexp.QuoteMeta(file) + `\n.*?^` + fence + `$`)
		blocks := len(block.FindAllString(page, -1))
		if blocks > 1 {
			parts = strings.Split(parts[0], "\n\n")
		}
		require.Len(t, parts, blocks, "the blocks of %s", file)
		page = block.ReplaceAllStringFunc(page, func(old string) string {
			head, _, _ := strings.Cut(old, "\n")
			part := strings.TrimSuffix(parts[0], "\n")
			parts = parts[1:]
			return head + "\n" + part + "\n" + fence
		})
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(name, []byte(page), 0o644))
		return
	}
	require.Equal(t, page, string(shown), "edit the folder example, and run `make generate`")
}
