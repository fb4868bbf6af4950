package shell

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// IsKnown reports whether a line can call a program that the host does not have.
func IsKnown(name string) bool { return IsTool(name) || labshell.Has(name) }

// loopback matches an argument with an address of this machine, where the lab's published ports are.
var loopback = lazyre.New(`127\.0\.0\.1|localhost|\[::1\]`)

// runsInLab reports whether a call belongs into the lab's shell. Guides use curl and redis-cli with published ports, so
// these go there only if they name a node. jq needs no network.
func (s *Shell) runsInLab(ctx context.Context, args []string, onHost bool) bool {
	switch name := args[0]; {
	case !labshell.Has(name), s.ws.InCluster():
		return false
	case name == "jq":
		return !onHost
	case name == "curl", name == "redis-cli":
		return s.hasNode(ctx, hostsIn(args))
	}
	return !slices.ContainsFunc(args, loopback.MatchString)
}

// hostsIn returns what may be the hosts in a call of curl or redis-cli, or nothing if one of them is this machine.
func hostsIn(args []string) (hosts []string) {
	for i := 1; i < len(args); i++ {
		arg := args[i]
		namesServer := args[0] == "curl" || args[i-1] == "-h" || args[i-1] == "-u"
		if !namesServer || strings.HasPrefix(arg, "-") {
			continue
		}

		if !strings.Contains(arg, "://") {
			arg = "//" + arg
		}
		switch address, err := url.Parse(arg); {
		case err != nil, address.Hostname() == "":
		case loopback.MatchString(address.Host):
			return nil
		default:
			hosts = append(hosts, address.Hostname())
		}
	}
	return hosts
}

// hasNode reports whether one of the hosts is a name or an address of a node of the lab.
func (s *Shell) hasNode(ctx context.Context, hosts []string) bool {
	if len(hosts) == 0 {
		return false
	}
	lab, err := s.ws.Lookup(ctx, s.project)
	if err != nil {
		return false
	}

	return slices.ContainsFunc(lab.Nodes(), func(c engine.Container) bool {
		names := []string{c.Service, c.Name, engine.ReplicaName(c.Service, c.Number)}
		for _, address := range c.AllAddresses() {
			names = append(names, address.String())
		}
		return slices.ContainsFunc(hosts, func(host string) bool { return slices.Contains(names, host) })
	})
}
