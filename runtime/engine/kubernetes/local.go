package kubernetes

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// ErrNotLocal means that the current context leads to a cluster that is not known to run on this computer. The current
// context is whatever the user last worked with, which may be production, so such a cluster has to be named.
var ErrNotLocal = errors.New("not known to run on this computer")

// lookupTimeout limits the lookup of an API server's name.
const lookupTimeout = 5 * time.Second

// localProviders are the schemes of the provider IDs that local clusters give their machines.
var localProviders = []string{"kind", "k3s", "docker"}

// checkLocalServer returns ErrNotLocal unless the kubeconfig describes a direct connection to an API server on this
// computer. It sends no request to the cluster, and runs no credential plugin.
func (c *Client) checkLocalServer() error {
	switch {
	case !c.isOwnHost(c.base.Hostname()):
		return c.notLocal("its API server is at " + c.base.Host)
	case c.config.Proxy != nil:
		return c.notLocal("it is reached through a proxy")
	case c.base.Scheme != "https": // an API server only serves HTTPS
		return c.notLocal(c.base.String() + " is a proxy, such as `kubectl proxy`")
	case c.config.ExecProvider != nil:
		return c.notLocal("it needs a credential plugin")
	}
	return nil
}

// isOwnHost reports whether all addresses of a host belong to this computer, or to a virtual machine or container that
// a tool has created on it.
func (c *Client) isOwnHost(host string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout)
	defer cancel()
	addresses, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return false
	}

	interfaces, _ := net.InterfaceAddrs() // without them, only loopback counts
	guest := IsGuest(c.context)
	return !slices.ContainsFunc(addresses, func(a netip.Addr) bool { return !isOwnAddress(a, interfaces, guest) })
}

// isOwnAddress reports whether an address is on this computer. A private address is not enough, because a company's
// clusters have them too: guest means that the kubeconfig declares the cluster to be local.
func isOwnAddress(address netip.Addr, interfaces []net.Addr, guest bool) bool {
	address = address.Unmap()
	if address.IsLoopback() || address.IsUnspecified() || (guest && address.IsPrivate()) {
		return true
	}
	return slices.ContainsFunc(interfaces, func(own net.Addr) bool {
		prefix, err := netip.ParsePrefix(own.String())
		return err == nil && prefix.Addr() == address
	})
}

// checkLocalMachines returns ErrNotLocal if a machine belongs to a hosting provider. The API server's local address is
// then the end of a tunnel.
func (c *Client) checkLocalMachines(ctx context.Context) error {
	list, err := c.nodes(ctx)
	if err != nil && !errors.Is(err, engine.ErrPermission) {
		return fmt.Errorf("list the cluster's machines: %w", err)
	}

	for _, n := range list.Items {
		provider, _, _ := strings.Cut(n.Spec.ProviderID, ":")
		if provider != "" && !slices.Contains(localProviders, provider) {
			return c.notLocal(fmt.Sprintf("its machine %s is hosted by %s", n.Name, provider))
		}
	}
	return nil
}

func (c *Client) notLocal(reason string) error {
	err := fmt.Errorf("the cluster %s is %w: %s", c.context, ErrNotLocal, reason)
	if c.context == ownPod {
		return hint.Wrap(err, "if it is meant for labs, write a kubeconfig for it, and name its context with --host")
	}
	return hint.Wrap(err, "if it is meant for labs, name it with --host %s; "+
		"otherwise, select a local cluster with `kubectl config use-context NAME`", c.context)
}
