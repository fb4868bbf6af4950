package docker

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"

	"github.com/moby/buildkit/session"
	"github.com/moby/buildkit/session/secrets/secretsprovider"
	"github.com/moby/buildkit/session/sshforward/sshprovider"
	"github.com/moby/moby/api/types/build"
	"github.com/moby/moby/client"
	"golang.org/x/crypto/ssh"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// attach gives a build its context, registry logins, secrets and SSH keys, as Docker's client does. BuildKit asks for
// them in a session; without one, it cannot even fetch a public image. The classic builder and Podman have no sessions:
// their request has the logins, and the context as its body. The caller calls end after the build.
func (c *Client) attach(ctx context.Context, options *client.ImageBuildOptions, spec engine.BuildSpec, logins *logins) (body io.Reader, end func(), err error) {
	if options.Version == build.BuilderBuildKit {
		keys, err := sshAgents(spec.SSH, c.environment("SSH_AUTH_SOCK"))
		if err != nil {
			return nil, nil, err
		}
		files, err := offerContext(spec)
		if err != nil {
			return nil, nil, fmt.Errorf("build image %s: %w", spec.Tag, err)
		}
		options.SessionID, end, err = c.openSession(ctx, files, logins, secretsprovider.FromMap(spec.Secrets), keys)
		if err == nil {
			options.RemoteContext = "client-session"
			return nil, end, nil
		}
		if !notUpgraded(err) {
			return nil, nil, c.wrap(err, "open a session to build image %s", spec.Tag)
		}
	}
	if len(spec.Secrets)+len(spec.SSH) > 0 {
		return nil, nil, hint.Wrap(fmt.Errorf("build image %s: secrets and SSH keys need BuildKit", spec.Tag),
			"unset DOCKER_BUILDKIT, or use an engine that has BuildKit")
	}
	options.AuthConfigs = logins.all()
	options.Labels = sealedLabels(spec)
	body, end = packed(spec.Context)
	return body, end, nil
}

// notUpgraded reports whether the engine has responded, but not with HTTP/2. The SDK has no type for this error.
func notUpgraded(err error) bool { return strings.Contains(err.Error(), "unable to upgrade to h2c") }

// openSession opens a connection on which BuildKit calls the given services.
func (c *Client) openSession(ctx context.Context, services ...session.Attachable) (id string, end func(), err error) {
	// With the key of an earlier session, BuildKit would keep the files that have the same size and time, and our times
	// are fixed.
	s, err := session.NewSession(ctx, rand.Text())
	if err != nil {
		return "", nil, err
	}
	for _, service := range services {
		s.Allow(service)
	}
	dialed := make(chan error, 1)
	var serving sync.WaitGroup
	serving.Go(func() {
		// Run fails only if it cannot dial.
		_ = s.Run(ctx, func(ctx context.Context, protocol string, headers map[string][]string) (net.Conn, error) {
			conn, err := c.api.DialHijack(ctx, "/session", protocol, headers)
			dialed <- err
			return conn, err
		})
	})
	end = func() {
		_ = s.Close()
		serving.Wait()
	}
	if err := <-dialed; err != nil {
		end()
		return "", nil, err
	}
	return s.ID(), end, nil
}

// sshAgents lets the steps of a build sign with SSH keys, without access to the keys themselves. paths is BuildSpec.SSH,
// and own is the socket of the user's agent.
func sshAgents(paths map[string]string, own string) (session.Attachable, error) {
	var agents []sshprovider.AgentConfig
	for id, list := range paths {
		agents = append(agents, sshprovider.AgentConfig{ID: id, Paths: strings.Split(cmp.Or(list, own), ",")})
	}
	service, err := sshprovider.NewSSHAgentProvider(agents)
	var locked *ssh.PassphraseMissingError
	switch {
	case errors.As(err, &locked):
		return nil, hint.Wrap(fmt.Errorf("build.ssh: %w", err), "add the key to an SSH agent with `ssh-add`, and use `ssh: [default]`")
	case err != nil:
		return nil, hint.Wrap(fmt.Errorf("build.ssh: %w", err),
			"start an agent with `eval $(ssh-agent)` and `ssh-add`, or name a key: `ssh: [default=./id_ed25519]`")
	}
	return service, nil
}
