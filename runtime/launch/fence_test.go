package launch_test

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/netip"
	"strconv"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// fencing is an engine that records what is asked of `ddsctl node fence`.
type fencing struct {
	*fake.Engine

	asked   []string       // each action, with the number of containers at that time
	ttls    map[string]int // by service
	refused []wire.Refused
	broken  bool
}

func (f *fencing) RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error) {
	if f.broken {
		_, err := io.WriteString(stderr, "operation not supported")
		return 1, err
	}

	var ask wire.FenceAsk
	if err := json.Unmarshal([]byte(spec.Service.Command[2]), &ask); err != nil {
		return 0, err
	}
	state, err := f.State(ctx, ask.Project)
	f.asked = append(f.asked, string(ask.Action)+" with "+strconv.Itoa(len(state.Containers)))
	return 0, errors.Join(err, json.NewEncoder(stdout).Encode(wire.FenceReply{Refused: f.refused}))
}

func (f *fencing) CreateContainer(ctx context.Context, spec engine.ContainerSpec) (string, error) {
	f.ttls[spec.Service.Name], _ = strconv.Atoi(spec.Service.Sysctls["net.ipv4.ip_default_ttl"])
	return f.Engine.CreateContainer(ctx, spec)
}

func newFencing(t *testing.T) *fencing {
	t.Helper()
	e, _ := world(t)
	return &fencing{Engine: e, ttls: map[string]int{}}
}

// launcher returns a Launcher for the engine, or for one that wraps it.
func (f *fencing) launcher(t *testing.T, e launch.Engine, binary string) *launch.Launcher {
	return launch.New(e, launch.Options{Address: f.Address(), LockDir: t.TempDir(), NodeBinary: binary})
}

func fencingWorld(t *testing.T) (*fencing, *launch.Launcher) {
	t.Helper()
	f := newFencing(t)
	return f, f.launcher(t, f, build(t, "1"))
}

func closed(t *testing.T, s plan.Spec, allowed ...string) plan.Spec {
	t.Helper()
	require.NoError(t, egress.Close(s.Project, allowed))
	return s
}

func TestTheFenceIsThereBeforeTheFirstNodeAndUntilAfterTheLast(t *testing.T) {
	f, l := fencingWorld(t)
	_, err := l.Up(t.Context(), closed(t, spec()), launch.UpOptions{}, launch.Show{})
	require.NoError(t, err)
	_, err = l.Up(t.Context(), closed(t, spec()), launch.UpOptions{Scale: map[string]int{"web": 2}}, launch.Show{})
	require.NoError(t, err)

	state, err := f.State(t.Context(), "lab")
	require.NoError(t, err)
	mail := wire.Refused{
		From: state.Containers[0].AllAddresses()[0], To: netip.MustParseAddr("192.0.2.1"), Port: 25, Protocol: "tcp",
		Count: 1,
	}
	earlier := mail // from an address that the node has no longer
	earlier.From, earlier.TTL = netip.MustParseAddr("198.51.100.1"), uint8(f.ttls["web"])
	f.refused = []wire.Refused{mail, earlier}
	refused, err := l.Refused(t.Context(), "lab")
	require.NoError(t, err)
	require.Equal(t, egress.Refusals{{From: "web", Host: "192.0.2.1", Port: 25, Protocol: "tcp", Count: 2}}, refused)

	_, err = l.Down(t.Context(), "lab", lifecycle.DownOptions{}, launch.Show{})
	require.NoError(t, err)
	require.Equal(t, []string{"close with 0", "read with 2", "remove with 0"}, f.asked)
}

func TestAStartThatCreatesNothingLeavesNoFence(t *testing.T) {
	f, l := fencingWorld(t)
	f.SetIntercept(func(context.Context, fake.Call) (before, after error) {
		if len(f.asked) > 0 {
			return errors.New("no space left"), nil
		}
		return nil, nil
	})

	_, err := l.Up(t.Context(), closed(t, spec()), launch.UpOptions{}, launch.Show{})
	require.ErrorContains(t, err, "no space left")
	require.Equal(t, []string{"close with 0", "remove with 0"}, f.asked)
}

func TestACopyThatCannotBeClosedOnlyStartsIfEverythingIsAllowed(t *testing.T) {
	for cause, change := range map[string]func(*fencing, *types.Project){
		"operation not supported": func(f *fencing, _ *types.Project) { f.broken = true },
		"network default has the driver macvlan": func(_ *fencing, p *types.Project) {
			p.Networks["default"] = types.NetworkConfig{Name: "lab_default", Driver: "macvlan"}
		},
		"service web mounts /var/run/docker.sock": func(_ *fencing, p *types.Project) {
			const socket = "/var/run/docker.sock"
			web := p.Services["web"]
			web.Volumes = []types.ServiceVolumeConfig{{Type: types.VolumeTypeBind, Source: socket, Target: socket}}
			p.Services["web"] = web
		},
		"service web has network_mode: host": func(_ *fencing, p *types.Project) {
			web := p.Services["web"]
			web.NetworkMode, web.Networks = "host", nil
			p.Services["web"] = web
		},
	} {
		f, l := fencingWorld(t)
		s := spec()
		change(f, s.Project)

		_, err := l.Up(t.Context(), closed(t, s, "mail.example.org"), launch.UpOptions{}, launch.Show{})
		require.ErrorContains(t, err, cause)
		require.Contains(t, hint.Of(err), "--allow-host all")
		require.Empty(t, services(t, f.Engine))

		_, err = l.Up(t.Context(), closed(t, s, egress.All), launch.UpOptions{}, launch.Show{})
		require.NoError(t, err)
		require.Empty(t, f.asked)
	}
}

func TestAnEngineWithoutTemporaryContainersCannotCloseACopy(t *testing.T) {
	e, l := world(t)
	_, err := l.Up(t.Context(), closed(t, spec()), launch.UpOptions{}, launch.Show{})
	require.ErrorContains(t, err, "needs a container engine")
	require.Empty(t, services(t, e))
}

func TestOnlyACallToTheOldSubnetOfACopyRulesOutAVerdict(t *testing.T) {
	f, l := fencingWorld(t)
	s := closed(t, spec())
	s.Project.Networks = types.Networks{
		"default": {Name: "lab_default", Labels: types.Labels{egress.LabelOldSubnets: "10.1.0.0/24 192.0.2.0/24"}},
	}
	_, err := l.Up(t.Context(), s, launch.UpOptions{}, launch.Show{})
	require.NoError(t, err)

	check := func(to string) error {
		f.refused = []wire.Refused{{To: netip.MustParseAddr(to), TTL: uint8(f.ttls["web"]), Protocol: "icmp", Count: 1}}
		refused, err := l.Refused(t.Context(), "lab")
		require.NoError(t, err)
		return refused.Check(nil)
	}
	require.NoError(t, check("198.51.100.1"))

	err = check("192.0.2.1")
	require.ErrorIs(t, err, egress.ErrMoved)
	require.Regexp(t, `subnet 192\.0\.2\.0/24, .*: web -> 192\.0\.2\.1 \(icmp\), once$`, err.Error())
	require.Contains(t, hint.Of(err), "free that subnet")
}
