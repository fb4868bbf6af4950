package launch_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
)

func TestDockersSnapIsNamedBeforeAnImageIsBuilt(t *testing.T) {
	e := fake.New(fake.Options{Images: []string{"web:1"}, Info: engine.Info{Name: "docker", ConfinedSnap: true}})
	t.Cleanup(func() { _ = e.Close() })
	l := launch.New(e, launch.Options{Address: e.Address(), LockDir: t.TempDir()})
	options := launch.UpOptions{Helpers: &helper.Options{}}

	confined := spec()
	web := confined.Project.Services["web"]
	web.Image, web.SecurityOpt = "ddsctl/redis", []string{"no-new-privileges:true"}
	confined.Project.Services["web"] = web
	_, err := l.Up(t.Context(), confined, options, launch.Show{})
	require.ErrorContains(t, err, "this Docker is a snap")
	require.Contains(t, hint.Of(err), "apt-get install docker.io")
	require.Empty(t, e.Calls())

	result, err := l.Up(t.Context(), spec(), options, launch.Show{})
	require.NoError(t, err, "a project without that option")
	require.Equal(t, []string{"web"}, services(t, e))
	require.Len(t, result.Warnings, 1)
	require.Regexp(t, "runs without ddsctl's helpers .*: this Docker is a snap", result.Warnings[0])
}
