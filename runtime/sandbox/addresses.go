package sandbox

import (
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/egress"
)

// Moved has the subnets of a sandbox's copies that differ from those of their originals, by the latter.
type Moved map[netip.Prefix]netip.Prefix

// Moved returns the subnets that Isolate has moved.
func (s Sandbox) Moved() Moved {
	moved := s.subnets()
	maps.DeleteFunc(moved, func(original, own netip.Prefix) bool { return original == own })
	return moved
}

// addressPattern matches more than IP addresses, so that a longer number is never taken for one. A prefix length may
// follow.
var addressPattern = lazyre.New(`(?:\d+(?:\.\d+){3,}|\b[[:xdigit:]]{4}(?::[[:xdigit:]]*){2,})(?:/\d{1,3}\b)?`)

// Old returns the sorted subnets that the copies have left.
func (m Moved) Old() (subnets []string) {
	for original := range m {
		subnets = append(subnets, original.String())
	}
	slices.Sort(subnets)
	return subnets
}

// In returns a setting with the copy's addresses in place of the original ones.
func (m Moved) In(text string) string {
	return addressPattern.ReplaceAllStringFunc(text, m.address)
}

// address moves an address, or a range that lies within a moved subnet.
func (m Moved) address(text string) string {
	written, length, isRange := strings.Cut(text, "/")
	address, err := netip.ParseAddr(written)
	if err != nil {
		return text
	}

	bits, _ := strconv.Atoi(length)
	for original, own := range m {
		isWider := isRange && bits < original.Bits() && address == original.Addr()
		if original.Contains(address) && !isWider {
			return inSubnet(own, address).String() + text[len(written):]
		}
	}
	return text
}

// Each returns a copy of a list of texts with the copy's addresses.
func (m Moved) Each(texts []string) (moved []string) {
	if len(m) == 0 || len(texts) == 0 { // an empty command differs from a missing one
		return texts
	}
	for _, text := range texts {
		moved = append(moved, m.In(text))
	}
	return moved
}

// applyTo changes the addresses in a project's settings, and marks the networks that move.
func (m Moved) applyTo(project *types.Project) {
	if len(m) == 0 {
		return
	}

	for key, network := range project.Networks {
		for _, pool := range network.Ipam.Config {
			if subnet, _ := netip.ParsePrefix(pool.Subnet); m[subnet.Masked()].IsValid() {
				old := strings.TrimSpace(network.Labels[egress.LabelOldSubnets] + " " + subnet.Masked().String())
				network.Labels = network.Labels.Add(egress.LabelOldSubnets, old)
				project.Networks[key] = network
			}

			pool.Subnet, pool.Gateway, pool.IPRange = m.In(pool.Subnet), m.In(pool.Gateway), m.In(pool.IPRange)
			for name, address := range pool.AuxiliaryAddresses {
				pool.AuxiliaryAddresses[name] = m.In(address)
			}
		}
	}
	for name, config := range project.Configs {
		config.Content = m.In(config.Content)
		project.Configs[name] = config
	}
	for name, secret := range project.Secrets {
		secret.Content = m.In(secret.Content)
		project.Secrets[name] = secret
	}
	for name, service := range project.Services {
		project.Services[name] = m.inService(service)
	}
}

func (m Moved) inService(service types.ServiceConfig) types.ServiceConfig {
	service.Command, service.Entrypoint = m.Each(service.Command), m.Each(service.Entrypoint)
	service.DNS = m.Each(service.DNS)
	if check := service.HealthCheck; check != nil {
		check.Test = m.Each(check.Test)
	}

	for name, value := range service.Environment {
		if value != nil {
			service.Environment[name] = new(m.In(*value))
		}
	}
	for name, addresses := range service.ExtraHosts {
		service.ExtraHosts[name] = m.Each(addresses)
	}
	for _, network := range service.Networks {
		if network != nil {
			network.Ipv4Address, network.Ipv6Address = m.In(network.Ipv4Address), m.In(network.Ipv6Address)
		}
	}
	return service
}
