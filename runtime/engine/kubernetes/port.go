package kubernetes

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"net/url"
	"strconv"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// forwarded returns the TCP ports that a service publishes on one address of this machine, such as 127.0.0.1. If the
// service leaves the number open, it chooses one that is free. A port that is in use is an error.
func forwarded(ctx context.Context, s types.ServiceConfig) ([]engine.Port, error) {
	var ports []engine.Port
	for _, p := range s.Ports {
		address, err := netip.ParseAddr(p.HostIP)
		if err != nil || address.IsUnspecified() || cmp.Or(p.Protocol, "tcp") != "tcp" {
			continue
		}
		number, _ := strconv.Atoi(p.Published)
		if number == 0 {
			free, err := new(net.ListenConfig).Listen(ctx, "tcp", netip.AddrPortFrom(address, 0).String())
			if err != nil {
				return nil, fmt.Errorf("find a free port: %w", err)
			}
			number = free.Addr().(*net.TCPAddr).Port
			_ = free.Close()
		} else if err := awaitFree(ctx, netip.AddrPortFrom(address, uint16(number))); err != nil {
			return nil, err
		}
		ports = append(ports, engine.Port{HostIP: address, Host: uint16(number), Container: uint16(p.Target), Protocol: "tcp", Forwarded: true})
	}
	return ports, nil
}

// releaseTimeout is how long the process that forwards a lab's ports may keep the port of a removed container.
const releaseTimeout = 7 * time.Second

// awaitFree returns engine.ErrPortTaken if a port of this machine stays in use. The lab's address would lead to
// whatever has the port, such as the same lab of another user.
func awaitFree(ctx context.Context, port netip.AddrPort) error {
	for deadline := time.Now().Add(releaseTimeout); ; {
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", port.String())
		switch {
		case err == nil:
			return listener.Close()
		case !network.InUse(err): // the lab runs without this port, and the forwarder reports that
			return nil
		case time.Now().After(deadline):
			return hint.Wrap(fmt.Errorf("%w: %w", engine.ErrPortTaken, err), "stop what uses port %d", port.Port())
		}

		if err := stoppable.Sleep(ctx, gonePause); err != nil {
			return err
		}
	}
}

// portProtocol carries a TCP connection over a WebSocket. Channel 0 has the data and channel 1 errors. The first message
// of each contains only the port's number.
const portProtocol = "v4.channel.k8s.io"

// OpenPort connects to a TCP port of a container through the cluster's API, like `kubectl port-forward`.
func (c *Client) OpenPort(ctx context.Context, id string, port uint16) (io.ReadWriteCloser, error) {
	at, err := parseID(id)
	if err != nil {
		return nil, err
	}
	channel, err := c.dial(ctx, core(at.namespace, "pods", at.name, "portforward"), url.Values{"ports": {strconv.Itoa(int(port))}}, portProtocol)
	if err != nil {
		return nil, fmt.Errorf("connect to port %d of container %s: %w", port, at.name, err)
	}
	return channel.stream(channel.relay), nil
}

// relay copies the data of a forwarded connection until it ends.
func (c *channel) relay(to io.Writer) error {
	greeted := map[byte]bool{}
	for {
		_, message, err := c.socket.ReadMessage()
		switch {
		case err != nil:
			return io.EOF
		case len(message) == 0:
		case !greeted[message[0]]:
			greeted[message[0]] = true
		case message[0] != 0:
			return fmt.Errorf("forward a port: %s", message[1:])
		default:
			if _, err := to.Write(message[1:]); err != nil {
				return err
			}
		}
	}
}
