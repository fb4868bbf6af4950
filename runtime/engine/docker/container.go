package docker

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"strings"
	"time"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// CreateContainer creates a container with its files and networks, not started. If a step fails, the
// container is removed again.
func (c *Client) CreateContainer(ctx context.Context, spec engine.ContainerSpec) (string, error) {
	if needsStaging(spec) {
		return c.createStaged(ctx, spec)
	}

	id, err := c.create(ctx, spec, nil)
	if err != nil {
		return "", err
	}

	if spec.Files, err = c.followLinks(ctx, id, spec); err != nil {
		return "", errors.Join(err, c.discard(ctx, id))
	}
	if needsStaging(spec) {
		if err := c.discard(ctx, id); err != nil {
			return "", err
		}
		return c.createStaged(ctx, spec)
	}

	if err := c.copyFiles(ctx, id, spec); err != nil {
		return "", errors.Join(err, c.discard(ctx, id))
	}
	return id, nil
}

// labelTemporary marks a container that the engine removes when it ends.
const labelTemporary = "ddsctl.temporary"

// CreateTemporaryContainer is like CreateContainer, but the engine removes the container when it ends.
func (c *Client) CreateTemporaryContainer(ctx context.Context, spec engine.ContainerSpec) (string, error) {
	labels := map[string]string{labelTemporary: "true"}
	maps.Copy(labels, spec.Labels)
	spec.Labels = labels
	return c.CreateContainer(ctx, spec)
}

// create creates a container with its networks and some more mounts, but does not copy its files.
func (c *Client) create(ctx context.Context, spec engine.ContainerSpec, more []mount.Mount) (string, error) {
	options, rest, err := createOptions(spec)
	if err == nil {
		options.Config.Env = append(c.containerProxies(spec), options.Config.Env...)
		options.HostConfig.Mounts = append(options.HostConfig.Mounts, more...)
		options.HostConfig.AutoRemove = spec.Labels[labelTemporary] != ""
		err = checkVersion(spec, c.api.ClientVersion())
	}
	if err != nil {
		return "", fmt.Errorf("container %s: %w", spec.Name, err)
	}
	if extension.Has(spec.Service, extension.OptionalCPULimit) && c.lacksCPULimits(ctx) {
		options.HostConfig.NanoCPUs = 0
	}

	if host := options.HostConfig; hasNoSearchDomain(host) && c.isPodman(ctx) {
		host.DNSOptions, host.DNSSearch = podmanResolver(host.DNSOptions)
	}

	c.shareStreams(ctx, options.Config)

	created, err := c.api.ContainerCreate(ctx, options)
	if err != nil {
		return "", c.wrap(err, "create container %s", spec.Name)
	}
	for _, a := range rest {
		if err := c.connect(ctx, a.Network, created.ID, spec, a); err != nil {
			return "", errors.Join(err, c.discard(ctx, created.ID))
		}
	}

	return created.ID, nil
}

func (c *Client) connect(ctx context.Context, networkName, id string, spec engine.ContainerSpec, a engine.Attachment) error {
	settings, err := endpointSettings(spec.Service, a)
	if err != nil {
		return err
	}
	_, err = c.api.NetworkConnect(ctx, networkName, client.NetworkConnectOptions{Container: id, EndpointConfig: settings})
	return c.wrap(err, "connect %s to network %s", spec.Name, networkName)
}

// ConnectNetwork connects a container to a network.
func (c *Client) ConnectNetwork(ctx context.Context, id string, a engine.Attachment) error {
	return c.connect(ctx, a.Network, id, engine.ContainerSpec{Name: short(id)}, a)
}

// DisconnectNetwork disconnects a container from a network. It returns nil if the container is not connected.
func (c *Client) DisconnectNetwork(ctx context.Context, id, networkName string) error {
	_, err := c.api.NetworkDisconnect(ctx, networkName, client.NetworkDisconnectOptions{Container: id, Force: true})
	if errdefs.IsNotFound(err) || err != nil && strings.Contains(err.Error(), "is not connected") {
		return nil
	}
	return c.wrap(err, "disconnect %s from network %s", short(id), networkName)
}

func short(id string) string { return id[:min(12, len(id))] }

// StartContainer starts a container. It returns nil if the container is already running.
func (c *Client) StartContainer(ctx context.Context, id string) (err error) {
	ctx, answered := c.withTimeout(ctx, startTimeout)
	defer answered(&err)
	_, err = c.api.ContainerStart(ctx, id, client.ContainerStartOptions{})
	return c.wrap(err, "start container %s", short(id))
}

// StopContainer asks a container to stop and kills it after timeout; nil is the container's own grace period.
func (c *Client) StopContainer(ctx context.Context, id string, timeout *time.Duration) (err error) {
	options := client.ContainerStopOptions{}
	if timeout != nil {
		seconds := int((*timeout + time.Second - 1) / time.Second)
		options.Timeout = &seconds
		var answered func(*error)
		ctx, answered = c.withTimeout(ctx, *timeout)
		defer answered(&err)
	}
	err = c.evenIfPaused(ctx, id, func() error {
		_, err := c.api.ContainerStop(ctx, id, options)
		return err
	})
	return c.wrap(err, "stop container %s", short(id))
}

// RestartContainer stops a container, then starts it.
func (c *Client) RestartContainer(ctx context.Context, id string, timeout *time.Duration) error {
	options := client.ContainerRestartOptions{}
	if timeout != nil {
		seconds := int((*timeout + time.Second - 1) / time.Second)
		options.Timeout = &seconds
	}
	err := c.evenIfPaused(ctx, id, func() error {
		_, err := c.api.ContainerRestart(ctx, id, options)
		return err
	})
	return c.wrap(err, "restart container %s", short(id))
}

// KillContainer sends a signal, such as SIGKILL, to a container's first process.
func (c *Client) KillContainer(ctx context.Context, id, signal string) (err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	_, err = c.api.ContainerKill(ctx, id, client.ContainerKillOptions{Signal: signal})
	return c.wrap(err, "send %s to container %s", signal, short(id))
}

// freezePauses are the delays between attempts to pause a container. On cgroup v1 the kernel cannot freeze a group while a process is
// being created in it, for example by a health check. runc gives up after some milliseconds and leaves the retry to its caller
// (opencontainers/runc, pull requests 2791 and 4388).
var freezePauses = []time.Duration{20 * time.Millisecond, 100 * time.Millisecond, 300 * time.Millisecond, time.Second, 2 * time.Second}

// PauseContainer freezes all of a container's processes.
func (c *Client) PauseContainer(ctx context.Context, id string) error {
	_, err := c.api.ContainerPause(ctx, id, client.ContainerPauseOptions{})
	for _, pause := range freezePauses {
		if err == nil || !strings.Contains(err.Error(), "unable to freeze") {
			break
		}
		if stoppable.Sleep(ctx, pause) != nil {
			return c.wrap(errors.Join(err, ctx.Err()), "pause container %s", short(id))
		}
		_, err = c.api.ContainerPause(ctx, id, client.ContainerPauseOptions{})
	}
	return c.wrap(err, "pause container %s", short(id))
}

// UnpauseContainer resumes a paused container.
func (c *Client) UnpauseContainer(ctx context.Context, id string) error {
	_, err := c.api.ContainerUnpause(ctx, id, client.ContainerUnpauseOptions{})
	return c.wrap(err, "unpause container %s", short(id))
}

// RemoveContainer removes a container, running or not, with its anonymous volumes. It returns nil if there is no such container.
func (c *Client) RemoveContainer(ctx context.Context, id string) error {
	return c.removeContainer(ctx, id, client.ContainerRemoveOptions{Force: true, RemoveVolumes: true})
}

// RemoveContainerOnly is like RemoveContainer, but keeps the container's anonymous volumes.
func (c *Client) RemoveContainerOnly(ctx context.Context, id string) error {
	return c.removeContainer(ctx, id, client.ContainerRemoveOptions{Force: true})
}

func (c *Client) removeContainer(ctx context.Context, id string, options client.ContainerRemoveOptions) error {
	listed := c.listed(ctx, id)
	c.removeOpenedIn(ctx, listed)
	c.killOnPodman(ctx, listed)

	volumes := stagingVolumes(listed)
	if options.RemoveVolumes && wouldLoseBorrowed(listed) {
		options.RemoveVolumes, volumes = false, append(volumes, ownVolumes(listed)...)
	}

	_, err := c.api.ContainerRemove(ctx, id, options)
	if err == nil {
		for _, name := range volumes {
			err = errors.Join(err, c.discardVolume(ctx, name))
		}
		return err
	}
	if errdefs.IsNotFound(err) {
		return nil
	}
	if errdefs.IsConflict(err) {
		// Another process is removing it. Wait until it is gone, because its network can only be removed after it.
		return c.waitRemoved(ctx, id, err)
	}
	return c.wrap(err, "remove container %s", short(id))
}

// listed returns a container's entry in the engine's list, or an empty one if that cannot be read.
func (c *Client) listed(ctx context.Context, id string) container.Summary {
	options := client.ContainerListOptions{All: true, Filters: client.Filters{}.Add("id", id)}
	list, err := c.api.ContainerList(ctx, options)
	if err != nil || len(list.Items) == 0 {
		return container.Summary{}
	}

	return list.Items[0]
}

func (c *Client) waitRemoved(ctx context.Context, id string, cause error) error {
	wait := c.api.ContainerWait(ctx, id, client.ContainerWaitOptions{Condition: container.WaitConditionRemoved})
	select {
	case <-wait.Result:
		return nil
	case err := <-wait.Error:
		if errdefs.IsNotFound(err) {
			return nil
		}
		return c.wrap(errors.Join(cause, err), "remove container %s", short(id))
	}
}

// WaitContainer waits until a container is not running, and returns its exit code.
func (c *Client) WaitContainer(ctx context.Context, id string) (int, error) {
	wait := c.api.ContainerWait(ctx, id, client.ContainerWaitOptions{Condition: container.WaitConditionNotRunning})
	select {
	case result := <-wait.Result:
		if result.Error != nil {
			return int(result.StatusCode), fmt.Errorf("wait for container %s: %s", short(id), result.Error.Message)
		}
		return int(result.StatusCode), nil
	case err := <-wait.Error:
		return 0, c.wrap(err, "wait for container %s", short(id))
	}
}

// InspectContainer returns one container.
func (c *Client) InspectContainer(ctx context.Context, id string) (engine.Container, error) {
	list, err := c.api.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: client.Filters{}.Add("id", id)})
	if err != nil {
		return engine.Container{}, c.wrap(err, "inspect container %s", short(id))
	}
	if len(list.Items) == 0 {
		return engine.Container{}, fmt.Errorf("inspect container %s: %w", short(id), engine.ErrNotFound)
	}
	others := list.Items
	if isFromPodman(others[0]) {
		all, err := c.api.ContainerList(ctx, client.ContainerListOptions{All: true})
		if err != nil {
			return engine.Container{}, c.wrap(err, "inspect container %s", short(id))
		}
		others = all.Items
	}
	return containerOf(list.Items[0], others), nil
}

// CopyTo writes files into a container, running or not, and creates missing folders.
func (c *Client) CopyTo(ctx context.Context, id string, files []engine.File) error {
	return c.copyInto(ctx, id, "/", files)
}

func (c *Client) copyInto(ctx context.Context, id, dir string, files []engine.File) error {
	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	for _, f := range files {
		name := f.Path[len(dir):]
		if dir != "/" {
			name = path.Base(f.Path)
		}
		header := &tar.Header{Name: name, Mode: int64(f.Mode), Size: int64(len(f.Content)), Uid: f.UID, Gid: f.GID, Typeflag: tar.TypeReg}
		if err := w.WriteHeader(header); err != nil {
			return fmt.Errorf("pack %s: %w", f.Path, err)
		}
		if _, err := w.Write(f.Content); err != nil {
			return fmt.Errorf("pack %s: %w", f.Path, err)
		}
	}
	if err := w.Close(); err != nil {
		return fmt.Errorf("pack files: %w", err)
	}
	// Without CopyUIDGID, the engine uses the owners in the archive. With it, the engine looks up the container's user on the host, where it may not exist.
	_, err := c.api.CopyToContainer(ctx, id, client.CopyToContainerOptions{DestinationPath: dir, Content: &archive})
	return c.wrap(err, "copy files into container %s", short(id))
}

// HasFile reports whether a file exists in a container, running or not.
func (c *Client) HasFile(ctx context.Context, id, name string) (bool, error) {
	_, err := c.FileSize(ctx, id, name)
	if errors.Is(err, engine.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// FileSize returns the size in bytes of a file in a container, running or not.
func (c *Client) FileSize(ctx context.Context, id, name string) (size int64, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	result, err := c.api.ContainerStatPath(ctx, id, client.ContainerStatPathOptions{Path: name})
	return result.Stat.Size, c.wrap(err, "look for %s in container %s", name, short(id))
}

// maxFile is the maximum size of a file for ReadFile, in bytes.
const maxFile = 16 << 20

// ReadFile returns the content of a file in a container, running or not.
func (c *Client) ReadFile(ctx context.Context, id, name string) ([]byte, error) {
	result, err := c.api.CopyFromContainer(ctx, id, client.CopyFromContainerOptions{SourcePath: name})
	if err != nil {
		return nil, c.wrap(err, "read %s of container %s", name, short(id))
	}
	defer func() { _ = result.Content.Close() }()
	r := tar.NewReader(result.Content)
	header, err := r.Next()
	if err != nil {
		return nil, fmt.Errorf("read %s of container %s: %w", name, short(id), err)
	}
	if header.Typeflag != tar.TypeReg || header.Size > maxFile {
		return nil, fmt.Errorf("read %s of container %s: not a regular file of at most %d bytes", name, short(id), maxFile)
	}
	return io.ReadAll(r)
}

// CopyFile copies a file from one container to another, running or not, with a new path. The file belongs to root, and its folder has to exist.
func (c *Client) CopyFile(ctx context.Context, from, name, to, newPath string) error {
	result, err := c.api.CopyFromContainer(ctx, from, client.CopyFromContainerOptions{SourcePath: name})
	if err != nil {
		return c.wrap(err, "read %s of container %s", name, short(from))
	}
	defer func() { _ = result.Content.Close() }()
	source := tar.NewReader(result.Content)
	header, err := source.Next()
	if err != nil {
		return fmt.Errorf("read %s of container %s: %w", name, short(from), err)
	}
	if header.Typeflag != tar.TypeReg {
		return fmt.Errorf("read %s of container %s: not a regular file", name, short(from))
	}
	reader, writer := io.Pipe()
	go func() {
		archive := tar.NewWriter(writer)
		err := archive.WriteHeader(&tar.Header{Name: path.Base(newPath), Mode: header.Mode, Size: header.Size, Typeflag: tar.TypeReg})
		if err == nil {
			_, err = io.Copy(archive, source) // limited to the size in the header
		}
		if err == nil {
			err = archive.Close()
		}
		_ = writer.CloseWithError(err) // nil becomes io.EOF
	}()
	_, err = c.api.CopyToContainer(ctx, to, client.CopyToContainerOptions{DestinationPath: path.Dir(newPath), Content: reader})
	_ = reader.Close()
	return c.wrap(err, "copy %s into container %s", newPath, short(to))
}
