package sandbox

import "github.com/compose-spec/compose-go/v2/types"

// ownNetworks replaces each network with a new one. On a shared one, the copy would get the original's requests.
func (s Sandbox) ownNetworks(project *types.Project) (notes []string) {
	for key, network := range project.Networks {
		if network.External {
			notes = append(notes, "the copy has its own network in place of "+network.Name)
		}

		network.Name, network.External = project.Name+"_"+key, false
		delete(network.DriverOpts, "com.docker.network.bridge.name")
		if !hasFixedAddresses(project, key) && (network.EnableIPv6 == nil || !*network.EnableIPv6) {
			network.Ipam.Config = nil // two networks cannot have the same subnet
		}
		project.Networks[key] = network
	}
	return notes
}

func hasFixedAddresses(project *types.Project, network string) bool {
	for _, service := range project.Services {
		if n := service.Networks[network]; n != nil && n.Ipv4Address+n.Ipv6Address != "" {
			return true
		}
	}
	return false
}
