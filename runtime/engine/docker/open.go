package docker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// labelOpened marks the containers of OpenContainer.
const labelOpened = "ddsctl.opened"

// labelOpenedIn is the ID of the container whose network namespace such a container uses.
const labelOpenedIn = "ddsctl.opened.in"

// openTimeout is the time that OpenContainer has to create and start its container.
const openTimeout = time.Minute

// OpenContainer starts a container and returns a stream like that of OpenExec. Closing the stream removes the container.
// If this process is killed, the engine closes the container's standard input, and removes it when it has ended. The
// container has no log and no labels of a project.
func (c *Client) OpenContainer(ctx context.Context, spec engine.ContainerSpec) (io.ReadWriteCloser, error) {
	options, _, err := createOptions(spec)
	if err != nil {
		return nil, fmt.Errorf("container %s: %w", spec.Name, err)
	}
	config := options.Config
	config.OpenStdin, config.StdinOnce, config.AttachStdin, config.Labels = true, true, true, map[string]string{labelOpened: "true"}
	if provider, shares := strings.CutPrefix(spec.NetworkMode, "container:"); shares {
		config.Labels[labelOpenedIn] = provider
	}
	options.HostConfig.AutoRemove, options.HostConfig.LogConfig = true, container.LogConfig{Type: "none"}
	c.removeUnstarted(ctx)
	// The engine completes a request that was abandoned, and nothing would remove that container.
	creating, cancel := context.WithTimeout(context.WithoutCancel(ctx), openTimeout)
	defer cancel()
	created, err := c.api.ContainerCreate(creating, options)
	if err != nil {
		return nil, c.wrap(err, "create container %s", spec.Name)
	}
	attached, err := c.api.ContainerAttach(ctx, created.ID, client.ContainerAttachOptions{Stream: true, Stdin: true, Stdout: true, Stderr: true})
	if err != nil {
		return nil, errors.Join(c.wrap(err, "connect to container %s", spec.Name), c.discard(ctx, created.ID))
	}
	stream := streamOf(attached.HijackedResponse, spec.Service.Command)
	stream.closeAll = func() {
		attached.Close()
		_ = c.discard(ctx, created.ID) // otherwise the engine removes it a moment later
	}
	if err := c.StartContainer(ctx, created.ID); err != nil {
		return nil, errors.Join(err, stream.Close())
	}
	return stream, nil
}

// removeUnstarted removes the containers of processes that were killed in OpenContainer. The engine only removes those
// that were started. After a failure, the next call tries again.
func (c *Client) removeUnstarted(ctx context.Context) {
	filters := client.Filters{}.Add("label", labelOpened).Add("status", string(engine.PhaseCreated))
	list, _ := c.api.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: filters})
	for _, s := range list.Items {
		if time.Since(time.Unix(s.Created, 0)) > 2*openTimeout {
			_ = c.RemoveContainer(ctx, s.ID)
		}
	}
}

// removeOpenedIn removes the containers of OpenContainer that use the network namespace of a traffic client. Podman
// refuses to remove the client before them.
func (c *Client) removeOpenedIn(ctx context.Context, provider container.Summary) {
	if !isFromPodman(provider) || provider.Labels[engine.LabelHelper] != engine.HelperClient {
		return
	}

	filters := client.Filters{}.Add("label", labelOpenedIn+"="+provider.ID)
	list, _ := c.api.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: filters})
	for _, s := range list.Items {
		_ = c.RemoveContainer(ctx, s.ID) // the removal of the provider reports what matters
	}
}
