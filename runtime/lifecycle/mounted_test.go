package lifecycle_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

func TestAChangedBindMountedFileRestartsItsContainers(t *testing.T) {
	dir := t.TempDir()
	var lastWrite time.Time // the engine's clock
	write := func(name, text string) {
		path := filepath.Join(dir, name)
		// The times of files are coarse, so one write may not advance them.
		for before := lastWrite; !lastWrite.After(before); lastWrite = mountpath.ChangedAt(path) {
			require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		}
	}
	write("proxy.conf", "one")
	write("shop.db", "\x00one")

	project, err := loadProject(dir, "lab", `
services:
  proxy: {image: ok, volumes: ["./proxy.conf:/proxy.conf"]}
  follower: {image: ok, depends_on: {proxy: {condition: service_started, restart: true}}}
  db: {image: ok, volumes: ["./shop.db:/shop.db", ".:/all"]}
  seed: {image: done, volumes: ["./proxy.conf:/proxy.conf"], deploy: {mode: replicated-job}}
`)
	require.NoError(t, err)
	sandbox := fake.New(fake.Options{Program: sandboxProgram, Now: func() time.Time { return lastWrite }})
	l := newLife(t, sandbox, t.TempDir())
	up := func() lifecycle.Result {
		result, err := l.Up(t.Context(), lifecycle.Spec{Project: project}, lifecycle.UpOptions{}, nil)
		require.NoError(t, err)
		return result
	}
	up()

	write("shop.db", "\x00two")
	require.Equal(t, "nothing to change", up().Summary(), "a database is no configuration")

	write("proxy.conf", "two")
	result := up()
	require.Equal(t, "restarted 2 containers", result.Summary())
	require.ElementsMatch(t, []string{"lab-proxy-1", "lab-follower-1"}, result.Containers(plan.Restarted))
	require.Contains(t, result.Plan.String(), "proxy.conf changed")
	require.Equal(t, "nothing to change", up().Summary())
	l.leavesNothing(t)
}
