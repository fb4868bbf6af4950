package contract

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func mounting(mounts ...engine.Mount) func(*engine.ContainerSpec) {
	return func(s *engine.ContainerSpec) { s.Mounts = mounts }
}

// output returns what a container has printed when it ends.
func (w *world) output(id string) string {
	w.t.Helper()
	_, err := w.WaitContainer(w.t.Context(), id)
	require.NoError(w.t, err)
	return w.logs(id, engine.LogSpec{Tail: -1})
}

// mountedFolder checks what the test for shared folders relies on: a container finds a marker, or the engine's answer
// shows that it lacks the folder.
func mountedFolder(t *testing.T, w *world) {
	folder := t.TempDir()
	require.NoError(t, os.Chmod(filepath.Dir(folder), 0o755)) // for a rootless engine
	require.NoError(t, os.Chmod(folder, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "marker"), []byte(w.project), 0o644))

	const script = "cat /shared/marker || echo nothing"
	shared := engine.Mount{Kind: engine.MountBind, Source: folder, Target: "/shared", ReadOnly: true}
	require.Equal(t, w.project, w.output(w.start("shared", script, mounting(shared))))

	single := engine.Mount{Kind: engine.MountBind, Source: filepath.Join(folder, "marker"), Target: "/marker"}
	both := w.start("both", "cat /marker /etc/config", mounting(single), func(s *engine.ContainerSpec) {
		s.Files = []engine.File{{Path: "/etc/config", Content: []byte(" and a config"), Mode: 0o444}}
	})
	require.Equal(t, w.project+" and a config", w.output(both))

	shared.Source = filepath.Join(folder, "missing")
	id, err := w.CreateContainer(t.Context(), w.spec("missing", script, mounting(shared)))
	if err == nil {
		err = w.StartContainer(t.Context(), id)
	}
	if err != nil {
		require.True(t, diagnosis.LacksMountSource(err), "this error is not recognized: %v", err)
		return
	}
	require.Contains(t, w.output(id), "nothing")
}

func fileInMount(t *testing.T, w *world) {
	ctx := t.Context()
	labels := w.labels(map[string]string{engine.LabelVolume: "v"})
	v, err := w.CreateVolume(ctx, engine.VolumeSpec{Name: w.project + "_v", Labels: labels})
	require.NoError(t, err)
	data := mounting(engine.Mount{Kind: engine.MountVolume, Source: v.Name, Target: "/v"})
	w.output(w.start("writer", "echo stored > /v/f", data))

	id := w.start("s", "cat /v/f", data, func(s *engine.ContainerSpec) {
		s.Files = []engine.File{{Path: "/v/f", Content: []byte("config"), Mode: 0o444}}
	})
	require.Equal(t, "config", w.output(id))
	require.Equal(t, "stored\n", w.output(w.start("reader", "cat /v/f", data)), "it is hidden, and not replaced")
	require.Equal(t, map[string]string{"/v": v.Name}, w.inspect(id).Volumes)

	d, err := w.Detail(ctx, id)
	require.NoError(t, err)
	if w.hasSubpaths() {
		isBind := func(m engine.BoundedMount) bool { return m.Kind == engine.MountBind }
		require.False(t, slices.ContainsFunc(d.Mounts, isBind), "a path of the engine's machine: %+v", d.Mounts)
	}

	require.NoError(t, w.RemoveContainer(ctx, id))
	state, err := w.State(ctx, w.project)
	require.NoError(t, err)
	require.Len(t, state.Volumes, 1, "the copy of the file goes with its container")
}

// hasSubpaths reports whether the engine can mount a part of a volume.
func (w *world) hasSubpaths() bool {
	described, ok := w.Engine.(interface {
		Info(ctx context.Context) (engine.Info, error)
	})
	require.True(w.t, ok, "the engine has no method Info")

	info, err := described.Info(w.t.Context())
	require.NoError(w.t, err)
	return info.APIVersion >= "1.45"
}
