package copies

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/launch"
)

// refusing returns an engine that refuses one kind of call, and the owner of a copy with a network and a volume.
func refusing(t *testing.T, refused string) (e *fake.Engine, owner *Owner, name string) {
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir())
	e = fake.New(fake.Options{Intercept: func(_ context.Context, call fake.Call) (before, after error) {
		if strings.HasPrefix(call.Name, refused) {
			return engine.ErrConflict, nil
		}
		return nil, nil
	}})
	t.Cleanup(func() { _ = e.Close() })

	owner = own(t, e)
	name = owner.Sandbox.Name("shop")
	labels := map[string]string{engine.LabelProject: name, engine.LabelLab: "shop", engine.LabelVolume: "rows"}
	_, err := e.CreateNetwork(t.Context(), engine.NetworkSpec{Name: name + "_default", Labels: labels})
	require.NoError(t, err)
	_, err = e.CreateVolume(t.Context(), engine.VolumeSpec{Name: name + "_rows", Labels: labels})
	require.NoError(t, err)
	for _, folder := range owner.Sandbox.MountFolders() {
		require.NoError(t, os.Mkdir(folder, 0o700))
	}
	return e, owner, name
}

func TestANetworkThatStaysKeepsNothingElseOfACopy(t *testing.T) {
	e, owner, name := refusing(t, "remove network")

	require.NoError(t, Discard(t.Context(), e, owner.Sandbox, name), "the next round can start")
	left, err := e.State(t.Context(), name)
	require.NoError(t, err)
	require.Empty(t, left.Volumes)
	require.NoDirExists(t, owner.Sandbox.MountFolders()[0])

	err = owner.End(t.Context(), launch.Show{})
	require.ErrorIs(t, err, ErrNetworkStays)
	require.Contains(t, hint.Of(err), "docker network inspect "+name+"_default")
	require.NoDirExists(t, owner.Sandbox.Path())
}

func TestNoRoundFollowsOneWhoseDataStays(t *testing.T) {
	e, owner, name := refusing(t, "remove volume")

	require.Error(t, Discard(t.Context(), e, owner.Sandbox, name))

	err := owner.End(t.Context(), launch.Show{})
	require.Error(t, err)
	require.NotErrorIs(t, err, ErrNetworkStays)
	require.True(t, isAbandoned(t, e, owner.Sandbox), "the next command tries again")
}
