// Package egress describes what a private copy may reach outside itself, and the connections that it was refused.
// labs/code/origin marks a copy as closed, and runtime/launch acts on the mark (ADR 16).
package egress

import (
	"fmt"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strconv"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// All stands in a list of allowed hosts for everything. The copy is then not closed.
const All = "all"

// DNSPort is the port of name servers. A closed copy can still look up names.
const DNSPort = 53

// Host is an allowed destination. It has a Name or a Subnet.
type Host struct {
	Name   string       `json:"name,omitempty"`
	Subnet netip.Prefix `json:"subnet,omitzero"`
	Port   uint16       `json:"port,omitempty"` // 0 means all ports
}

var hostName = lazyre.New(`^(?i)([a-z0-9_-]+\.)*[a-z0-9_-]*[a-z][a-z0-9_-]*\.?$`)

// ParseHost parses a name, an address or a subnet, with an optional port.
func ParseHost(text string) (Host, error) {
	var host Host
	name := text
	if before, port, err := net.SplitHostPort(text); err == nil {
		number, err := strconv.ParseUint(port, 10, 16)
		if err != nil || number == 0 || before == All {
			return Host{}, invalidHost(text)
		}
		name, host.Port = before, uint16(number)
	}

	if address, err := netip.ParseAddr(name); err == nil {
		host.Subnet = Only(address)
	} else if subnet, err := netip.ParsePrefix(name); err == nil {
		host.Subnet = subnet
	} else if hostName.MatchString(name) {
		host.Name = name
	} else {
		return Host{}, invalidHost(text)
	}
	return host, nil
}

func invalidHost(text string) error {
	return fmt.Errorf("%q is not a host: write a name, an address or a subnet, with an optional port, "+
		"such as mail.example.org:587, or %s", text, All)
}

// Only returns the subnet that contains nothing but the address.
func Only(address netip.Addr) netip.Prefix {
	address = address.Unmap()
	return netip.PrefixFrom(address, address.BitLen())
}

// NameServer returns the destination of lookups at an address.
func NameServer(address netip.Addr) Host { return Host{Subnet: Only(address), Port: DNSPort} }

const extensionKey = "x-ddsctl-closed"

// mark is a type that no Compose file can produce.
type mark []Host

// Close marks a project as closed to everything but the allowed hosts, in place of any earlier mark. If All is among
// them, the project is open.
func Close(project *types.Project, allowed []string) error {
	hosts := mark{}
	for _, text := range allowed {
		host, err := ParseHost(text)
		if err != nil {
			return err
		}
		hosts = append(hosts, host)
	}

	extensions := types.Extensions{}
	maps.Copy(extensions, project.Extensions)
	extensions[extensionKey] = hosts
	if slices.Contains(allowed, All) {
		delete(extensions, extensionKey)
	}
	project.Extensions = extensions
	return nil
}

// Allowed reports whether a project is closed, and returns the hosts that it may reach nevertheless.
func Allowed(project *types.Project) (hosts []Host, closed bool) {
	hosts, closed = project.Extensions[extensionKey].(mark)
	return hosts, closed
}
