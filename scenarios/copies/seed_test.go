package copies

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

type texts = map[string]string

func write(t *testing.T, root string, files texts) {
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o644))
	}
}

func textsIn(t *testing.T, root string) texts {
	found := texts{}
	require.NoError(t, fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			text, _ := os.ReadFile(filepath.Join(root, name))
			found[name] = string(text)
		}
		return err
	}))
	return found
}

// versionWith returns a version whose service web mounts one of its folders.
func versionWith(t *testing.T, folder string, files texts, changed ...string) Version {
	root, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	write(t, root, files)

	mount := types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: filepath.Join(root, folder)}
	services := types.Services{"web": {Volumes: []types.ServiceVolumeConfig{mount}}}
	return Version{&types.Project{WorkingDir: root, Services: services}, root, changed}
}

// start copies the mounts of a version, and returns the copy with the folder that web gets.
func start(t *testing.T, e Engine, box sandbox.Sandbox, v Version, data *Data) (*types.Project, string) {
	copied := mounting(t, box, v.Project.Services["web"].Volumes[0].Source)
	require.NoError(t, NewCopier(e, box, data).CopyMounts(t.Context(), copied, func(Progress) {}))
	return copied, copied.Services["web"].Volumes[0].Source
}

func TestAnUpgradeHasTheRevisionsDataAndItsOwnCode(t *testing.T) {
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir())
	e := fake.New(fake.Options{})
	t.Cleanup(func() { _ = e.Close() })
	box := own(t, e).Sandbox

	old := texts{"app/main.py": "old", "app/gone.py": "old", "app/data/rows": "none"}
	revision := versionWith(t, "app", old)
	copied, folder := start(t, e, box, revision, nil)
	write(t, folder, texts{"data/rows": "one", "data/journal": "one"})
	seed, err := TakeSeed(t.Context(), e, box, copied, revision)
	require.NoError(t, err)

	now := texts{"app/main.py": "new", "app/lib/added.py": "new", "app/data/rows": "none", "README": "new"}
	changed := []string{"app/main.py", "app/gone.py", "app/lib/added.py"}
	for mounted, want := range map[string]texts{
		"app":      {"main.py": "new", "lib/added.py": "new", "data/rows": "one", "data/journal": "one"},
		"app/data": {"rows": "one", "journal": "one"},
		".": {
			"app/main.py": "new", "app/lib/added.py": "new", "app/data/rows": "one", "app/data/journal": "one",
			"README": "new",
		},
	} {
		tree, other := versionWith(t, mounted, now, changed...), own(t, e).Sandbox
		for range 2 { // a round finds nothing of the previous one
			copied, folder := start(t, e, other, tree, seed.For(tree))
			require.Equal(t, want, textsIn(t, folder), mounted)
			write(t, folder, texts{"more": ""})
			require.NoError(t, Discard(t.Context(), e, other, copied.Name))
		}
		require.Empty(t, seed.LeftBehind(t.Context(), tree))
		require.Equal(t, now, textsIn(t, tree.Root))
	}

	require.Equal(t, old, textsIn(t, revision.Root))
	require.Equal(t, []string{"the folder app"}, seed.LeftBehind(t.Context(), versionWith(t, "renamed", nil)))
}

func TestAVolumeKeepsItsDataAsLongAsItKeepsItsName(t *testing.T) {
	with := func(service, key, name string) Version {
		mount := types.ServiceVolumeConfig{Type: types.VolumeTypeVolume, Source: key}
		return Version{Project: &types.Project{
			Services: types.Services{service: {Volumes: []types.ServiceVolumeConfig{mount}}},
			Volumes:  types.Volumes{key: {Name: name}},
		}}
	}
	seed := &Seed{writer: with("db", "rows", "shop_rows"), volumes: map[string]savedVolume{"rows": {name: "saved"}}}

	for _, c := range []struct {
		service, key, name, gets string
		leftBehind               []string
	}{
		{"db", "rows", "shop_rows", "saved", nil},
		{"db", "renamed", "shop_rows", "saved", nil},
		{"db", "renamed", "shop_renamed", "", []string{"the volume rows"}},
		{"db", "rows", "other", "", []string{"the volume rows"}},
		{"cache", "added", "shop_added", "", nil},
	} {
		v := with(c.service, c.key, c.name)
		require.Equal(t, c.gets, seed.For(v).originalOf(engine.Volume{Key: c.key}), c)
		require.Equal(t, c.leftBehind, seed.LeftBehind(t.Context(), v), c)
	}

	seed.volumes["rows"] = savedVolume{name: "saved", isEmpty: true}
	require.Empty(t, seed.LeftBehind(t.Context(), with("db", "renamed", "shop_renamed")))
}
