package launch_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/launch"
)

func TestAServiceThatMustBeBuiltLeavesAnotherToolsImageItsName(t *testing.T) {
	e := fake.New(fake.Options{Images: []string{"shop:dev"}, Program: func(ctx context.Context, _ fake.Process) int {
		<-ctx.Done()
		return 0
	}})
	t.Cleanup(func() { _ = e.Close() })
	theirs, err := e.Image(t.Context(), "shop:dev")
	require.NoError(t, err)

	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte("FROM scratch\n"), 0o600))
	spec := dictionary("lab")
	service := spec.Project.Services["dictionary"]
	service.Image, service.Build, service.PullPolicy = "shop:dev", &types.BuildConfig{Context: dir}, "build"
	spec.Project.Services["dictionary"] = service

	l := launch.New(e, launch.Options{Address: e.Address(), LockDir: t.TempDir()})
	_, err = l.Up(t.Context(), spec, launch.UpOptions{}, launch.Show{})
	require.NoError(t, err)

	state, err := e.State(t.Context(), "lab")
	require.NoError(t, err)
	require.NotEqual(t, theirs.ID, state.Containers[0].ImageID)
	now, err := e.Image(t.Context(), "shop:dev")
	require.NoError(t, err)
	require.Equal(t, theirs.ID, now.ID)
}
