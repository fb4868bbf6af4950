package docker

import (
	"context"
	"fmt"
	"maps"
	"net/netip"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/network"
	"github.com/moby/moby/client"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// State returns the containers, networks and volumes of a Compose project, and the networks of other projects that it uses.
// If ddsctl is attached to a network, the containers include those of OnNetwork.
func (c *Client) State(ctx context.Context, project string) (state engine.State, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	state, err = c.state(ctx, engine.LabelProject+"="+project)
	if err != nil {
		return state, err
	}
	if network := state.AttachedNetwork(); network != "" {
		members, err := c.members(ctx, project, network)
		if err != nil {
			return state, err
		}
		state.Containers = append(state.Containers, members...)
		engine.Sort(state.Containers)
	}
	missing := state.Missing()
	if len(missing) == 0 {
		return state, nil
	}
	list, err := c.api.NetworkList(ctx, client.NetworkListOptions{Filters: nameFilter(missing, "^", "$")})
	if err != nil {
		return state, c.wrap(err, "list networks by name")
	}
	for _, n := range list.Items {
		if slices.Contains(missing, n.Name) {
			state.Outer = append(state.Outer, networkOf(n.Network))
		}
	}
	slices.SortFunc(state.Outer, func(a, b engine.Network) int { return strings.Compare(a.Name+a.ID, b.Name+b.ID) })
	return state, nil
}

// Projects returns the state of each project that ddsctl created or is attached to, by name.
func (c *Client) Projects(ctx context.Context) (map[string]engine.State, error) {
	all, err := c.state(ctx, engine.LabelLab)
	if err != nil {
		return nil, err
	}
	projects := all.ByProject()
	for name, state := range projects {
		if !state.Attached() {
			continue
		}
		if projects[name], err = c.State(ctx, name); err != nil {
			return nil, err
		}
	}
	return projects, nil
}

// Others returns the state of the Compose projects without any container of ddsctl's, by name.
func (c *Client) Others(ctx context.Context) (map[string]engine.State, error) {
	all, err := c.state(ctx, engine.LabelProject)
	if err != nil {
		return nil, err
	}
	projects := all.ByProject()
	maps.DeleteFunc(projects, func(_ string, s engine.State) bool { return len(s.Containers) == 0 || s.Ours() })
	return projects, nil
}

// state returns everything with a label. It lists containers, networks and volumes in parallel.
func (c *Client) state(ctx context.Context, label string) (state engine.State, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	mounted := map[string]bool{} // volumes, by name
	filters := func() client.Filters { return client.Filters{}.Add("label", label) }
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		list, err := c.api.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: filters()})
		if err != nil {
			return c.wrap(err, "list containers")
		}
		for _, s := range list.Items {
			state.Containers = append(state.Containers, containerOf(s, list.Items))
			for _, m := range s.Mounts {
				mounted[m.Name] = true
			}
		}
		engine.Sort(state.Containers)
		return nil
	})
	group.Go(func() error {
		list, err := c.api.NetworkList(ctx, client.NetworkListOptions{Filters: filters()})
		if err != nil {
			return c.wrap(err, "list networks")
		}
		for _, n := range list.Items {
			state.Networks = append(state.Networks, networkOf(n.Network))
		}
		slices.SortFunc(state.Networks, func(a, b engine.Network) int { return strings.Compare(a.Name+a.ID, b.Name+b.ID) })
		return nil
	})
	group.Go(func() error {
		list, err := c.api.VolumeList(ctx, client.VolumeListOptions{Filters: filters()})
		if err != nil {
			return c.wrap(err, "list volumes")
		}
		for _, v := range list.Items {
			state.Volumes = append(state.Volumes, engine.Volume{Name: v.Name, Key: v.Labels[engine.LabelVolume],
				Project: v.Labels[engine.LabelProject], Labels: v.Labels})
		}
		slices.SortFunc(state.Volumes, func(a, b engine.Volume) int { return strings.Compare(a.Name, b.Name) })
		return nil
	})
	err = group.Wait()
	// An anonymous volume is part of its container.
	state.Volumes = slices.DeleteFunc(state.Volumes, func(v engine.Volume) bool { return v.Key == "" && mounted[v.Name] })
	return state, err
}

// Claims returns the containers, networks and volumes that use the names, in any project.
func (c *Client) Claims(ctx context.Context, names engine.Names) ([]engine.Claim, error) {
	var containers, networks, volumes []engine.Claim
	group, ctx := errgroup.WithContext(ctx)
	if len(names.Containers) > 0 {
		group.Go(func() error {
			list, err := c.api.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: nameFilter(names.Containers, "^/?", "$")})
			if err != nil {
				return c.wrap(err, "list containers by name")
			}
			for _, s := range list.Items {
				if name := containerName(s.Names); slices.Contains(names.Containers, name) {
					containers = append(containers, engine.Claim{Kind: engine.KindContainer, Name: name, ID: s.ID, Labels: s.Labels})
				}
			}
			return nil
		})
	}
	if len(names.Networks) > 0 {
		group.Go(func() error {
			list, err := c.api.NetworkList(ctx, client.NetworkListOptions{Filters: nameFilter(names.Networks, "^", "$")})
			if err != nil {
				return c.wrap(err, "list networks by name")
			}
			for _, n := range list.Items {
				if slices.Contains(names.Networks, n.Name) {
					networks = append(networks, engine.Claim{Kind: engine.KindNetwork, Name: n.Name, ID: n.ID, Labels: n.Labels})
				}
			}
			return nil
		})
	}
	if len(names.Volumes) > 0 {
		group.Go(func() error {
			list, err := c.api.VolumeList(ctx, client.VolumeListOptions{Filters: nameFilter(names.Volumes, "^", "$")})
			if err != nil {
				return c.wrap(err, "list volumes by name")
			}
			for _, v := range list.Items {
				if slices.Contains(names.Volumes, v.Name) {
					volumes = append(volumes, engine.Claim{Kind: engine.KindVolume, Name: v.Name, ID: v.Name, Labels: v.Labels})
				}
			}
			return nil
		})
	}
	err := group.Wait()
	return slices.Concat(containers, networks, volumes), err
}

// nameFilter matches whole names, because the engine's filter also matches parts of names.
// maxFilteredNames is how many names a request filters by. They are part of its URL, whose length is limited.
const maxFilteredNames = 100

// nameFilter returns a filter that matches at least these names.
func nameFilter(names []string, before, after string) client.Filters {
	filters := client.Filters{}
	if len(names) > maxFilteredNames {
		return filters
	}
	for _, name := range names {
		filters.Add("name", before+name+after)
	}
	return filters
}

func containerName(names []string) string {
	for _, name := range names {
		// A link gives a container more names, such as /other/alias.
		if name = strings.TrimPrefix(name, "/"); !strings.Contains(name, "/") {
			return name
		}
	}
	return ""
}

// containerOf translates an entry of the engine's list. Podman's list has no network mode; it is derived from the other entries.
func containerOf(s container.Summary, others []container.Summary) engine.Container {
	number, _ := strconv.Atoi(s.Labels[engine.LabelNumber])
	c := engine.Container{
		ID: s.ID, Name: containerName(s.Names), Project: s.Labels[engine.LabelProject], Service: s.Labels[engine.LabelService], Number: number,
		Image: s.Image, ImageID: s.ImageID, ConfigHash: s.Labels[engine.LabelConfigHash], Phase: phaseOf(s.State),
		ExitCode: exitCode(s.Status), Health: health(s.Status), Created: time.Unix(s.Created, 0), Labels: s.Labels, Addresses: map[string]netip.Addr{},
	}
	if id, ok := strings.CutPrefix(s.HostConfig.NetworkMode, "container:"); ok {
		c.NetworkOf = id
	}
	if isFromPodman(s) {
		c.NetworkOf, c.Image = podmanNetworkOf(s, others), familiar(c.Image)
	}
	if s.NetworkSettings != nil && c.NetworkOf == "" { // Podman repeats the other container's addresses
		c.Addresses, c.IPv6 = addresses(s.NetworkSettings.Networks)
	}
	for _, m := range s.Mounts {
		if m.Type != mount.TypeVolume || isStaging(m) {
			continue
		}
		if c.Volumes == nil {
			c.Volumes = map[string]string{}
		}
		c.Volumes[path.Clean(m.Destination)] = m.Name
	}
	for _, p := range s.Ports {
		if p.PublicPort != 0 {
			c.Ports = append(c.Ports, engine.Port{HostIP: p.IP, Host: p.PublicPort, Container: p.PrivatePort, Protocol: p.Type})
		}
	}
	slices.SortFunc(c.Ports, func(a, b engine.Port) int {
		return strings.Compare(fmt.Sprint(a.Container, a.Protocol, a.HostIP), fmt.Sprint(b.Container, b.Protocol, b.HostIP))
	})
	return c
}

// podmanNetworkOf returns the ID of the container whose network namespace s uses, or "" if it has its own. Podman gives each container its short ID
// as an alias, and lists a container in another's namespace with the other's aliases.
func podmanNetworkOf(s container.Summary, others []container.Summary) string {
	if s.NetworkSettings == nil {
		return ""
	}
	for _, n := range s.NetworkSettings.Networks {
		if n == nil || slices.Contains(n.Aliases, short(s.ID)) {
			continue
		}
		for _, other := range others {
			if slices.Contains(n.Aliases, short(other.ID)) {
				return other.ID
			}
		}
	}
	return ""
}

// addresses returns a container's main address on each network, and its IPv6 address if it has an IPv4 one too.
func addresses(networks map[string]*network.EndpointSettings) (all, ipv6 map[string]netip.Addr) {
	all = map[string]netip.Addr{}
	for name, n := range networks {
		switch {
		case n == nil:
		case n.IPAddress.IsValid():
			all[name] = n.IPAddress
			if n.GlobalIPv6Address.IsValid() {
				if ipv6 == nil {
					ipv6 = map[string]netip.Addr{}
				}
				ipv6[name] = n.GlobalIPv6Address
			}
		case n.GlobalIPv6Address.IsValid():
			all[name] = n.GlobalIPv6Address
		}
	}
	return all, ipv6
}

// exitCode parses the exit code from a status such as "Exited (137) 3 seconds ago", which saves an inspection of each container.
func exitCode(status string) int {
	_, rest, ok := strings.Cut(status, "(")
	code, _, closed := strings.Cut(rest, ")")
	if !ok || !closed || !strings.HasPrefix(status, "Exited") {
		return 0
	}
	n, _ := strconv.Atoi(code)
	return n
}

// health parses the result of the health check from a status such as "Up 3 seconds (health: starting)".
func health(status string) engine.Health {
	for word, health := range map[string]engine.Health{"(health: starting)": engine.HealthStarting, "(healthy)": engine.HealthHealthy,
		"(starting)": engine.HealthStarting, "(unhealthy)": engine.HealthUnhealthy} { // Podman says (starting)
		if strings.Contains(status, word) {
			return health
		}
	}
	return ""
}

func networkOf(n network.Network) engine.Network {
	out := engine.Network{ID: n.ID, Name: n.Name, Key: n.Labels[engine.LabelNetwork], Project: n.Labels[engine.LabelProject], Labels: n.Labels}
	if n.Driver == "bridge" {
		if out.Bridge = n.Options["com.docker.network.bridge.name"]; out.Bridge == "" && len(n.ID) >= 12 {
			out.Bridge = "br-" + n.ID[:12]
		}
	}
	for _, c := range n.IPAM.Config {
		if c.Subnet.IsValid() {
			out.Subnets = append(out.Subnets, c.Subnet)
		}
		if c.Gateway.IsValid() {
			out.Gateways = append(out.Gateways, c.Gateway)
		}
	}
	return out
}
