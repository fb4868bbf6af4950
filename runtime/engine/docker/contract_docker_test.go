package docker_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/engine/internal/contract"
)

func client(t *testing.T) *docker.Client {
	t.Helper()
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	c, err := docker.New(t.Context(), docker.Options{})
	require.NoError(t, err)
	require.NoError(t, c.Ping(t.Context()))
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func TestDockerKeepsTheContract(t *testing.T) {
	contract.Run(t, contract.Harness{New: func(t *testing.T) contract.Engine { return client(t) }, Image: "debian:trixie-slim"})
}

// Files copied into a container with a read-only root go into anonymous volumes. Removing the container manually leaves them behind, with nothing else to identify their owner.
func TestAVolumeThatOutlivesItsContainerIsFound(t *testing.T) {
	c := client(t)
	project := fmt.Sprintf("ddsctl-outlived-%d", os.Getpid())
	spec := engine.ContainerSpec{Name: project + "-web-1", Project: project, Labels: map[string]string{engine.LabelProject: project, engine.LabelLab: project},
		Files: []engine.File{{Path: "/etc/web/web.conf", Content: []byte("port 80"), Mode: 0o444}}}
	spec.Service.Image, spec.Service.Command, spec.Service.ReadOnly = "debian:trixie-slim", types.ShellCommand{"true"}, true
	id, err := c.CreateContainer(t.Context(), spec)
	require.NoError(t, err)
	state, err := c.State(t.Context(), project)
	require.NoError(t, err)
	require.Len(t, state.Containers, 1)
	require.Empty(t, state.Volumes, "it is part of its container")

	out, err := exec.Command("docker", "rm", "--force", id).CombinedOutput()
	require.NoError(t, err, "%s", out)
	state, err = c.State(t.Context(), project)
	require.NoError(t, err)
	require.Len(t, state.Volumes, 1)
	require.NoError(t, c.RemoveVolume(t.Context(), state.Volumes[0].Name))
	state, err = c.State(t.Context(), project)
	require.NoError(t, err)
	require.True(t, state.Empty())
}

func TestAMissingHostFolderIsCreated(t *testing.T) {
	c := client(t)
	missing := filepath.Join(t.TempDir(), "data")
	spec := engine.ContainerSpec{Name: fmt.Sprintf("ddsctl-folder-%d", os.Getpid()), Mounts: []engine.Mount{{Kind: engine.MountBind, Source: missing, Target: "/data"}}}
	spec.Service.Image, spec.Service.Command = "debian:trixie-slim", types.ShellCommand{"true"}
	spec.Service.Volumes = []types.ServiceVolumeConfig{{Target: "/data", Bind: &types.ServiceVolumeBind{CreateHostPath: true}}}
	id, err := c.CreateContainer(t.Context(), spec)
	require.NoError(t, err)
	defer func() { require.NoError(t, c.RemoveContainer(t.Context(), id)) }()
	require.NoError(t, c.StartContainer(t.Context(), id))
	require.DirExists(t, missing)
}
