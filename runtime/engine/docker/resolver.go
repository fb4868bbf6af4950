package docker

import (
	"slices"
	"strings"

	"github.com/moby/moby/api/types/container"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// resolverOf returns the DNS options and the search domains of a container.
//
// A stopped container has no name. Docker then asks the machine's name server, also with the machine's search domains,
// which may take seconds or find another host. With ndots and without those domains, it answers at once by itself. What
// a service sets has priority.
func resolverOf(spec engine.ContainerSpec) (options, domains []string) {
	s := spec.Service
	options, domains = s.DNSOpts, s.DNSSearch
	usesEngine := spec.NetworkMode == "" && len(s.DNS) == 0
	if !usesEngine || len(extension.PrivateNames(s)) == 0 {
		return options, domains
	}
	if !slices.ContainsFunc(options, func(option string) bool { return strings.HasPrefix(option, "ndots:") }) {
		options = append(slices.Clone(options), "ndots:1")
	}
	if len(domains) == 0 {
		domains = []string{"."}
	}
	return options, domains
}

// hasNoSearchDomain reports whether a container asks the engine's name server for short names as they are.
func hasNoSearchDomain(host *container.HostConfig) bool {
	return len(host.DNS) == 0 && slices.Equal(host.DNSSearch, []string{"."})
}

// podmanResolver returns what replaces the result of resolverOf on Podman. Its name server passes on every unknown name
// outside its own domain, so the C library has to look for short names only there.
func podmanResolver(own []string) (options, domains []string) {
	return append(slices.Clone(own), "no-tld-query"), []string{"dns.podman"}
}
