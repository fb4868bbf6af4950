package plan

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// CheckReplicas returns an error if that many containers of a service would need the same name, host port or address.
// pods is Spec.Pods: the Pods of a service share its ports.
func CheckReplicas(config types.ServiceConfig, count int, pods bool) error {
	if config.ContainerName != "" && count > 1 {
		return hint.Wrap(
			fmt.Errorf("container_name %q allows only one container, but scale is %d", config.ContainerName, count),
			"remove container_name from the service")
	}
	if count < 2 || pods || config.NetworkMode == "host" {
		return nil
	}

	for _, port := range config.Ports {
		first, last, _ := strings.Cut(port.Published, "-")
		low, _ := strconv.Atoi(first) // 0 stands for any free port
		high, _ := strconv.Atoi(last)
		if low > 0 && count > max(low, high)-low+1 {
			return hint.Wrap(
				fmt.Errorf("%s cannot have %d replicas: each needs its own host port, but the service publishes %s",
					config.Name, count, port.Published),
				"remove the host port from its `ports`, or start the lab with --free-ports")
		}
	}
	for _, network := range config.Networks {
		if network != nil && network.Ipv4Address+network.Ipv6Address != "" {
			return hint.Wrap(fmt.Errorf("%s cannot have %d replicas: it has a fixed address", config.Name, count),
				"remove ipv4_address and ipv6_address from the service")
		}
	}
	return nil
}
