package kubernetes

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/gorilla/websocket"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	upgrade "k8s.io/client-go/transport/websocket"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// execProtocol defines how the streams of a command are sent over one WebSocket: the first byte of each message is the
// channel. Version 5 can close one stream and keep the others open. ADR 7 explains why client-go's remotecommand is
// not used.
const execProtocol = "v5.channel.k8s.io"

// maxFrame is the size of the largest message. A larger one would be split into frames, and Kubernetes takes the first
// byte of each frame for a channel.
const maxFrame = 32 << 10

// The channels.
const (
	stdin byte = iota
	stdout
	stderr
	outcome // the result of the command, sent once
	resize
	closing byte = 255 // closes the channel in the next byte
)

// Exec runs a command in a running container and returns its exit code. If ctx is done, it closes the connection, which
// does not end the command.
func (c *Client) Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error) {
	what := strings.Join(spec.Command, " ")
	channel, err := c.attach(ctx, id, spec)
	if err != nil {
		return 0, fmt.Errorf("run %s: %w", what, err)
	}
	defer channel.end()
	stop := context.AfterFunc(ctx, channel.end)
	defer stop()
	if spec.Stdin != nil {
		// Do not wait for it: a read from a terminal only returns when a key is pressed.
		go func() {
			_, _ = io.Copy(channel, spec.Stdin)
			_ = channel.send(closing, []byte{stdin})
		}()
	}
	if spec.TTY && spec.Resize != nil {
		resizing, over := context.WithCancel(ctx)
		var sizes sync.WaitGroup
		sizes.Go(func() { channel.follow(resizing, spec.Resize) })
		defer sizes.Wait()
		defer over()
	}
	code, err := channel.receive(spec.Stdout, spec.Stderr)
	if ctx.Err() != nil {
		return 0, fmt.Errorf("run %s: %w", what, ctx.Err())
	}
	if err != nil {
		return 0, fmt.Errorf("run %s: %w", what, err)
	}
	return code, nil
}

// OpenExec runs a command in a container and returns its standard input and output as a stream. If the command fails,
// the last read returns an error that contains its standard error.
func (c *Client) OpenExec(ctx context.Context, id string, command []string) (io.ReadWriteCloser, error) {
	channel, err := c.attach(ctx, id, engine.ExecSpec{Command: command, Stdin: bytes.NewReader(nil)})
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", strings.Join(command, " "), err)
	}
	return channel.stream(func(to io.Writer) error {
		var said bytes.Buffer
		_, err := channel.receive(to, &said)
		if text := strings.TrimSpace(said.String()); text != "" {
			err = fmt.Errorf("%s: %s", strings.Join(command, " "), text)
		}
		return err
	}), nil
}

// stream returns the channel as a stream, whose reads return what receive writes and then its error or io.EOF.
func (c *channel) stream(receive func(to io.Writer) error) *stream {
	reader, writer := io.Pipe()
	s := &stream{PipeReader: reader, channel: c, done: make(chan struct{})}
	go func() {
		defer close(s.done)
		_ = writer.CloseWithError(receive(writer))
	}()
	return s
}

// stream is a running command or a forwarded connection.
type stream struct {
	*io.PipeReader
	channel *channel
	done    chan struct{}
}

func (s *stream) Write(p []byte) (int, error) { return s.channel.Write(p) }

func (s *stream) Close() error {
	s.channel.end()
	_ = s.PipeReader.Close()
	<-s.done
	return nil
}

// channel is the WebSocket to a running command or to a port.
type channel struct {
	socket *websocket.Conn
	mu     sync.Mutex // serializes messages
}

func (c *channel) end() { _ = c.socket.Close() }

// attach starts a command.
func (c *Client) attach(ctx context.Context, id string, spec engine.ExecSpec) (*channel, error) {
	if spec.User != "" {
		return nil, hint.Wrap(fmt.Errorf("as user %s: a cluster only runs commands as the container's own user: %w", spec.User, errors.ErrUnsupported), "leave the user out")
	}
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return nil, err
	}
	if phase := phaseOf(pod); phase != engine.PhaseRunning {
		return nil, fmt.Errorf("container %s is %s: %w", at.name, phase, engine.ErrConflict)
	}
	query := url.Values{"command": within(spec), "stdout": {"true"}, "stderr": {strconv.FormatBool(!spec.TTY)},
		"stdin": {strconv.FormatBool(spec.Stdin != nil)}, "tty": {strconv.FormatBool(spec.TTY)}, "container": {pod.Spec.Containers[0].Name}}
	channel, err := c.dial(ctx, core(at.namespace, "pods", at.name, "exec"), query, execProtocol)
	if err != nil {
		return nil, fmt.Errorf("in container %s: %w", at.name, err)
	}
	return channel, nil
}

// within returns the command with its environment and working directory, which the cluster's API does not support.
func within(spec engine.ExecSpec) []string {
	command := spec.Command
	if len(spec.Env) > 0 {
		command = slices.Concat([]string{"env"}, spec.Env, command)
	}
	if spec.WorkDir != "" {
		command = slices.Concat([]string{"/bin/sh", "-c", `cd "$0" && exec "$@"`, spec.WorkDir}, command)
	}
	return command
}

// dial opens a WebSocket with the credentials of the kubeconfig.
func (c *Client) dial(ctx context.Context, path string, query url.Values, protocol string) (*channel, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.request(http.MethodGet, path, query).URL().String(), nil)
	if err != nil {
		return nil, err
	}
	transport, holder, err := upgrade.RoundTripperFor(c.config)
	if err != nil {
		return nil, err
	}
	socket, err := upgrade.Negotiate(transport, holder, request, protocol)
	if refused, ok := errors.AsType[*httpstream.UpgradeFailureError](err); ok {
		// client-go has no types for these two errors.
		err = refused.Cause
		var code int32
		if n, _ := fmt.Sscanf(err.Error(), websocket.ErrBadHandshake.Error()+" (%d", &code); n == 1 { // a response in plain text
			err = &apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Message: err.Error()}}
		} else if strings.HasPrefix(err.Error(), "invalid protocol") {
			return nil, hint.Wrap(fmt.Errorf("the cluster does not support %s", protocol), "commands in containers need Kubernetes 1.30 or later")
		}
	}
	if err != nil {
		return nil, c.failure(ctx, http.MethodGet, path, err)
	}
	return &channel{socket: socket}, nil
}

func (c *channel) send(to byte, content []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.socket.WriteMessage(websocket.BinaryMessage, append([]byte{to}, content...))
}

// Write writes to the command's standard input.
func (c *channel) Write(p []byte) (int, error) {
	written := 0
	for part := range slices.Chunk(p, maxFrame-1) {
		if err := c.send(stdin, part); err != nil {
			return written, err
		}
		written += len(part)
	}
	return written, nil
}

// follow sends the sizes of the terminal.
func (c *channel) follow(ctx context.Context, sizes <-chan engine.TerminalSize) {
	for {
		select {
		case <-ctx.Done():
			return
		case size, ok := <-sizes:
			if !ok {
				return
			}
			// Ignore errors: a wrong size is only a cosmetic problem.
			_ = c.send(resize, []byte(fmt.Sprintf(`{"Width":%d,"Height":%d}`, size.Columns, size.Rows)))
		}
	}
}

// receive copies the command's output until it ends, and returns its exit code.
func (c *channel) receive(out, errs io.Writer) (int, error) {
	writers := map[byte]io.Writer{stdout: out, stderr: errs}
	for {
		_, message, err := c.socket.ReadMessage()
		if err != nil {
			return 0, fmt.Errorf("the connection ended before the command did: %w", err)
		}
		if len(message) == 0 {
			continue
		}
		to, content := message[0], message[1:]
		if to == outcome {
			return exitCode(content)
		}
		if w := writers[to]; w != nil && len(content) > 0 {
			if _, err := w.Write(content); err != nil {
				return 0, err
			}
		}
	}
}

// exitCode parses the result of a command.
func exitCode(content []byte) (int, error) {
	var said metav1.Status
	if err := json.Unmarshal(content, &said); err != nil {
		return 0, fmt.Errorf("the result of the command: %w", err)
	}
	if said.Status == metav1.StatusSuccess {
		return 0, nil
	}
	failure := &apierrors.StatusError{ErrStatus: said}
	if cause, ok := apierrors.StatusCause(failure, "ExitCode"); ok {
		return strconv.Atoi(cause.Message)
	}
	return 0, failure
}
