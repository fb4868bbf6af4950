//go:build linux

package netem

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// deviceNames matches the names of devices created by Lanes.
var deviceNames = lazyre.New(`^dd[0-9a-f]{8}-[0-9]+$`)

// Remnants returns the devices that killed processes have left behind, with their queueing disciplines. It leaves out
// those of the given projects.
func Remnants(projects []string) ([]wire.Remnant, error) {
	links, err := netlink.LinkList()
	if err != nil {
		return nil, fmt.Errorf("list the host's devices: %w", err)
	}
	var left []wire.Remnant
	for _, link := range links {
		if name := link.Attrs().Name; link.Type() == "ifb" && remnant(name, projects) {
			left = append(left, wire.Remnant{Kind: wire.RemnantDevice, Name: name})
		}
	}
	return left, nil
}

func remnant(device string, projects []string) bool {
	if device == probeDevice {
		return true
	}
	return deviceNames.MatchString(device) &&
		!slices.ContainsFunc(projects, func(p string) bool { return strings.HasPrefix(device, prefix(p)+"-") })
}

// Sweep removes devices returned by Remnants.
func Sweep(remnants []wire.Remnant) error {
	var failed error
	for _, r := range remnants {
		if r.Kind != wire.RemnantDevice || !remnant(r.Name, nil) {
			continue
		}
		link, err := netlink.LinkByName(r.Name)
		if errors.As(err, new(netlink.LinkNotFoundError)) {
			continue
		}
		if err == nil && link.Type() == "ifb" {
			err = netlink.LinkDel(link)
		}
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("remove the device %s: %w", r.Name, err))
		}
	}
	return failed
}
