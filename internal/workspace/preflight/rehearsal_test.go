package preflight

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// campus is an engine that lacks the base image. It has no address for a network, so no test connects to a port.
type campus struct {
	*fake.Engine
	free         int64
	pull, mirror string // errors
}

func (c campus) PullImage(ctx context.Context, _ string, _ func(engine.ImageProgress)) error {
	if c.pull != "" {
		return errors.New(c.pull)
	}
	return c.TagImage(ctx, "remote:latest", supply.Base)
}

func (campus) CreateNetwork(context.Context, engine.NetworkSpec) (engine.Network, error) {
	return engine.Network{}, hint.Wrap(errors.New("no addresses"), "leave the VPN")
}

func (c campus) program(ctx context.Context, p fake.Process) int {
	switch {
	case !p.Exec:
		<-ctx.Done()
	case p.Command[0] == "df":
		fmt.Fprintf(p.Stdout, "  Avail\n%d\n", c.free)
	case p.Command[0] == "apt-get":
		fmt.Fprintln(p.Stdout, "'http://mirror.example/debian/dists/trixie/InRelease' mirror_InRelease 0")
	case c.mirror != "" || p.Spec.NetworkMode != "bridge":
		fmt.Fprintln(p.Stderr, c.mirror)
		return 100
	}
	return 0
}

func (c campus) started(t *testing.T) campus {
	t.Setenv("PATH", t.TempDir()) // without mmdebstrap
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir())
	c.Engine = fake.New(fake.Options{Images: []string{"remote:latest"}, Program: c.program})
	t.Cleanup(func() {
		left, err := c.Projects(context.WithoutCancel(t.Context()))
		require.NoError(t, errors.Join(err, c.Close()))
		require.Empty(t, left)
	})
	return c
}

func TestEachObstacleHasItsOwnAdvice(t *testing.T) {
	const roomy = 9 << 30
	for want, c := range map[string]campus{
		`registry ok.*\ndisk ok: 9.0 GiB.*\n.*ok: a container reaches mirror.example`: {free: roomy},
		`new network failed.*leave the VPN\npublished port skipped`:                   {free: roomy},

		`disk warning: 0.5 GiB.*enlarge`:                           {free: 512 << 20},
		`disk failed: the engine's disk is full: 20 MiB.*enlarge`:  {free: 20 << 20},
		`mirror failed: no Debian mirror.*407.*set http_proxy`:     {free: roomy, mirror: "407"},
		`base image failed.*docker logout.*\n.*\ndisk skipped`:     {pull: "personal access token is expired"},
		`base image failed.*docker login.*ddsctl image import`:     {pull: "your unauthenticated pull rate limit"},
		`base image failed.*network and proxy.*\nregistry warning`: {pull: "no such host"},
	} {
		results, err := Run(t.Context(), c.started(t), nil)
		require.NoError(t, err)
		var shown strings.Builder
		for _, r := range results {
			fmt.Fprintf(&shown, "%s %s: %s; %s\n", r.Check, r.State, r.Text, r.Next)
		}
		require.Regexp(t, want, shown.String())
	}
}

func TestAFailedBuildIsBlamedOnTheDiskOnlyIfItIsFull(t *testing.T) {
	failed := hint.Wrap(supply.BuildError{Err: errors.New("At least one invalid signature")}, "try again")
	for free, want := range map[int64]string{20 << 20: "enlarge that disk", 9 << 30: "try again"} {
		c := campus{free: free}.started(t)
		require.NoError(t, c.PullImage(t.Context(), supply.Base, nil))
		err := Explain(t.Context(), c, failed)
		require.ErrorIs(t, err, failed)
		require.Contains(t, hint.Of(err), want)
	}
}
