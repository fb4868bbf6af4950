package status

import (
	"context"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/ready"
)

type withTunnel struct{ ready.Engine }

func (withTunnel) OpenPort(_ context.Context, id string, port uint16) (io.ReadWriteCloser, error) {
	return nil, fmt.Errorf("asked for %s:%d", id, port)
}

func TestProbesCanUseTheTunnelOfACluster(t *testing.T) {
	var e ready.Tunneler = &listed{Engine: withTunnel{}}
	_, err := e.OpenPort(t.Context(), "web", 80)
	require.EqualError(t, err, "asked for web:80")
	_, err = new(listed).OpenPort(t.Context(), "web", 80)
	require.ErrorIs(t, err, errors.ErrUnsupported)
}
