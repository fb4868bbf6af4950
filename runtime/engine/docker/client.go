// Package docker is a client for Docker's Engine API (1.41 and later), which Podman offers too. It is the only package that imports the
// engine's SDK.
//
//	client, err := docker.New(ctx, docker.Options{})
//	state, err := client.State(ctx, "sharded-redis")
package docker

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/api/types/system"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Options select the engine.
type Options struct {
	// Host is the engine's address, such as unix:///var/run/docker.sock; "" uses the settings of Docker's own client:
	// DOCKER_HOST, the current Docker context, and then the usual sockets of Docker and Podman.
	Host string
	// Environment reads an environment variable; nil is os.Getenv.
	Environment func(string) string
	// Home is the user's home folder; "" is os.UserHomeDir.
	Home string
}

// Client is one container engine. It is safe for concurrent use.
type Client struct {
	api      *client.Client
	endpoint endpoint
	config   string // folder of Docker's client configuration
	// environment reads an environment variable.
	environment func(string) string
	timeout     time.Duration // see withTimeout
	identities  *sync.Map     // see identify
	podman      remembered[bool]
	info        remembered[system.Info]
}

// New prepares a client for the engine. It connects on first use; Ping reports whether an engine answers.
func New(_ context.Context, opts Options) (*Client, error) {
	if opts.Environment == nil {
		opts.Environment = os.Getenv
	}
	if opts.Home == "" {
		opts.Home, _ = os.UserHomeDir() // no home folder just means that there are no contexts
	}
	dir := configFolder(opts)
	file := readConfig(dir)
	where, err := locate(opts, file)
	if err != nil {
		return nil, err
	}
	clientOpts, err := where.ClientOpts()
	if err != nil {
		return nil, fmt.Errorf("engine address %s (%s): %w", where.Host, where.source, err)
	}
	if len(file.HTTPHeaders) > 0 {
		clientOpts = append(clientOpts, client.WithHTTPHeaders(file.HTTPHeaders))
	}
	calls := client.WithTraceProvider(callReporter{peer: "the container engine at " + where.Host})
	api, err := client.New(append(clientOpts, client.WithUserAgent("ddsctl"), calls)...)
	if err != nil {
		return nil, fmt.Errorf("engine address %s (%s): %w", where.Host, where.source, err)
	}
	return &Client{identities: &sync.Map{}, api: api, endpoint: where, config: dir, environment: opts.Environment, timeout: answerTimeout}, nil
}

// Close ends the client's connections.
func (c *Client) Close() error { return c.api.Close() }

// Address returns the engine's address.
func (c *Client) Address() string { return c.endpoint.Host }

// Ping checks that the engine answers. If it does not, the error is engine.ErrUnreachable or engine.ErrPermission.
func (c *Client) Ping(ctx context.Context) (err error) {
	limit := min(c.timeout, pingTimeout)
	if sshLogin(c.endpoint.Host) != "" { // ssh may be asking for a passphrase
		limit = c.timeout
	}
	ctx, answered := c.within(ctx, limit)
	defer answered(&err)

	result, err := c.api.Ping(ctx, client.PingOptions{NegotiateAPIVersion: true})
	tooOld := result.APIVersion != "" && errdefs.IsInvalidArgument(err)
	switch {
	case err != nil && ctx.Err() != nil:
		return c.wrap(ctx.Err(), "ping") // the SDK's error only adds an encoded URL
	case err == nil, unreachable(err), tooOld:
		return c.wrap(err, "reach the engine")
	case errdefs.IsUnauthorized(err), errdefs.IsPermissionDenied(err):
		return c.wrap(os.ErrPermission, "reach the engine")
	}
	return c.noEngineBehind(err)
}

// Info returns the engine's kind, version and capabilities.
func (c *Client) Info(ctx context.Context) (_ engine.Info, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	i, err := c.systemInfo(ctx)
	if err != nil {
		return engine.Info{}, c.wrap(err, "ask the engine what it is")
	}
	info := engine.Info{
		Name: "docker", Version: i.ServerVersion, APIVersion: c.api.ClientVersion(), OS: i.OSType, Arch: i.Architecture,
		KernelVersion: i.KernelVersion, CgroupVersion: i.CgroupVersion, CPUs: i.NCPU, MemoryBytes: i.MemTotal, Address: c.endpoint.Host,
	}
	if strings.Contains(strings.ToLower(i.InitBinary+i.OperatingSystem+c.endpoint.Host), "podman") {
		info.Name = "podman"
	}
	for _, option := range i.SecurityOptions {
		if strings.Contains(option, "rootless") {
			info.Rootless = true
		}
		if option == "name=userns" {
			info.RemapsUsers = true
		}
		if strings.Contains(option, "apparmor") && strings.HasPrefix(i.DockerRootDir, "/var/snap/") {
			info.ConfinedSnap = true
		}
	}
	return info, nil
}

// wrap adds what was tried to an error, and translates the SDK's errors into those of package engine.
func (c *Client) wrap(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	tried := fmt.Sprintf(format, args...)
	switch {
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%s: %w", tried, err)
	case errors.Is(err, os.ErrPermission), strings.Contains(err.Error(), "permission denied while trying to connect"):
		return hint.Wrap(fmt.Errorf("%w at %s", engine.ErrPermission, c.endpoint.Host),
			"%s", adviceFor(runtime.GOOS).permit)
	case unreachable(err):
		err = c.unreachableError(err)
		if login := sshLogin(c.endpoint.Host); login != "" {
			return hint.Wrap(err, "`%s docker version` has to work without asking for a password: use a key, and ssh-agent if the key has a passphrase", login)
		}
		return withDoctor(hint.Wrap(err, "%s, or name the engine with DOCKER_HOST or --host",
			adviceFor(runtime.GOOS).start))
	case notFromAnEngine(err):
		return c.noEngineBehind(err)
	case diagnosis.LacksSpace(err):
		return diagnosis.FullDisk.Explain(fmt.Errorf("%s: %w", tried, err))
	case lostTask.MatchString(err.Error()):
		return hint.Wrap(fmt.Errorf("%s: %w: %w", tried, engine.ErrLost, err), "`ddsctl lab up` makes a new one")
	case noController.MatchString(err.Error()):
		return hint.Wrap(fmt.Errorf("%s: %w", tried, err), diagnosis.LimitsAdvice)
	case errdefs.IsNotFound(err):
		return fmt.Errorf("%s: %w: %w", tried, engine.ErrNotFound, err)
	case errdefs.IsConflict(err), podmanConflict(err):
		return fmt.Errorf("%s: %w: %w", tried, engine.ErrConflict, err)
	}
	if port := takenPort(err.Error()); port != "" {
		return hint.Wrap(fmt.Errorf("%s: %w: %s", tried, engine.ErrPortTaken, port),
			"see who listens there with `%s`; stop it", listenersCommand(runtime.GOOS, port))
	}
	return fmt.Errorf("%s: %w", tried, err)
}

// lostTask matches dockerd's error for a container whose shim has survived a dockerd that was killed while it started the container.
var lostTask = lazyre.New(`\btask [0-9a-f]{64}: already exists`)

// noController matches the errors of Docker and of Podman's crun for a limit that they cannot set. Many systems let
// users limit memory, but not processor time.
var noController = lazyre.New(`NanoCPUs can not be set|controller .\w+. is not available`)

// podmanConflict reports whether err is a conflict that Podman reports as an internal error.
func podmanConflict(err error) bool {
	text := err.Error()
	return errdefs.IsInternal(err) && (strings.Contains(text, "name is already in use") || strings.Contains(text, "container state improper"))
}

func unreachable(err error) bool {
	var op *net.OpError
	return client.IsErrConnectionFailed(err) || errors.As(err, &op) && op.Op == "dial"
}

// sshLogin returns the ssh command that logs in where an ssh:// address points, or "" for another kind of address.
func sshLogin(host string) string {
	u, err := url.Parse(host)
	if err != nil || u.Scheme != "ssh" {
		return ""
	}
	command := "ssh "
	if u.Port() != "" {
		command += "-p " + u.Port() + " "
	}
	if u.User != nil {
		command += u.User.Username() + "@"
	}
	return command + u.Hostname()
}

// rootCause returns the innermost error: the outer ones repeat the address.
func rootCause(err error) error {
	for {
		next := errors.Unwrap(err)
		if next == nil {
			return err
		}
		err = next
	}
}

// hostPort matches an address with a port, at the start of a word: 127.0.0.1:80, [::]:80, :80, 0.0.0.0:80:172.18.0.2:80/tcp.
var hostPort = lazyre.New(`(?:^|\s)(?:\[[^\]\s]*\]|[^\s:\[]*):(\d+)`)

// portErrors are the words for a port that is in use. The last two are those of Windows, which also reserves ports.
var portErrors = []string{
	"port is already allocated",
	"address already in use",
	"Only one usage of each socket address",
	"access a socket in a way forbidden by its access permissions",
}

// listenersCommand returns the command that shows the program that listens on a port.
func listenersCommand(goos, port string) string {
	switch goos {
	case "windows":
		return "netstat -ano | findstr :" + port
	case "darwin":
		return "lsof -nP -sTCP:LISTEN -iTCP:" + port
	}
	return "ss -ltnp 'sport = :" + port + "'"
}

// takenPort returns the host port from the error for a port that is in use, or "". Docker's proxy, its port allocator and Podman word this
// error differently.
func takenPort(message string) string {
	for _, words := range portErrors {
		before, _, found := strings.Cut(message, words)
		if !found {
			continue
		}
		// "... Bind for 127.0.0.1:22121 failed: port is already allocated"
		// "... listen tcp4 127.0.0.1:22121: bind: address already in use"
		// "... failed to bind host port 127.0.0.1:22121/tcp: address already in use"
		if all := hostPort.FindAllStringSubmatch(before, -1); len(all) > 0 {
			return all[len(all)-1][1]
		}
		return "unknown port"
	}
	return ""
}
