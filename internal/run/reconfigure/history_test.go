package reconfigure

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// ownProject returns a running project of the user's own, and a function that edits and applies its Compose file.
func ownProject(t *testing.T) (Lab, func(image string) *draft) {
	atHome(t)
	write := func(image string) {
		require.NoError(t, os.WriteFile("shop/compose.yaml", []byte("services:\n  db:\n    image: "+image), 0o600))
	}
	require.NoError(t, os.Mkdir("shop", 0o700))
	write("redis")

	lab := open(t, "./shop", "")
	lab.Running = workspace.Lab{Name: t.Name(), Source: lab.Definition.Source}
	lab.Running.State.Networks = []engine.Network{{ID: "first"}}
	t.Cleanup(func() { saveEdits(lab.Running, nil) })

	return lab, func(image string) *draft {
		d := &draft{lab: lab}
		d.Copy.Dir, d.Copy.Absolute, d.File = "shop", lab.Definition.Source, "compose.yaml"
		require.NoError(t, d.read())
		write(image)
		d.remember()()
		return d
	}
}

func TestAnEditCanBeUndoneForAsLongAsItRuns(t *testing.T) {
	lab, edit := ownProject(t)
	offers := func(l Lab) bool {
		undo, _ := l.LastEdit()
		return undo != nil
	}
	require.False(t, offers(lab))

	edit("valkey")
	second := edit("[")
	require.True(t, offers(Lab{Running: lab.Running}), "the files need not be readable")

	restarted, moved := lab, lab
	restarted.Running.State.Networks = []engine.Network{{ID: "second"}}
	moved.Running.Source = "elsewhere"
	require.False(t, offers(restarted))
	require.False(t, offers(moved))

	_, err := second.restore()
	require.NoError(t, err)
	second.forget()
	undo, failed := lab.LastEdit()
	require.NotNil(t, undo, "the edit before it")
	require.False(t, failed)

	require.NoError(t, os.WriteFile(filepath.Join("shop", "compose.yaml"), []byte("by hand"), 0o600))
	require.False(t, offers(lab))
	_, err = undo.Apply(t.Context(), nil)
	require.ErrorContains(t, err, "has changed since the edit")
	requireText(t, "shop/compose.yaml", "by hand")
}

func TestTheCodeOfAnOwnProjectHasTheEditsSinceItsStart(t *testing.T) {
	lab, edit := ownProject(t)
	require.Empty(t, lab.Setup().Code.Excerpts)

	edit("valkey")
	edit("dragonfly")
	require.Contains(t, lab.Setup().Code.Excerpts, "-     image: redis\n+     image: dragonfly\n")
}
