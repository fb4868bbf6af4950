package leftover_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/leftover"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// cluster is an engine with several machines.
type cluster struct{ leftover.Engine }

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
