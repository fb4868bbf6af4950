package docker

import (
	"context"
	"fmt"
	"net/netip"
	"os"
	"strings"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/api/types/network"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// CreateNetwork creates a network. Docker does not keep network names unique, so the caller has to check.
func (c *Client) CreateNetwork(ctx context.Context, spec engine.NetworkSpec) (engine.Network, error) {
	n := spec.Config
	options := client.NetworkCreateOptions{Driver: n.Driver, Internal: n.Internal, Attachable: n.Attachable, Options: n.DriverOpts,
		Labels: spec.Labels, EnableIPv6: n.EnableIPv6}
	if len(n.Ipam.Config) > 0 || n.Ipam.Driver != "" {
		ipam := &network.IPAM{Driver: n.Ipam.Driver, Options: n.Ipam.Options}
		for _, pool := range n.Ipam.Config {
			entry, err := ipamConfig(pool.Subnet, pool.IPRange, pool.Gateway, pool.AuxiliaryAddresses)
			if err != nil {
				return engine.Network{}, fmt.Errorf("network %s: %w", spec.Name, err)
			}
			ipam.Config = append(ipam.Config, entry)
		}
		options.IPAM = ipam
	}
	created, err := c.api.NetworkCreate(ctx, spec.Name, options)
	if err != nil {
		return engine.Network{}, c.adviseOnNetwork(c.wrap(err, "create network %s", spec.Name))
	}
	out := networkOf(network.Network{ID: created.ID, Name: spec.Name, Driver: orBridge(n.Driver), Options: n.DriverOpts, Labels: spec.Labels})
	return out, nil
}

// Subnets returns the subnets of all networks.
func (c *Client) Subnets(ctx context.Context) (subnets []netip.Prefix, err error) {
	list, err := c.api.NetworkList(ctx, client.NetworkListOptions{})
	if err != nil {
		return nil, c.wrap(err, "list networks")
	}
	for _, n := range list.Items {
		subnets = append(subnets, networkOf(n.Network).Subnets...)
	}
	return subnets, nil
}

// adviseOnNetwork adds the cause and the next step if the addresses for a network are not free.
func (c *Client) adviseOnNetwork(err error) error {
	if strings.Contains(err.Error(), "overlaps with") {
		return hint.Wrap(err, "choose another subnet, or remove the network that has it: see `docker network ls`")
	}
	var routes []byte
	if strings.HasPrefix(c.endpoint.Host, "unix://") {
		routes, _ = os.ReadFile("/proc/net/route") // only Linux has it; elsewhere, the advice names no route
	}
	return diagnosis.Network(err, string(routes))
}

func orBridge(driver string) string {
	if driver == "" {
		return "bridge"
	}
	return driver
}

func ipamConfig(subnet, ipRange, gateway string, auxiliary map[string]string) (network.IPAMConfig, error) {
	var out network.IPAMConfig
	var err error
	if subnet != "" {
		if out.Subnet, err = netip.ParsePrefix(subnet); err != nil {
			return out, fmt.Errorf("subnet: %w", err)
		}
	}
	if ipRange != "" {
		if out.IPRange, err = netip.ParsePrefix(ipRange); err != nil {
			return out, fmt.Errorf("ip_range: %w", err)
		}
	}
	if gateway != "" {
		if out.Gateway, err = netip.ParseAddr(gateway); err != nil {
			return out, fmt.Errorf("gateway: %w", err)
		}
	}
	for name, text := range auxiliary {
		addr, err := netip.ParseAddr(text)
		if err != nil {
			return out, fmt.Errorf("aux_addresses %s: %w", name, err)
		}
		if out.AuxAddress == nil {
			out.AuxAddress = map[string]netip.Addr{}
		}
		out.AuxAddress[name] = addr
	}
	return out, nil
}

// RemoveNetwork removes a network. It returns nil if there is no such network.
func (c *Client) RemoveNetwork(ctx context.Context, id string) error {
	// Given an ID, Podman removes a network even if containers use it.
	if found, err := c.api.NetworkInspect(ctx, id, client.NetworkInspectOptions{}); err == nil && len(found.Network.Containers) > 0 {
		return fmt.Errorf("remove network %s: %w: %d containers use it", found.Network.Name, engine.ErrConflict, len(found.Network.Containers))
	}
	_, err := c.api.NetworkRemove(ctx, id, client.NetworkRemoveOptions{})
	if errdefs.IsNotFound(err) {
		return nil
	}
	if err != nil && strings.Contains(err.Error(), "active endpoints") { // "forbidden" for Docker, a conflict for Podman
		return fmt.Errorf("remove network %s: %w: %w", short(id), engine.ErrConflict, err)
	}
	return c.wrap(err, "remove network %s", short(id))
}

// CreateVolume creates a volume, or returns the existing one if it has the same driver.
func (c *Client) CreateVolume(ctx context.Context, spec engine.VolumeSpec) (engine.Volume, error) {
	created, err := c.api.VolumeCreate(ctx, client.VolumeCreateOptions{Name: spec.Name, Driver: spec.Config.Driver,
		DriverOpts: spec.Config.DriverOpts, Labels: spec.Labels})
	if err != nil {
		return engine.Volume{}, c.wrap(err, "create volume %s", spec.Name)
	}
	v := created.Volume
	return engine.Volume{Name: v.Name, Key: v.Labels[engine.LabelVolume], Project: v.Labels[engine.LabelProject], Labels: v.Labels}, nil
}

// RemoveVolume removes a volume. It returns nil if there is no such volume.
func (c *Client) RemoveVolume(ctx context.Context, name string) error {
	_, err := c.api.VolumeRemove(ctx, name, client.VolumeRemoveOptions{})
	if errdefs.IsNotFound(err) {
		return nil
	}
	return c.wrap(err, "remove volume %s", name)
}
