package collect

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/sidecar"
)

// opener is implemented by engines that can add a container to a running network namespace.
type opener interface {
	// OpenContainer starts a container that lasts as long as the stream of its standard input and output.
	OpenContainer(ctx context.Context, spec engine.ContainerSpec) (io.ReadWriteCloser, error)
}

var errNoOpener = errors.New("a cluster cannot add a container to a running Pod and remove it again")

// loopbackAgainAfter is the pause before a helper that failed is started again, unless its namespace changes first.
const loopbackAgainAfter = 15 * time.Second

// A loopback identifies what one helper reads. A container gets a new network namespace each time it starts.
type loopback struct {
	owner, node, image string
	started            int64
}

// followLoopbacks keeps a helper in each shared network namespace, which reads the requests between its containers.
func (c *collector) followLoopbacks(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	stops := map[loopback]context.CancelFunc{}
	for ctx.Err() == nil {
		state, changed := c.latest.current()
		wanted := c.loopbacks(ctx, state)
		for key, stop := range stops {
			if _, ok := wanted[key]; !ok {
				stop()
				delete(stops, key)
			}
		}
		for key, namespace := range wanted {
			if stops[key] == nil {
				reading, stop := context.WithCancel(ctx)
				stops[key] = stop
				all.Go(func() { c.keepLoopback(reading, key, namespace) })
			}
		}
		pause(ctx, stateEvery, changed)
	}
}

// loopbacks returns the namespaces to read. Their helpers use the wire's image, so a lab without a wire has none.
func (c *collector) loopbacks(ctx context.Context, state engine.State) map[loopback]sidecar.Namespace {
	wire, err := helper.Find(state, engine.HelperWire)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, stateWithin)
	defer cancel()
	nodes := helper.Nodes(state)
	names := engine.NodeNames(nodes)
	wanted := map[loopback]sidecar.Namespace{}
	for id, namespace := range sidecar.Namespaces(nodes) {
		if !namespace.Readable() {
			continue
		}
		if owner, err := c.engine.Detail(ctx, id); err == nil && owner.Running() {
			wanted[loopback{id, names[id], wire.ImageID, owner.Started.UnixNano()}] = namespace
		}
	}
	return wanted
}

func (c *collector) keepLoopback(ctx context.Context, key loopback, namespace sidecar.Namespace) {
	for ctx.Err() == nil {
		err := c.readLoopback(ctx, key.node, namespace.Helper(key.image))
		if ctx.Err() != nil {
			return
		}
		c.latest.set(func() { c.latest.unread[key.owner] = err })
		pause(ctx, loopbackAgainAfter, nil)
		c.latest.set(func() { delete(c.latest.unread, key.owner) })
	}
}

// readLoopback runs a helper until it is lost or ctx is done.
func (c *collector) readLoopback(ctx context.Context, node string, spec engine.ContainerSpec) error {
	e, ok := c.engine.(opener)
	if !ok {
		return errNoOpener
	}
	requests, done := c.latest.expectRequests(node)
	defer done()
	stream, err := e.OpenContainer(ctx, spec)
	if err != nil {
		return err
	}
	connection := control.Dial(context.WithoutCancel(ctx), stream)
	defer func() { _ = connection.Close() }() // returns when the container is gone
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		<-connection.Done()
		cancel()
	}()
	c.keepRequests(ctx, node, requests, connection)
	return connection.Err()
}
