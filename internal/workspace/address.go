package workspace

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Address is an address at which a lab can be reached from outside. Its JSON form must stay compatible.
type Address struct {
	Node     string `json:"node"`
	Service  string `json:"service"`
	Port     uint16 `json:"port"` // port of the container
	Protocol string `json:"protocol"`
	Address  string `json:"address"` // HOST:PORT
	URL      string `json:"url"`     // the same as Address if the scheme is unknown
	Label    string `json:"label,omitempty"`
}

// addresses returns the published ports of a lab's nodes. The addresses that the lab describes in urls come first, in
// their order. engineAddress is the address of the engine, whose host is also the host of the published ports if the
// engine is remote.
func addresses(containers []engine.Container, urls []format.URL, engineAddress string) []Address {
	names := engine.NodeNames(containers)
	var list []Address
	order := map[Address]int{}
	for _, c := range containers {
		if c.Helper() != "" {
			continue
		}
		for _, p := range c.Ports {
			host := publishedHost(p, engineAddress)
			a := Address{Node: names[c.ID], Service: c.Service, Port: p.Container, Protocol: p.Protocol,
				Address: net.JoinHostPort(host, strconv.Itoa(int(p.Host)))}
			a.URL = a.Address
			place := len(urls)
			for i, u := range urls {
				if u.Service == c.Service && u.Port == p.Container && p.Protocol != "udp" {
					a.Label, place = u.Label, i
					if u.Scheme != "" {
						a.URL = u.Scheme + "://" + a.Address + u.Path
					}
					break
				}
			}
			if _, twice := order[a]; !twice { // all interfaces over IPv4 and over IPv6 count as one address
				order[a] = place
				list = append(list, a)
			}
		}
	}
	slices.SortStableFunc(list, func(a, b Address) int {
		return cmp.Or(cmp.Compare(order[a], order[b]), cmp.Compare(a.Service, b.Service), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Port, b.Port))
	})
	return list
}

// publishedHost returns the host at which a published port can be reached.
func publishedHost(p engine.Port, engineAddress string) string {
	if p.HostIP.IsValid() && !p.HostIP.IsUnspecified() {
		return p.HostIP.String()
	}
	if u, err := url.Parse(engineAddress); err == nil && u.Scheme != "unix" && u.Scheme != "npipe" && u.Hostname() != "" {
		return u.Hostname()
	}
	return "127.0.0.1"
}

// AtFreePorts replaces the lab's own ports in the suggested commands with the ports that the engine picked.
func AtFreePorts(ctx context.Context, lab *labs.Lab, commands []format.Try, list []Address) []format.Try {
	ref := lab.Source
	if ref == labs.SourceCatalogue {
		ref = lab.Slug
	}
	named, err := origin.Asked{Variant: lab.Variant}.Open(ctx, ref, "", Variables())
	if err != nil {
		return commands // the commands are only suggestions
	}
	commands = slices.Clone(commands)
	for _, x := range list {
		_, free, err := net.SplitHostPort(x.Address)
		if err != nil {
			continue
		}
		for _, p := range named.Project.Services[x.Service].Ports {
			if p.Target != uint32(x.Port) || p.Published == "" {
				continue
			}
			word := regexp.MustCompile(`\b` + regexp.QuoteMeta(p.Published) + `\b`)
			for i := range commands {
				commands[i].Run = word.ReplaceAllString(commands[i].Run, free)
				commands[i].Undo = word.ReplaceAllString(commands[i].Undo, free)
			}
		}
	}
	return commands
}

// AddressesOf returns the addresses at which a running lab can be reached.
func (ws *Workspace) AddressesOf(ctx context.Context, l Lab) []Address {
	var urls []format.URL
	if lab, ok := ws.Definition(ctx, l); ok && lab.Format != nil {
		urls = lab.Format.URLs
	}
	return addresses(l.State.Containers, urls, ws.client.Address())
}

// Published returns the addresses of a project's published ports, without reading the lab's files. The engine must be
// connected.
func (ws *Workspace) Published(state engine.State) []Address {
	return addresses(state.Containers, nil, ws.client.Address())
}
