package kubernetes_test

import (
	"context"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/internal/contract"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// connect returns a client for an API server.
func connect(t *testing.T, config string) *kubernetes.Client {
	t.Helper()
	t.Setenv("KUBECONFIG", config)
	client, err := kubernetes.New(kubernetes.Options{Owner: "test"})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, client.Close()) })
	return client
}

func inCluster(t *testing.T) *kubernetes.Client { return connect(t, kubetest.Cluster(t)) }

// cluster is a client with the methods that the contract requires. Tests that would use the additional ones are
// skipped.
type cluster struct {
	*kubernetes.Client
	contract.Pictures
	rest
}

// rest contains the methods that only a container engine has.
type rest interface {
	CopyTo(ctx context.Context, id string, files []engine.File) error
	ReadFile(ctx context.Context, id, name string) ([]byte, error)
	ConnectNetwork(ctx context.Context, id string, a engine.Attachment) error
	DisconnectNetwork(ctx context.Context, id, network string) error
}

// notHere lists the tests of the contract about images, files, addresses and processes in containers, and about
// pausing.
var notHere = []string{
	"an error for a missing container", "names are unique", "objects in use are not removed", "kill, pause and restart",
	"own containers in another tool's project", "select logs by line count, stream and time", "files exist when a container starts",
	"network addresses and aliases", "an error for a port in use", "volumes outlive containers", "image names and labels",
	"build an image from a folder", "anonymous volumes can outlive containers",
	"stop and remove a container in any state", "a file inside a mount", "a mounted folder has this machine's files",
}

func TestAClusterKeepsItsPartOfTheContract(t *testing.T) {
	contract.Run(t, contract.Harness{New: func(t *testing.T) contract.Engine { return cluster{Client: inCluster(t)} }, Without: notHere, Image: "debian:trixie-slim"})
}

const forever = "exec sleep infinity"

func labels(service string) map[string]string {
	return map[string]string{engine.LabelProject: "shop", engine.LabelLab: "shop", engine.LabelService: service, engine.LabelNumber: "1"}
}

// spec is a container of the project shop, on its default network.
func spec(service string, change ...func(*engine.ContainerSpec)) engine.ContainerSpec {
	s := engine.ContainerSpec{Name: "shop-" + service + "-1", Project: "shop", Number: 1, Labels: labels(service),
		Networks: []engine.Attachment{{Network: "shop_default", Aliases: []string{service, "shop-" + service + "-1"}}}}
	s.Service.Name, s.Service.Image, s.Service.Command = service, "debian:trixie-slim", types.ShellCommand{"sh", "-c", forever}
	for _, f := range change {
		f(&s)
	}
	return s
}

// shop creates the project's network and starts its services.
func shop(t *testing.T, c *kubernetes.Client, services ...string) map[string]string {
	t.Helper()
	_, err := c.CreateNetwork(t.Context(), engine.NetworkSpec{Name: "shop_default", Labels: labels("")})
	require.NoError(t, err)
	ids := map[string]string{}
	for _, s := range services {
		ids[s], err = c.CreateContainer(t.Context(), spec(s))
		require.NoError(t, err)
		require.NoError(t, c.StartContainer(t.Context(), ids[s]))
	}
	return ids
}

func TestAContainerThatWasKilledIsStartedAgain(t *testing.T) {
	ctx, c := t.Context(), inCluster(t)
	id := shop(t, c, "web")["web"]
	_, err := c.CreateContainer(ctx, spec("web"))
	require.ErrorIs(t, err, engine.ErrConflict, "the name is taken")

	first, err := c.InspectContainer(ctx, id)
	require.NoError(t, err)
	require.Contains(t, hint.Of(c.PauseContainer(ctx, id)), "starts the wire")
	require.NoError(t, c.KillContainer(ctx, id, "SIGKILL"))
	code, err := c.WaitContainer(ctx, id)
	require.NoError(t, err)
	require.NotZero(t, code)
	dead, err := c.InspectContainer(ctx, id)
	require.NoError(t, err)
	require.Equal(t, engine.PhaseExited, dead.Phase)
	require.Equal(t, id, dead.ID, "it is the same container")
	require.ErrorIs(t, c.KillContainer(ctx, id, "SIGKILL"), engine.ErrConflict, "it does not run")
	require.NoError(t, c.StartContainer(ctx, id))
	back, err := c.InspectContainer(ctx, id)
	require.NoError(t, err)
	require.Equal(t, engine.PhaseRunning, back.Phase)
	require.Equal(t, first.Created, back.Created, "the newest container tells from which folder a lab runs")
	require.Contains(t, back.Addresses, "shop_default")

	state, err := c.State(ctx, "shop")
	require.NoError(t, err)
	require.ErrorIs(t, c.RemoveNetwork(ctx, state.Networks[0].ID), engine.ErrConflict, "a container is on it")
	require.NoError(t, c.RemoveContainer(ctx, id))
	require.NoError(t, c.RemoveNetwork(ctx, state.Networks[0].ID))
	projects, err := c.Projects(ctx)
	require.NoError(t, err)
	require.Empty(t, projects)
	again := shop(t, c, "web")["web"] // the namespace may still be in the process of being deleted
	require.NotEqual(t, id, again, "another container of that name")
	_, err = c.InspectContainer(ctx, id)
	require.ErrorIs(t, err, engine.ErrNotFound)
	require.NoError(t, c.RemoveContainer(ctx, again))
	state, err = c.State(ctx, "shop")
	require.NoError(t, err)
	require.NoError(t, c.RemoveNetwork(ctx, state.Networks[0].ID))
}

func TestLinksAreCutByPoliciesAndHealed(t *testing.T) {
	ctx, c := t.Context(), inCluster(t)
	ids := shop(t, c, "a", "b", "c")
	injector := fault.New(c, c.Links("shop"), fault.Options{Project: "shop", KeepLinks: true})
	cut, err := injector.Inject(ctx, fault.Spec{Kind: "partition", Targets: []string{"a", "b,c"}})
	require.NoError(t, err)
	require.Len(t, cut, 1)
	require.Equal(t, []string{"a", "b", "c"}, cut[0].Nodes)
	brief, err := injector.Inject(ctx, fault.Spec{Kind: "isolate", Targets: []string{"c"}, For: time.Millisecond})
	require.NoError(t, err)
	_, err = injector.Inject(ctx, fault.Spec{Kind: "delay", Targets: []string{"a"}, Params: fault.Params{"delay": "10ms"}})
	require.ErrorContains(t, err, "links can only be cut")
	require.NotEmpty(t, hint.Of(err))

	require.Eventually(t, func() bool {
		healed, _, err := injector.HealOverdue(ctx)
		return err == nil && len(healed) == 1 && healed[0].ID == brief[0].ID
	}, time.Minute, time.Millisecond)
	standing, err := injector.List(ctx)
	require.NoError(t, err)
	require.Len(t, standing, 1)
	require.Equal(t, wire.Unknown, wire.Verdict(standing[0].Verified))
	require.NoError(t, c.RestartContainer(ctx, ids["a"], nil), "what is cut off can be restarted, and stays so")
	_, err = injector.HealAll(ctx)
	require.NoError(t, err)
	standing, err = injector.List(ctx)
	require.NoError(t, err)
	require.Empty(t, standing)
	for _, id := range ids {
		require.NoError(t, c.RemoveContainer(ctx, id))
	}
	state, err := c.State(ctx, "shop")
	require.NoError(t, err)
	require.NoError(t, c.RemoveNetwork(ctx, state.Networks[0].ID))
}

func TestFilesAndPortsComeWithAContainerAndGoWithIt(t *testing.T) {
	c := inCluster(t)
	id, err := c.CreateContainer(t.Context(), spec("all", func(s *engine.ContainerSpec) {
		s.Networks = nil
		s.Files = []engine.File{{Path: "/etc/web.conf", Content: []byte("listen 80"), Mode: 0o600}}
		s.Service.Ports = []types.ServicePortConfig{{Target: 80, Published: "8080"}}
	}))
	require.NoError(t, err)
	require.NoError(t, c.StartContainer(t.Context(), id))
	running, err := c.InspectContainer(t.Context(), id)
	require.NoError(t, err)
	require.Len(t, running.Ports, 1)
	require.NotZero(t, running.Ports[0].Host)
	require.NoError(t, c.RemoveContainer(t.Context(), id))
	projects, err := c.Projects(t.Context())
	require.NoError(t, err)
	require.Empty(t, projects)
}

func TestWhatAClusterCannotDoIsRefusedByName(t *testing.T) {
	c := inCluster(t)
	for want, change := range map[string]func(*engine.ContainerSpec){
		"network_mode": func(s *engine.ContainerSpec) { s.NetworkMode = "container:not-in-the-lab" },
		"pid":          func(s *engine.ContainerSpec) { s.PidMode = "host" },
		"/srv is a folder": func(s *engine.ContainerSpec) {
			s.Mounts = []engine.Mount{{Kind: engine.MountBind, Source: "/srv", Target: "/srv"}}
		},
		"10.0.0.7 is not possible":         func(s *engine.ContainerSpec) { s.Networks[0].IPv4Address = "10.0.0.7" },
		"user mysql":                       func(s *engine.ContainerSpec) { s.Service.User = "mysql" },
		`"my_web" is not a valid DNS name`: func(s *engine.ContainerSpec) { s.Networks[0].Aliases = []string{"my_web"} },
		"no image":                         func(s *engine.ContainerSpec) { s.Service.Image = "" },
	} {
		_, err := c.CreateContainer(t.Context(), spec("web", change))
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, "shop-web-1")
		require.NotEmpty(t, hint.Of(err), want)
	}
	_, err := c.CreateNetwork(t.Context(), engine.NetworkSpec{Name: "n", Config: types.NetworkConfig{Internal: true}})
	require.NotEmpty(t, hint.Of(err))
	projects, err := c.Projects(t.Context())
	require.NoError(t, err)
	require.Empty(t, projects, "nothing was made")
}

func TestAMissingImageOfDdsctlIsNotPulled(t *testing.T) {
	c := inCluster(t)
	absent := spec("absent", func(s *engine.ContainerSpec) {
		s.Service.Image, s.Service.PullPolicy, s.Networks = kubetest.AbsentImage, types.PullPolicyAlways, nil
	})
	id, err := c.CreateContainer(t.Context(), absent)
	require.NoError(t, err)

	err = c.StartContainer(t.Context(), id)
	require.NoError(t, c.RemoveContainer(t.Context(), id))
	require.ErrorContains(t, err, "ErrImageNeverPull")
	require.Contains(t, hint.Of(err), "ddsctl image load")
}

func TestAClusterThatDoesNotAnswerIsUnreachable(t *testing.T) {
	c := connect(t, kubetest.Config(t, "https://127.0.0.1:1", ""))
	err := c.Ping(t.Context())
	require.ErrorIs(t, err, engine.ErrUnreachable)
	require.Contains(t, hint.Of(err), "--context test")
}
