package resolver

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strings"
	"time"

	"golang.org/x/net/dns/dnsmessage"
)

// selfTimeout limits how long a container waits for its own name when it starts.
const selfTimeout = 2 * time.Second

// Self returns the name of this container as users know it, such as worker-2. It asks the name server in a file for the name
// of each address. The standard library would return the container's ID, because that is in /etc/hosts.
func Self(ctx context.Context, file string, addresses []net.Addr) (string, error) {
	known, err := servers(file)
	if err != nil {
		return "", err
	}
	err = errors.New("no IPv4 address")
	for _, a := range addresses {
		prefix, invalid := netip.ParsePrefix(a.String())
		if invalid != nil || !prefix.Addr().Is4() || prefix.Addr().IsLoopback() {
			continue
		}
		var names []string
		if names, err = reverse(ctx, net.JoinHostPort(known[0], "53"), prefix.Addr()); err == nil {
			return short(names[0], names[1:]...), nil
		}
	}
	return "", err
}

// short turns the engine's name of a container, PROJECT-SERVICE-NUMBER.PROJECT_NETWORK, into SERVICE-NUMBER. Podman
// leaves out the network, but also reports the container's aliases, of which the service is one.
func short(name string, aliases ...string) string {
	container, network, _ := strings.Cut(strings.TrimSuffix(name, "."), ".")
	for i := range network {
		if service, ok := strings.CutPrefix(container, network[:i]+"-"); ok && network[i] == '_' {
			return service
		}
	}

	withoutNumber := strings.TrimRight(container, "0123456789")
	for _, alias := range aliases {
		if project, ok := strings.CutSuffix(withoutNumber, "-"+strings.TrimSuffix(alias, ".")+"-"); ok {
			return container[len(project)+1:]
		}
	}
	return container
}

// reverse returns the names that a server knows for an IPv4 address.
func reverse(ctx context.Context, server string, address netip.Addr) (names []string, err error) {
	b := address.As4()
	name, err := dnsmessage.NewName(netip.AddrFrom4([4]byte{b[3], b[2], b[1], b[0]}).String() + ".in-addr.arpa.")
	if err != nil {
		return nil, err
	}
	question := dnsmessage.Message{ID: 1, RecursionDesired: true,
		Questions: []dnsmessage.Question{{Name: name, Type: dnsmessage.TypePTR, Class: dnsmessage.ClassINET}}}
	message, err := question.Pack()
	if err != nil {
		return nil, err
	}
	response, err := ask(ctx, "udp", server, message, selfTimeout)
	if err != nil {
		return nil, err
	}
	var answer dnsmessage.Message
	if err := answer.Unpack(response); err != nil {
		return nil, err
	}
	for _, r := range answer.Answers {
		if ptr, ok := r.Body.(*dnsmessage.PTRResource); ok {
			names = append(names, ptr.PTR.String())
		}
	}
	if len(names) == 0 {
		return nil, errors.New(address.String() + " has no name")
	}
	return names, nil
}
