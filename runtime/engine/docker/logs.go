package docker

import (
	"context"
	"errors"
	"io"
	"strconv"
	"time"

	"github.com/moby/moby/api/pkg/stdcopy"
	"github.com/moby/moby/client"
	"github.com/moby/moby/client/pkg/versions"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// wholeLogs is the first API version whose engine sends a followed log up to its end.
const wholeLogs = "1.42"

// Logs copies a container's log. With Follow, it returns nil when the container or ctx ends.
func (c *Client) Logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error {
	err := c.logs(ctx, id, spec, orDiscard(stdout), orDiscard(stderr))
	if spec.Follow && ctx.Err() != nil {
		return nil
	}
	return err
}

func (c *Client) logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error {
	options := client.ContainerLogsOptions{ShowStdout: true, ShowStderr: true, Follow: spec.Follow, Timestamps: spec.Timestamps}
	if spec.Tail >= 0 {
		options.Tail = strconv.Itoa(spec.Tail)
	}
	if !spec.Since.IsZero() {
		options.Since = spec.Since.UTC().Format(time.RFC3339Nano)
	}
	inspected, err := c.api.ContainerInspect(ctx, id, client.ContainerInspectOptions{})
	if err != nil {
		return c.wrap(err, "read the log of container %s", short(id))
	}
	tty := inspected.Container.Config != nil && inspected.Container.Config.Tty
	if config := inspected.Container.Config; config != nil && config.Labels[engine.LabelSharedStreams] != "" {
		options.ShowStdout = false // it has the replies to ddsctl's calls
	}
	out, errs := &counted{w: stdout}, &counted{w: stderr}
	err = c.copyLog(ctx, id, options, tty, out, errs)
	if err != nil || !spec.Follow || spec.Tail >= 0 || ctx.Err() != nil || !versions.LessThan(c.api.ClientVersion(), wholeLogs) {
		return err
	}
	// Before Docker 23, the stream can end with the container although the log has more lines. Read the rest from the log.
	options.Follow = false
	err = c.copyLog(ctx, id, options, tty, &rest{w: stdout, skip: out.n}, &rest{w: stderr, skip: errs.n})
	if errors.Is(err, engine.ErrNotFound) {
		return nil // the container has been removed
	}
	return err
}

func (c *Client) copyLog(ctx context.Context, id string, options client.ContainerLogsOptions, tty bool, stdout, stderr io.Writer) error {
	stream, err := c.api.ContainerLogs(ctx, id, options)
	if err != nil {
		return c.wrap(err, "read the log of container %s", short(id))
	}
	defer func() { _ = stream.Close() }()
	if tty {
		_, err = io.Copy(stdout, stream) // a terminal has one stream, without frames
	} else {
		_, err = stdcopy.StdCopy(stdout, stderr, stream)
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return c.wrap(err, "read the log of container %s", short(id))
}

// counted counts the bytes written through it.
type counted struct {
	w io.Writer
	n int64
}

func (c *counted) Write(p []byte) (int, error) {
	n, err := c.w.Write(p)
	c.n += int64(n)
	return n, err
}

// rest discards the first skip bytes and writes the others.
type rest struct {
	w    io.Writer
	skip int64
}

func (r *rest) Write(p []byte) (int, error) {
	skipped := min(int64(len(p)), r.skip)
	r.skip -= skipped
	if skipped == int64(len(p)) {
		return len(p), nil
	}
	n, err := r.w.Write(p[skipped:])
	return n + int(skipped), err
}
