package docker

import (
	"maps"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// proxies returns the variables for the proxies in the configuration of Docker's client.
func (c *Client) proxies() types.MappingWithEquals {
	return readConfig(c.config).ParseProxyConfig(c.endpoint.Host, nil)
}

// containerProxies returns the proxy variables that Docker Compose would add to a container. The nodes that ddsctl
// provides get none: they only call each other, and a proxy cannot reach them.
func (c *Client) containerProxies(spec engine.ContainerSpec) []string {
	ownImage := images.IsOwn(spec.Service.Image)
	if ownImage || spec.Labels[engine.LabelHelper] != "" || extension.Has(spec.Service, extension.NoProxy) {
		return nil
	}
	all := c.proxies()
	if nodes := extension.PrivateNames(spec.Service); len(nodes) > 0 && len(all) > 0 {
		list := network.ExemptFromProxy(all.ToMapping()["no_proxy"]+",127.0.0.1,localhost", nodes...)
		all["no_proxy"], all["NO_PROXY"] = &list, &list
	}
	maps.DeleteFunc(all, func(name string, _ *string) bool { _, set := spec.Service.Environment[name]; return set })
	return environment(all)
}

// buildArguments returns the arguments of a build, and the proxies that they do not set. An argument in either case
// replaces both spellings, because programs differ in which one they prefer.
func (c *Client) buildArguments(own map[string]string) map[string]*string {
	args := map[string]*string{}
	maps.Copy(args, c.proxies())
	for name := range own {
		delete(args, strings.ToLower(name))
		delete(args, strings.ToUpper(name))
	}
	for name, value := range own {
		args[name] = &value
	}
	return args
}
