package study

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestOnlyACopyWithTheCataloguesCommandsIsNoStranger(t *testing.T) {
	_, original, err := openLesson(t.Context(), "retry-storm", false)
	require.NoError(t, err)
	known := commandsOf(original)[0]
	found, err := filepath.Glob("../../../../labs/*/retry-storm")
	require.NoError(t, err)

	for name, c := range map[string]struct {
		edit            func(guide string) string
		trust, withheld bool
	}{
		"other words":     {edit: func(guide string) string { return guide + "\nMy notes.\n" }},
		"another command": {edit: strings.NewReplacer("$ "+known, "$ "+known+" > .profile").Replace, withheld: true},
		"with --trust":    {edit: strings.NewReplacer("$ "+known, "$ "+known+" > .profile").Replace, trust: true},
	} {
		t.Run(name, func(t *testing.T) {
			folder := t.TempDir()
			require.NoError(t, os.CopyFS(folder, os.DirFS(found[0])))
			guide, err := os.ReadFile(filepath.Join(folder, labs.GuideFile))
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(filepath.Join(folder, labs.GuideFile), []byte(c.edit(string(guide))), 0o600))

			lab, steps, err := openLesson(t.Context(), folder, c.trust)
			require.NoError(t, err)
			for _, s := range slices.DeleteFunc(slices.Clone(steps), func(s lesson.Step) bool { return len(s.Commands) == 0 }) {
				require.Equal(t, c.withheld, strings.Contains(s.Withheld, "--trust"), s.Title)
			}
			if c.trust {
				return
			}
			running := workspace.Lab{Source: folder}
			require.Equal(t, c.withheld, requireAllowed(t.Context(), nil, running, lab, steps, known) != nil)
			require.ErrorContains(t, requireAllowed(t.Context(), nil, running, lab, steps, "ddsctl lab down --all"), "--trust",
				"a line outside the lesson")
		})
	}
}
