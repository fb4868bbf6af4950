package leftover_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/leftover"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// cluster is an engine in which the project "old" has no owner.
type cluster struct{ leftover.Engine }

func (c cluster) Projects(ctx context.Context) (map[string]engine.State, error) {
	projects, err := c.Engine.Projects(ctx)
	old := projects["old"]
	old.Ownerless = true
	projects["old"] = old

	return projects, err
}

func (cluster) Machines(context.Context) ([]string, error) { return nil, nil }

func TestTheKernelOfAClusterIsLeftAlone(t *testing.T) {
	g := newGround(t)
	g.place.Kernel = &kernel{left: []wire.Remnant{{Kind: wire.RemnantDevice, Name: "dd0123abcd-1"}}}
	found, err := g.place.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, found.Kernel, 1)

	g.place.Engine = cluster{g.Engine}
	found, err = g.place.Find(t.Context())
	require.NoError(t, err)
	require.Empty(t, found.Kernel)
}

func TestALabWithoutAnOwnerIsALeftoverOnlyIfItIsNamed(t *testing.T) {
	g := newGround(t)
	g.node("old", "web", engine.PhaseExited)
	g.node("mine", "web", engine.PhaseExited)
	g.place.Engine = cluster{g.Engine}

	for want, named := range map[string][]string{"mine": nil, "old": {"old"}} {
		g.place.Labs = named
		found, err := g.place.Find(t.Context())
		require.NoError(t, err)
		require.Len(t, found.Labs, 1)
		require.Equal(t, want, found.Labs[0].Name)
	}
}
