package lab

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

var rewrite = flag.Bool("update", false, "write the files of the example into the manual")

// The page shows a file in blocks that have its name. If there are several, each has the next paragraph of the file.
func TestThePageShowsTheFilesOfTheExample(t *testing.T) {
	const name = "../../../docs/authors/write-a-lab.md"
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

// lintEdited returns the errors of the example after some edits, each of which is a file, a pattern and its new text.
func lintEdited(t *testing.T, edits ...string) (found string) {
	dir := filepath.Join(t.TempDir(), "lag")
	require.NoError(t, os.Mkdir(dir, 0o700))
	_, err := initExample(t.Context(), dir)
	require.NoError(t, err)
	for edit := range slices.Chunk(edits, 3) {
		text, err := os.ReadFile(filepath.Join(dir, edit[0]))
		require.NoError(t, err)
		require.Regexp(t, edit[1], string(text))
		text = regexp.MustCompile(edit[1]).ReplaceAll(text, []byte(edit[2]))
		require.NoError(t, os.WriteFile(filepath.Join(dir, edit[0]), text, 0o600))
	}
	var said bytes.Buffer
	lint := newLintCommand(console.New(nil, &said, &said))
	lint.SilenceErrors, lint.SilenceUsage = true, true
	lint.SetArgs([]string{dir})
	if err := lint.ExecuteContext(t.Context()); err != nil {
		return said.String() + err.Error()
	}
	return ""
}

func TestTheExamplesInThePagesTablePassTheLint(t *testing.T) {
	page, err := os.ReadFile("../../../docs/authors/write-a-lab.md")
	require.NoError(t, err)
	_, table, _ := strings.Cut(string(page), "## For your own topic")
	code := func(start string) string {
		found := regexp.MustCompile("`(" + regexp.QuoteMeta(start) + "[^`]*)`").FindStringSubmatch(table)
		require.NotNil(t, found, start)
		return found[1]
	}
	const check, number, key = `expect: errors < 5%`, `(?s)number:\n.*absolute: 10\}`, `(?s)solution: \{n.*100\]`
	all := [][]string{
		{"lab.yaml", check, code("command:")},
		{"lab.yaml", `app: \{`, "${0}" + code("stats:") + ", ", "lab.yaml", check, "expect: " + code("stat:") + " < 1"},
		{"lab.yaml", `method: PUT`, "$0, " + code("expect_status:")},
		{"lab.yaml", number, code("choices:"), "answers.yaml", key, code("answer:")},
		{"compose.yaml", `image: ddsctl/python`, "$0\n    " + code("ports:")},
	}
	for _, fault := range []string{code("inject:"), "inject: " + code("[pause"), "inject: " + code("[cut")} {
		all = append(all, []string{"lab.yaml", `inject: \[.*?\]`, fault})
	}
	for _, metric := range []string{"p99", "succeeded", "status{", "rate{"} {
		all = append(all, []string{"lab.yaml", check, "expect: " + code(metric)})
	}
	for _, edits := range all {
		assert.Empty(t, lintEdited(t, edits...), edits)
	}
	misplaced := lintEdited(t, "lab.yaml", number, code("choices:"), "answers.yaml", key, "solution: {answer: a}")
	assert.Contains(t, misplaced, "directly under the exercise's id")
}

func TestAGuideMayHaveItsHeadingsInAnotherLanguage(t *testing.T) {
	german := []string{"guide.md", "## Do", "## Versuch", "guide.md", "## Why", "## Warum"}
	assert.Empty(t, lintEdited(t, append(german, "guide.md", "## (Predict|Watch)", "## Überlegen")...))
	assert.Empty(t, lintEdited(t, append(german, "guide.md", "## (Predict|Watch)\n.*", "")...))
	assert.Contains(t, lintEdited(t, german...), "in another language, write these four", "it mixes two languages")
}
