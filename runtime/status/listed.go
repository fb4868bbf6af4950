package status

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// watchAfter is how long a node's probes may take before the engine is asked whether the node has ended.
const watchAfter = 25 * time.Millisecond

// listed is the engine for the probes of one node. The containers have just been listed, so a node that responds
// immediately needs no further requests to the engine.
type listed struct {
	ready.Engine
	containers []engine.Container
	inspected  atomic.Bool
}

// InspectContainer uses the list for the first call only, so that further attempts notice changes.
func (l *listed) InspectContainer(ctx context.Context, id string) (engine.Container, error) {
	i := slices.IndexFunc(l.containers, func(c engine.Container) bool { return c.ID == id })
	if i < 0 || l.inspected.Swap(true) {
		return l.Engine.InspectContainer(ctx, id)
	}
	return l.containers[i], nil
}

func (l *listed) WaitContainer(ctx context.Context, id string) (int, error) {
	if err := stoppable.Sleep(ctx, watchAfter); err != nil {
		return 0, err
	}
	return l.Engine.WaitContainer(ctx, id)
}

// OpenPort calls the engine's OpenPort if it has one. The embedded interface would hide that method from the probes.
func (l *listed) OpenPort(ctx context.Context, id string, port uint16) (io.ReadWriteCloser, error) {
	if e, ok := l.Engine.(ready.Tunneler); ok {
		return e.OpenPort(ctx, id, port)
	}
	return nil, errors.ErrUnsupported
}
