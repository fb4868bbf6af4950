package bare

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// recorder is an engine that keeps the specifications of its containers, and refuses calls after their context ends.
type recorder struct {
	created  []engine.ContainerSpec
	existing int
	startErr error
}

func (r *recorder) CreateTemporaryContainer(ctx context.Context, spec engine.ContainerSpec) (string, error) {
	r.created = append(r.created, spec)
	r.existing++
	return strconv.Itoa(len(r.created)), ctx.Err()
}

func (r *recorder) StartContainer(context.Context, string) error { return r.startErr }

func (*recorder) Exec(ctx context.Context, _ string, _ engine.ExecSpec) (int, error) {
	return 0, ctx.Err()
}

func (r *recorder) RemoveContainer(ctx context.Context, _ string) error {
	if ctx.Err() == nil {
		r.existing--
	}
	return ctx.Err()
}

func nodesOf(t *testing.T, dir string, web types.ServiceConfig) (*Nodes, *recorder) {
	t.Helper()
	web.Image, web.Scale = "ddsctl/python", new(2)
	web.Configs = []types.ServiceConfigObjConfig{{Source: "page", Target: "/app/page.py"}}
	project := &types.Project{Name: "shop", WorkingDir: dir, Services: types.Services{"web": web},
		Configs: types.Configs{"page": {Content: "mine"}}, Volumes: types.Volumes{"data": {}}}

	e := &recorder{}
	nodes, err := New(e, plan.Spec{Project: project}, time.Minute)
	require.NoError(t, err)
	return nodes, e
}

func run(ctx context.Context, nodes *Nodes, node string) error {
	_, err := nodes.Run(ctx, node, []string{"true"}, "", io.Discard)
	return err
}

func bind(source string) types.ServiceVolumeConfig {
	return types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: source, Target: "/lab"}
}

func TestAContainerHasTheFilesOfItsNodeButNoneOfItsRights(t *testing.T) {
	dir := t.TempDir()
	nodes, e := nodesOf(t, dir, types.ServiceConfig{
		Privileged: true, CapAdd: []string{"SYS_ADMIN"}, NetworkMode: "host", Pid: "host", PidsLimit: -1,
		SecurityOpt: []string{"seccomp=unconfined"}, Ports: []types.ServicePortConfig{{Target: 80}}, User: "7",
		Volumes: []types.ServiceVolumeConfig{bind(dir), {Source: "data", Target: "/data"}},
	})
	require.NoError(t, run(t.Context(), nodes, "web-1"))

	spec := e.created[0]
	assert.Equal(t, types.ServiceConfig{
		Image: "ddsctl/python", User: "7", Entrypoint: types.ShellCommand{"sleep", "60"}, ReadOnly: true,
		HealthCheck: &types.HealthCheckConfig{Disable: true}, MemLimit: defaultMemory, PidsLimit: defaultProcesses,
		CapDrop: []string{"ALL"}, SecurityOpt: []string{"no-new-privileges:true"},
	}, spec.Service)
	assert.Equal(t, "none", spec.NetworkMode)
	assert.Empty(t, spec.PidMode)
	assert.Empty(t, spec.Labels)
	assert.Equal(t, "mine", string(spec.Files[0].Content))
	assert.Equal(t, []engine.Mount{
		{Kind: engine.MountBind, Source: dir, Target: "/lab", ReadOnly: true},
		{Kind: engine.MountVolume, Target: "/data"},
		{Kind: engine.MountTmpfs, Target: "/tmp", Mode: 0o1777},
	}, spec.Mounts)
}

func TestANodeWithAMountOutsideTheLabOrWithABuildGetsNoContainer(t *testing.T) {
	dir, outside := t.TempDir(), t.TempDir()
	services := map[string]types.ServiceConfig{
		"outside": {Volumes: []types.ServiceVolumeConfig{bind(outside)}},
		"build":   {Build: &types.BuildConfig{Context: dir}},
	}
	if link := filepath.Join(dir, "link"); os.Symlink(outside, link) == nil { // Windows may forbid links
		services["link"] = types.ServiceConfig{Volumes: []types.ServiceVolumeConfig{bind(link)}}
	}

	for name, service := range services {
		nodes, e := nodesOf(t, dir, service)
		require.ErrorContains(t, run(t.Context(), nodes, "web"), "the lab's", name)
		assert.Empty(t, e.created, name)
	}
}

func TestTheReplicasShareOneContainerThatIsRemovedAfterAnInterruption(t *testing.T) {
	nodes, e := nodesOf(t, t.TempDir(), types.ServiceConfig{})
	ctx, interrupt := context.WithCancel(t.Context())
	require.NoError(t, run(ctx, nodes, "web-1"))
	require.ErrorContains(t, run(ctx, nodes, "web-3"), `no node "web-3"`)

	interrupt()
	require.ErrorIs(t, run(ctx, nodes, "web-2"), context.Canceled)
	require.Equal(t, 1, e.existing)
	require.NoError(t, nodes.Close(ctx))
	assert.Zero(t, e.existing)
}

func TestAContainerThatDoesNotStartIsReportedEachTimeAndRemoved(t *testing.T) {
	nodes, e := nodesOf(t, t.TempDir(), types.ServiceConfig{})
	e.startErr = errors.New("sleep: not found")

	for range 2 {
		require.ErrorIs(t, run(t.Context(), nodes, "web"), e.startErr)
	}
	assert.Zero(t, e.existing)
}
