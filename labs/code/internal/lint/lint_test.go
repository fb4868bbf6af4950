package lint_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestLintWarnsOfKeysWithoutEffect(t *testing.T) {
	dir := t.TempDir()
	text := "services:\n  web:\n    image: a\n    deploy: {endpoint_mode: vip}\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(text), 0o600))
	found, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
	require.NoError(t, err)
	require.True(t, slices.ContainsFunc(found, func(f labs.Finding) bool {
		return f.Line == 4 && f.Severity == diag.Warning &&
			f.Text == "deploy.endpoint_mode has no effect: only Swarm uses it"
	}), found)
}

func TestLintWarnsOfADiagramThatALessonWouldWrap(t *testing.T) {
	dir := t.TempDir()
	block := func(lines ...string) string { return "```\n" + strings.Join(lines, "\n") + "\n```\n" }
	guide := "# Predict, do, watch, why\n" + block("a ──▶ "+strings.Repeat("b", 70)) +
		block("a ──▶ b", strings.Repeat("c", 77)) + block("ddsctl lab up "+strings.Repeat("d", 80))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte("services: {web: {image: a}}"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "guide.md"), []byte(guide), 0o600))
	found, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
	require.NoError(t, err)
	found = slices.DeleteFunc(found, func(f labs.Finding) bool { return filepath.Base(f.File) != "guide.md" })
	require.Len(t, found, 1)
	require.Equal(t, []any{6, diag.Warning}, []any{found[0].Line, found[0].Severity})
	require.Contains(t, found[0].Text, "this diagram has 77 columns")
}
