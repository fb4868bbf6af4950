package docker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// RunContainer creates and starts a container, copies its output, and returns its exit code. The engine removes the container when it ends. If
// ctx ends first, the container continues.
func (c *Client) RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error) {
	options, _, err := createOptions(spec)
	if err != nil {
		return 0, fmt.Errorf("container %s: %w", spec.Name, err)
	}
	options.HostConfig.AutoRemove = true
	created, err := c.api.ContainerCreate(ctx, options)
	if err != nil {
		return 0, c.wrap(err, "create container %s", spec.Name)
	}
	attached, err := c.api.ContainerAttach(ctx, created.ID, client.ContainerAttachOptions{Stream: true, Stdout: true, Stderr: true})
	if err != nil {
		return 0, errors.Join(c.wrap(err, "read the output of container %s", spec.Name), c.discard(ctx, created.ID))
	}
	defer attached.Close()
	ended := c.api.ContainerWait(ctx, created.ID, client.ContainerWaitOptions{Condition: container.WaitConditionNextExit})
	if err := c.StartContainer(ctx, created.ID); err != nil {
		return 0, errors.Join(err, c.discard(ctx, created.ID))
	}
	stop := context.AfterFunc(ctx, attached.Close)
	defer stop()
	err = receive(attached.Reader, engine.ExecSpec{Stdout: stdout, Stderr: stderr})
	if ctx.Err() != nil {
		return 0, fmt.Errorf("run container %s: %w", spec.Name, ctx.Err())
	}
	if err != nil {
		return 0, c.wrap(err, "read the output of container %s", spec.Name)
	}
	select {
	case result := <-ended.Result:
		return int(result.StatusCode), nil
	case err := <-ended.Error:
		return 0, c.wrap(err, "wait for container %s", spec.Name)
	}
}

// discardTimeout limits the removal of an object that is not needed after all.
const discardTimeout = 10 * time.Second

// discard removes a container that did not start. ctx may have ended.
func (c *Client) discard(ctx context.Context, id string) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), discardTimeout)
	defer cancel()
	return c.RemoveContainer(ctx, id)
}
