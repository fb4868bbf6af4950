package preflight

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// greeter sends its argument to every client. Perl is the only program in the base image that can listen.
const greeter = `$server = IO::Socket::INET->new(LocalPort => 8080, Listen => 8) or die $!;
while ($client = $server->accept) { print $client $ARGV[0]; close $client }`

const (
	portTimeout = 10 * time.Second
	portPause   = 50 * time.Millisecond
)

// tryPort publishes a port on the site's network, and connects to it as the commands of lessons do.
func (s site) tryPort(ctx context.Context) doctor.Result {
	spec := engine.ContainerSpec{Networks: []engine.Attachment{{Network: s.name}}}
	spec.Service.Ports = []types.ServicePortConfig{{HostIP: "127.0.0.1", Target: 8080, Protocol: "tcp"}}
	id, err := s.start(ctx, "port", spec, "perl", "-MIO::Socket::INET", "-e", greeter, s.name)
	if err != nil {
		return problem(checkPort, doctor.Failed, err)
	}
	ctx, cancel := context.WithTimeout(ctx, portTimeout)
	defer cancel()
	for {
		if err = s.greets(ctx, id); err == nil {
			return passed(checkPort, "a container answers at 127.0.0.1")
		}
		if stoppable.Sleep(ctx, portPause) != nil {
			break
		}
	}
	return problem(checkPort, doctor.Warning, hint.Wrap(fmt.Errorf("lessons cannot reach a lab at 127.0.0.1: %w", err),
		"run ddsctl on the engine's machine, and check whether a VPN or a firewall blocks the engine's networks"))
}

// greets expects the site's name from a container's port. The engine accepts a connection even if it leads nowhere.
func (s site) greets(ctx context.Context, id string) error {
	c, err := s.engine.InspectContainer(ctx, id)
	if err != nil {
		return err
	}
	if len(c.Ports) == 0 {
		return errors.New("the engine has published no port")
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", fmt.Sprintf("127.0.0.1:%d", c.Ports[0].Host))
	if err != nil {
		return err
	}
	defer conn.Close()
	deadline, _ := ctx.Deadline()
	_ = conn.SetDeadline(deadline) // it fails only for a closed connection
	greeting, err := io.ReadAll(io.LimitReader(conn, int64(len(s.name))))
	if err == nil && string(greeting) != s.name {
		return errors.New("the connection does not lead to the container")
	}
	return err
}
