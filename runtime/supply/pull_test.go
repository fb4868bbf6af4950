package supply_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// laptop returns a bench without mmdebstrap, whose registry has the base image and responds after 20 s.
func laptop(t *testing.T) *bench {
	t.Helper()
	t.Setenv("PATH", t.TempDir())
	b := newBench(t)
	b.options.Bootstrap = nil
	b.remote[supply.Base] = true
	b.slow = 20 * time.Second
	return b
}

func TestASlowFirstPullSucceedsAndShowsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := laptop(t)
		_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.NoError(t, err)
		require.Equal(t, []engine.ImageProgress{
			{Image: supply.Base, Stage: engine.StagePull, Text: "waiting for the registry docker.io"},
			{Image: supply.Base, Stage: engine.StagePull, Text: "Pulling"},
			{Image: supply.Base, Stage: engine.StageReady, Text: "pulled"},
		}, b.said[:3])
	})
}

func TestAFailedFirstPullNamesTheRegistryAndDockerPull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := laptop(t)
		b.silent = []string{"docker.io/"}
		_, err := b.ensure(t.Context(), refs("ddsctl/redis")...)
		require.ErrorContains(t, err, "debian:trixie-slim cannot be pulled: registry docker.io: no response")
		require.Contains(t, hint.Of(err), "`docker pull debian:trixie-slim`")
		require.NotContains(t, err.Error()+hint.Of(err), "mirror")
	})
}

func TestASlowRegistryGetsMoreTimeIfTheOtherSourceFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := laptop(t)
		b.options.Bootstrap = func(context.Context, io.Writer, func(string)) error {
			return errors.New("no user namespaces")
		}
		_, err := b.ensure(t.Context(), refs(supply.Base)...)
		require.NoError(t, err)
		require.Equal(t, []string{"debian:trixie-slim pulled"}, b.ready())
	})
}

func TestAShortTimeoutDoesNotFailAnImageWithoutAnotherSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		b.slow = 20 * time.Second
		b.remote["busybox:latest"] = true
		app := supply.Request{Ref: "app", Unnamed: true, Build: folderWith(t, "FROM ddsctl/redis\nFROM busybox\n")}
		app.Build.Pull = true // busybox is pulled after the base image has timed out
		_, err := b.ensure(t.Context(), app)
		require.NoError(t, err)
		require.Contains(t, b.ready(), "debian:trixie-slim bootstrapped")
		require.Contains(t, b.made(), "pull docker.io/library/busybox:latest")
	})
}
