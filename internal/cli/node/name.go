package node

import (
	"context"
	"net"
	"os"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/resolver"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// containerID matches the hostname of a container whose Compose file sets none.
var containerID = lazyre.New(`^[0-9a-f]{12}$`)

// hostName returns the name that a program inside a lab was given, or else that of its container. This is worker-2 and not the
// container's ID, so that people recognize it.
func hostName(given, fallback string) string {
	if given != "" {
		return given
	}
	name, err := os.Hostname()
	if err != nil {
		return fallback
	}
	if !containerID.MatchString(name) {
		return name
	}
	if addresses, err := net.InterfaceAddrs(); err == nil {
		if known, err := resolver.Self(context.Background(), resolver.File, addresses); err == nil {
			return known
		}
	}
	return name
}

// nameFlag adds the flag --name, whose value goes to hostName.
func nameFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "name", "", "name of this instance (default: the host name)")
}
