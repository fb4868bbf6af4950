//go:build linux

package ddstest_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
	"github.com/ddsctl/ddsctl/runtime/supply/program/programtest"
	"github.com/ddsctl/ddsctl/scenarios/ddstest"
)

const patience = time.Minute

func dockerEngine(t *testing.T) *docker.Client {
	t.Helper()
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	e, err := docker.New(t.Context(), docker.Options{})
	require.NoError(t, err)
	t.Cleanup(func() { _ = e.Close() })
	require.NoError(t, e.Ping(t.Context()))
	return e
}

// failing is a test that is expected to fail.
type failing struct {
	testing.TB
	message string
}

func (f *failing) Fatal(args ...any) {
	f.message = fmt.Sprint(args...)
	runtime.Goexit()
}

// failure returns the message with which use ends a test.
func failure(t *testing.T, use func(testing.TB)) string {
	f, done := &failing{TB: t}, make(chan struct{})
	go func() {
		defer close(done)
		use(f)
	}()
	<-done
	return f.message
}

func TestWithAnEngine(t *testing.T) {
	e := dockerEngine(t)
	binary, err := programtest.Build(t.Context(), t.TempDir()) // only another module's test finds the program itself
	require.NoError(t, err)
	t.Setenv(program.EnvNamed, binary)
	t.Run("a network is broken and left as it was", func(t *testing.T) { testAttach(t, e) })
	t.Run("a project is started and removed", func(t *testing.T) { testStart(t, e) })
	t.Run("a failed start quotes the log only on request", testFailedStart)
}

func testFailedStart(t *testing.T) {
	const compose = `name: unstartable
services:
  web:
    image: ddsctl/redis
    entrypoint: [sh, -c, 'echo PRIVATE | tr A-Z a-z; exit 3']
    healthcheck: {test: [CMD, 'false']}
`
	project := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(project, "compose.yaml"), []byte(compose), 0o600))
	start := func(t testing.TB) { ddstest.Start(t, project) }

	t.Setenv("DDSCTL_SHOW_LOGS", "")
	message := failure(t, start)
	require.Regexp(t, `(?s)exited with code 3.*DDSCTL_SHOW_LOGS=1`, message)
	require.NotContains(t, message, "| private")

	t.Setenv("DDSCTL_SHOW_LOGS", "1")
	require.Contains(t, failure(t, start), "| private")
}

func testAttach(t *testing.T, e *docker.Client) {
	ctx := t.Context()
	images, err := supply.New(e, supply.Options{Address: e.Address()}).Ensure(ctx, []supply.Request{{Ref: "ddsctl/redis"}}, nil)
	require.NoError(t, err)
	name, project := fmt.Sprintf("DDStest.%d", os.Getpid()), fmt.Sprintf("ddstest-%d", os.Getpid())
	attach := func(t testing.TB) { ddstest.Attach(t, name) }
	require.Contains(t, failure(t, attach), "docker network ls")
	network, err := e.CreateNetwork(ctx, engine.NetworkSpec{Name: name})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, e.RemoveNetwork(context.WithoutCancel(ctx), network.ID)) })
	require.Contains(t, failure(t, attach), "no container is running on it")

	var ids []string
	run := func(suffix string, labels map[string]string, aliases ...string) string {
		service := types.ServiceConfig{
			Image: images["ddsctl/redis"]}
		id, err := e.CreateContainer(ctx, engine.ContainerSpec{Name: project + suffix, Service: service, Labels: labels,
			Networks: []engine.Attachment{{Network: name, Aliases: aliases}}})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, e.RemoveContainer(context.WithoutCancel(ctx), id)) })
		require.NoError(t, e.StartContainer(ctx, id))
		ids = append(ids, id)
		return id
	}
	run("-a", nil, "db", "another-name")
	first := run("-c", nil, "api")
	run("-plain", nil)
	run("-of-a-lab", map[string]string{engine.LabelLab: "other", engine.LabelProject: project + "-other"}, "guest")

	t.Run("attached", func(t *testing.T) {
		system := ddstest.Attach(t, network.ID)
		require.Contains(t, failure(t, attach), "already attached")
		watching, stop := context.WithTimeout(ctx, patience)
		defer stop()
		events, _ := e.Events(watching, project)
		late := run("-b", nil, "api")
		for event := range events {
			if event.ID == late && event.Action == "start" {
				require.Equal(t, "api", event.Service)
				stop()
			}
		}
		require.ErrorIs(t, watching.Err(), context.Canceled, "the start of a later container is an event of the project")

		state, err := e.State(ctx, project)
		require.NoError(t, err)
		nodes := engine.NodeNames(state.Containers)
		require.Equal(t, []string{"api-1", "api-2", "client", "db", project + "-plain", "wire"}, slices.Sorted(maps.Values(nodes)))
		require.Equal(t, "api-1", nodes[first])

		system.Traffic("redis://db:6379", 50)
		heal := system.Inject("cut client->db")
		system.Expect("errors{workload=db} > 90%", patience)
		heal()
		system.Inject("kill api-2 --for 1s")
		system.Expect("nodes_down == 0", patience)
		system.Expect("errors < 1%", patience)
		system.Inject("stress db --memory 8m") // it needs the program of the project's helpers
		system.Inject("kill " + project + "-plain")
		system.Expect("nodes_down == 1", patience)
		system.Inject("pause api-1")
	})

	for _, id := range ids {
		c, err := e.InspectContainer(ctx, id)
		require.NoError(t, err)
		require.Equal(t, engine.PhaseRunning, c.Phase, c.Name)
	}
	state, err := e.State(ctx, project)
	require.NoError(t, err)
	require.True(t, state.Empty(), "%+v", state)
}

func testStart(t *testing.T, e *docker.Client) {
	source, err := filepath.Abs("testdata/cache")
	require.NoError(t, err)
	started := func() (names []string) {
		projects, err := e.Projects(t.Context())
		require.NoError(t, err)
		for name, state := range projects {
			if slices.ContainsFunc(state.Networks, func(n engine.Network) bool { return n.Labels[engine.LabelSource] == source }) {
				names = append(names, name)
			}
		}
		return names
	}
	var names []string
	t.Run("started twice", func(t *testing.T) {
		system, other := ddstest.Start(t, "testdata/cache"), ddstest.Start(t, "testdata/cache")
		names = started()
		require.Len(t, names, 2)
		system.Inject("delay client->cache --delay 100ms")
		system.Expect("succeeded > 5/s", patience)
		require.GreaterOrEqual(t, system.Figure("p50", 2*time.Second), 0.09, "in seconds, and at least the delay")

		system.Inject("pause cache")
		cache, err := redis.DialContext(t.Context(), "tcp", other.Address("cache", 6379), redis.DialReadTimeout(patience))
		require.NoError(t, err)
		defer cache.Close()
		_, err = cache.Do("PING")
		require.NoError(t, err)
	})
	for _, name := range names {
		state, err := e.State(t.Context(), name)
		require.NoError(t, err)
		require.True(t, state.Empty(), "%+v", state)
	}
}

// The module in testdata/orders starts PostgreSQL and a service with testcontainers-go, and has no ddsctl but the package.
func TestAnotherModuleChecksARecovery(t *testing.T) {
	if os.Getenv("DDSCTL_MODULE_TEST") == "" {
		t.Skip("takes minutes: make module-test")
	}
	dockerEngine(t)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	dir := t.TempDir() // a copy, because the go command completes go.mod
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/orders")))
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o600))
	t.Setenv(program.EnvNamed, "")
	t.Setenv("TESTCONTAINERS_RYUK_DISABLED", "true") // its image would need a registry
	run := func(args ...string) (string, error) {
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		t.Logf("go %v:\n%s", args, out)
		return string(out), err
	}
	_, err = run("mod", "edit", "-replace=github.com/ddsctl/ddsctl="+root)
	require.NoError(t, err)

	out, err := run("test", "-mod=mod", "-count=1", "-v", "-timeout=20m")
	require.NoError(t, err)
	require.Contains(t, out, "ddstest: errors < 1% for 2s, after")

	t.Setenv("RECONNECT", "no")
	out, err = run("test", "-count=1", "-v")
	require.Error(t, err, "a service that never reconnects fails the same test")
	require.Regexp(t, `orders_test.go:\d+: ddstest: expect errors < 1% for 2s within 30s: `+
		`the lab does not reach errors < 1% for 2s: measured 100`, out)
}
