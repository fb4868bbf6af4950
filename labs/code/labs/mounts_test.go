package labs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

func TestAnEditOfATasksFileRecreatesTheServicesThatMountIt(t *testing.T) {
	dir := t.TempDir()
	fixture.Write(t, dir, map[string]string{
		"src/app.py": "old", "src/state.db": "old", "other/app.py": "old",
		"compose.yaml": `services:
  file: {image: ddsctl/python, volumes: ["./src/app.py:/app/app.py:ro"]}
  folder: {image: ddsctl/python, volumes: ["./src:/app"]}
  other: {image: ddsctl/python, volumes: ["./other:/app"]}
`,
		"lab.yaml": `{version: 1, title: T, exercises: [
  {id: fix, title: T, text: T, edit: {files: [src/app.py], checks: [{text: T, expect: faults == 0}]}}]}`,
	})
	hashes := map[string]string{}
	recreated := func() (names []string) {
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		desired, err := plan.Want(lab.Spec())
		require.NoError(t, err)
		for _, s := range desired.Services {
			if hashes[s.Name] != s.Hash {
				names = append(names, s.Name)
			}
			hashes[s.Name] = s.Hash
		}
		return names
	}
	require.Len(t, recreated(), 3)
	fixture.Write(t, dir, map[string]string{"src/state.db": "a node has written this"})
	require.Empty(t, recreated())
	fixture.Write(t, dir, map[string]string{"src/app.py": "new"})
	require.Equal(t, []string{"file", "folder"}, recreated())
}
