//go:build linux

package acceptance

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// The second engine has no images, and shares a network namespace without a route with the commands that use it.
func TestACourseStartsFromAFileWithoutANetwork(t *testing.T) {
	if os.Getenv("DDSCTL_OFFLINE_TEST") == "" || ostest.SkipsEngine() {
		t.Skip("takes a few minutes; run it with make offline-test")
	}
	g := newGreeter(t, "offline")
	file := filepath.Join(t.TempDir(), "course.tar.gz")
	g.run("image", "export", "sharded-redis", g.lab, "--file", file)

	room := &chaos{t: t, engine: newOwnEngine(t), program: g.binary, dir: t.TempDir(), took: map[string]time.Duration{}}
	for _, folder := range []string{"tmp", "run", "home"} {
		require.NoError(t, os.Mkdir(filepath.Join(room.dir, folder), 0o700))
	}
	refused := func(args ...string) string {
		r := room.begin(args...)
		r.wait()
		require.False(t, r.cmd.ProcessState.Success(), r.out.String())
		return r.out.String()
	}
	whole, err := os.Open(file)
	require.NoError(t, err)
	defer whole.Close()
	start := make([]byte, 1<<20)
	_, err = whole.ReadAt(start, 0)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(room.dir, "cut.tar.gz"), start, 0o600))
	require.Contains(t, refused("image", "import", "cut.tar.gz"), "incomplete or damaged")
	require.Empty(t, room.docker("images", "--quiet"))

	store := []string{"info", "--format", "Docker {{.ServerVersion}} with {{.Driver}}"}
	source, err := exec.CommandContext(t.Context(), "docker", store...).Output()
	require.NoError(t, err)
	t.Logf("from %s to %s", bytes.TrimSpace(source), room.docker(store...))
	room.must("image", "import", file)
	imported := room.docker("images", "--format", "{{.Repository}}:{{.Tag}} {{.ID}}")
	room.must("lab", "up", "sharded-redis", "--variant", "eject")
	room.must("fault", "inject", "cut", "twemproxy->redis-1")
	room.must("lab", "down", "sharded-redis")
	room.must("lab", "init", "--all", "sharded-redis", "./mine")
	t.Log(room.must("lab", "test", "./mine")) // the whole lesson
	require.Contains(t, room.must("image", "build", "tools", "go"), "present")
	program := folderWith(t, "main.py", g.answering(`body = self.path.encode()`))
	require.Contains(t, room.must("implement", g.lab, program, "--once", "-o", "json"), `"passed": true`)
	require.Equal(t, imported, room.docker("images", "--format", "{{.Repository}}:{{.Tag}} {{.ID}}"), "nothing was built")
	require.Contains(t, refused("image", "build", "nginx"), "no Debian mirror can be reached",
		"an image that is not in the file cannot be built here")
}
