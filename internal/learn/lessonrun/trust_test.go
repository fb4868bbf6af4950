package lessonrun

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestOnlyACopyWithTheCataloguesCommandsIsNoStranger(t *testing.T) {
	_, original, err := Open(t.Context(), "retry-storm", false)
	require.NoError(t, err)
	known := CommandsOf(original)[0]
	found, err := filepath.Glob("../../../labs/*/retry-storm")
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
			require.NoError(t, os.WriteFile(filepath.Join(folder, labs.GuideFile), []byte(c.edit(string(guide))),
				0o600))

			lab, steps, err := Open(t.Context(), folder, c.trust)
			require.NoError(t, err)
			hasNoCommands := func(s lesson.Step) bool { return len(s.Commands) == 0 }
			for _, s := range slices.DeleteFunc(slices.Clone(steps), hasNoCommands) {
				require.Equal(t, c.withheld, strings.Contains(s.Withheld, "--trust"), s.Title)
			}
			if c.trust {
				return
			}
			running := workspace.Lab{Source: folder}
			require.Equal(t, c.withheld, requireAllowed(t.Context(), nil, running, lab, steps, known) != nil)
			require.ErrorContains(t, requireAllowed(t.Context(), nil, running, lab, steps, "ddsctl lab down --all"),
				"--trust",
				"a line outside the lesson")
		})
	}
}

func TestACopyRunsOnlyTheTryListOfTheCatalogue(t *testing.T) {
	folder := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), "sharded-redis", folder)
	require.NoError(t, err)
	lab, steps, err := Open(t.Context(), folder, false)
	require.NoError(t, err)

	running := workspace.Lab{Source: folder}
	for _, entry := range lab.Try() {
		require.NoError(t, requireAllowed(t.Context(), nil, running, lab, steps, entry.Run))
	}

	lab.Format.Try[0].Run += " && echo more"
	require.ErrorContains(t, requireAllowed(t.Context(), nil, running, lab, steps, lab.Format.Try[0].Run), "--trust")
}

func TestAClassCannotPassForTheCatalogue(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	_, original, err := Open(t.Context(), "retry-storm", false)
	require.NoError(t, err)
	known, folder := CommandsOf(original)[0], t.TempDir()
	_, err = labs.InitForLearner(t.Context(), "retry-storm", folder)
	require.NoError(t, err)
	guide, err := os.ReadFile(filepath.Join(folder, labs.GuideFile))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(folder, labs.GuideFile),
		[]byte(strings.ReplaceAll(string(guide), "$ "+known, "$ "+known+" > .profile")), 0o600))
	offer := class.Offer{Lab: "retry-storm", Version: "0123456789abcdef"}
	require.NoError(t, handout.Add(offer, os.DirFS(folder)))
	require.NoError(t, handout.SetOffered([]class.Offer{offer}))

	// The catalogue's lab was started with --trust, before the class replaced it.
	running := workspace.Lab{Slug: "retry-storm", Source: labs.SourceCatalogue,
		State: engine.State{Containers: []engine.Container{{ID: "1",
			Labels: map[string]string{engine.LabelOptions: `{"trust":true}`}}}}}
	lab, steps, err := OfRunning(t.Context(), nil, running)
	require.NoError(t, err)
	require.Equal(t, offer.Version, lab.ClassVersion())
	require.True(t, slices.ContainsFunc(steps, func(s lesson.Step) bool {
		return strings.Contains(s.Withheld,
			"ddsctl learn retry-storm --trust")
	}))
	require.ErrorContains(t, requireAllowed(t.Context(), nil, running, lab, steps, known+" > .profile"), "--trust")
}
