package contract

import (
	"context"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func anonymousVolumes(t *testing.T, w *world) {
	ctx := t.Context()
	keeper, ok := w.Engine.(interface {
		RemoveContainerOnly(ctx context.Context, id string) error
	})
	require.True(t, ok, "the engine has no method RemoveContainerOnly")
	exists := func(volume string) bool {
		claims, err := w.Claims(ctx, engine.Names{Volumes: []string{volume}})
		require.NoError(t, err)
		return len(claims) > 0
	}

	ref := w.project + "/stateful"
	t.Cleanup(func() { require.NoError(t, w.RemoveImage(context.Background(), ref)) })
	folder := fstest.MapFS{"Dockerfile": {Data: []byte("FROM " + w.image + "\nVOLUME /data\n")}}
	_, err := w.BuildImage(ctx, engine.BuildSpec{Tag: ref, Context: folder}, nil)
	require.NoError(t, err)
	image, err := w.Image(ctx, ref)
	require.NoError(t, err)
	require.Equal(t, []string{"/data"}, image.Volumes)

	first := w.start("a", "echo kept > /data/f", func(s *engine.ContainerSpec) { s.Service.Image = ref })
	_, err = w.WaitContainer(ctx, first)
	require.NoError(t, err)
	data := w.inspect(first).Volumes["/data"]
	require.Regexp(t, "^[0-9a-f]{64}$", data)
	require.NoError(t, keeper.RemoveContainerOnly(ctx, first))
	require.NoError(t, keeper.RemoveContainerOnly(ctx, first), "it is already gone")

	second := w.start("b", "cat /data/f", func(s *engine.ContainerSpec) {
		s.Service.Image = ref
		s.Mounts = []engine.Mount{
			{Kind: engine.MountVolume, Source: data, Target: "/data"}, {Kind: engine.MountVolume, Target: "/new"},
		}
	})
	_, err = w.WaitContainer(ctx, second)
	require.NoError(t, err)
	require.Equal(t, "kept\n", w.logs(second, engine.LogSpec{Tail: -1}))
	own := w.inspect(second).Volumes["/new"]
	require.True(t, exists(own))

	require.NoError(t, w.RemoveContainer(ctx, second))
	require.False(t, exists(own), "it was created with the container")
	require.True(t, exists(data), "it was mounted by its name")
	require.NoError(t, w.RemoveVolume(ctx, data))
}
