package lifecycle_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// hiding has a config at TARGET. The service seed sees the mounts without the config.
const hiding = `
x-idle: &idle {image: "debian:trixie-slim", command: [sleep, infinity], stop_signal: SIGKILL, network_mode: none}
services:
  seed: {<<: *idle, volumes: ["FOLDER:/host:ro", "data:/volume"]}
  app:
    <<: *idle
    configs:
      - {source: settings, target: TARGET, mode: 0o440, uid: "7", gid: "8"}
    secrets: [password]
    MOUNTS
configs: {settings: {content: inside}}
secrets: {password: {file: FOLDER/password}}
volumes: {data: {}}
`

func (w *world) shell(service, script string) string {
	w.t.Helper()
	containers := w.state().Containers
	i := slices.IndexFunc(containers, func(c engine.Container) bool { return c.Service == service })
	require.GreaterOrEqual(w.t, i, 0)

	var out strings.Builder
	spec := engine.ExecSpec{Command: []string{"sh", "-c", script}, Stdout: &out, Stderr: &out}
	code, err := w.client.Exec(w.t.Context(), containers[i].ID, spec)
	require.NoError(w.t, err)
	require.Zero(w.t, code, out.String())

	return out.String()
}

// seeded starts the service seed, and returns a function that adds app. The folder and the volume have a file "local".
func seeded(t *testing.T) (w *world, folder string, add func(target, mounts string) error) {
	w, folder = newWorld(t), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "local"), []byte("mine"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "password"), []byte("secret"), 0o600))
	add = func(target, mounts string) error {
		yaml := strings.NewReplacer("TARGET", target, "MOUNTS", mounts).Replace(hiding)
		_, err := w.up(strings.ReplaceAll(yaml, "FOLDER", folder))
		return err
	}

	require.NoError(t, add("/etc/local", ""))
	w.shell("seed", "printf mine > /volume/local")

	return w, folder, add
}

func TestAConfigHidesAMountedFileAndNeverReplacesIt(t *testing.T) {
	w, _, add := seeded(t)
	const look = "cat /host/* /volume/*; stat -c '%n %a %u %g %Y' /host/* /volume/*"
	before := w.shell("seed", look)

	for _, c := range []struct{ target, mounts string }{
		{"/app/local", `volumes: ["FOLDER:/app"]`},
		{"/app/local", `volumes: ["FOLDER:/app:ro"]`},
		{"/app/local", `volumes: ["data:/app"]`},
		{"/app/local", `volumes: ["data:/app:ro"]`},
		{"/app/local", "volumes: [\"FOLDER:/app/\"]\n    read_only: true"},
		{"/app/deep/local", `volumes: [/app, "FOLDER:/app/deep"]`},
		{"/volume/local", `volumes_from: [seed]`},
		{"/var/run/app/local", `volumes: ["FOLDER:/run/app"]`}, // /var/run is a link to /run
		{"/run/app/local", `volumes: ["data:/var/run/app"]`},
		{"/local", "read_only: true"},
	} {
		require.NoError(t, add(c.target, c.mounts), c)
		require.Equal(t, "insidesecret440 7 8\n",
			w.shell("app", "cat "+c.target+" /run/secrets/password; stat -c '%a %u %g' "+c.target), c)
		require.Equal(t, before, w.shell("seed", look), c)

		state := w.state()
		require.Len(t, state.Containers, 2, c)
		require.False(t, slices.ContainsFunc(state.Volumes, func(v engine.Volume) bool { return v.Key == "" }),
			"the copies go with their container: %v", c)
	}

	require.NoError(t, add("/app/local", `volumes: ["FOLDER/local:/app/local"]`))
	require.Equal(t, "mine", w.shell("app", "cat /app/local"), "a mount at the same path wins, as with Compose")

	require.NoError(t, add("/app/local", `volumes: ["FOLDER:/app"]`))
	app := w.state().Containers[0]
	require.NoError(t, w.client.RestartContainer(t.Context(), app.ID, nil))
	require.Equal(t, "inside", w.shell("app", "cat /app/local; echo changed > /app/local"))
	require.Equal(t, before, w.shell("seed", look))
}

func TestAConfigWithoutAMountPointIsRefusedBeforeAnyChange(t *testing.T) {
	w, folder, add := seeded(t)
	require.NoError(t, os.Mkdir(filepath.Join(folder, "conf"), 0o700))
	before := w.state()

	err := add("/app/new", `volumes: ["FOLDER:/app:ro"]`)
	require.ErrorContains(t, err, "cannot mount a config or secret at /app/new: its folder is read-only")
	require.Contains(t, hint.Of(err), "create an empty file "+filepath.Join(folder, "new"))
	require.ErrorContains(t, add("/app/conf", `volumes: ["FOLDER:/app"]`), "conf is a folder")

	outside := w.name + "-outside"
	_, err = w.client.CreateVolume(t.Context(), engine.VolumeSpec{Name: outside})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, w.client.RemoveVolume(context.Background(), outside)) })
	for _, volume := range []string{"{}", "{external: true, name: " + outside + "}"} {
		_, err = w.up(strings.NewReplacer("TARGET", "/app/new", "MOUNTS", `volumes: ["other:/app:ro"]`,
			"{data: {}}", "{data: {}, other: "+volume+"}", "FOLDER", folder).Replace(hiding))
		require.ErrorContains(t, err, "cannot mount a config or secret at /app/new: the read-only volume")
	}
	require.Equal(t, before, w.state())

	require.NoError(t, os.WriteFile(filepath.Join(folder, "new"), nil, 0o600))
	require.NoError(t, add("/app/new", `volumes: ["FOLDER:/app:ro"]`), "the hint works")
}
