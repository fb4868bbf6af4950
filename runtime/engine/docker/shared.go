package docker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// shareStreams keeps the standard input of a new wire open for OpenStreams. Podman cannot do that: it closes the input
// when the first client leaves.
func (c *Client) shareStreams(ctx context.Context, config *container.Config) {
	if config.Labels[engine.LabelHelper] != engine.HelperWire || c.isPodman(ctx) {
		return
	}

	config.OpenStdin = true
	config.Labels = maps.Clone(config.Labels)
	config.Labels[engine.LabelSharedStreams] = "true"
}

// OpenStreams connects to the standard input and output of a running container with engine.LabelSharedStreams. Unlike
// OpenExec, it starts no process. Other clients may be using the same streams.
func (c *Client) OpenStreams(ctx context.Context, id string) (io.ReadWriteCloser, error) {
	options := client.ContainerAttachOptions{Stream: true, Stdin: true, Stdout: true}
	attached, err := c.api.ContainerAttach(ctx, id, options)
	if err != nil {
		return nil, c.wrap(err, "connect to container %s", short(id))
	}
	stream := streamOf(attached.HijackedResponse, nil)

	// The engine also attaches to a container that has just ended, and then waits for its next start.
	found, err := c.InspectContainer(ctx, id)
	if err == nil && found.Phase != engine.PhaseRunning {
		err = fmt.Errorf("connect to container %s: %w: it is %s", short(id), engine.ErrConflict, found.Phase)
	}
	if err != nil {
		return nil, errors.Join(err, stream.Close())
	}

	return stream, nil
}
