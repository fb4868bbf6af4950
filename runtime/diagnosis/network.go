package diagnosis

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"net/netip"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// noRange matches the errors of Docker before version 27, of later versions, and of Podman.
var noRange = lazyre.New(`non-overlapping IPv4 address pool|fully subnetted|could not find free subnet`)

// pools are the ranges from which Docker takes the addresses of about 30 networks by default.
var pools = []netip.Prefix{netip.MustParsePrefix("172.16.0.0/12"), netip.MustParsePrefix("192.168.0.0/16")}

const (
	manyNetworks = 20 // so many use up the pools even without a VPN
	wideRoute    = 20 // bits; a longer prefix, such as that of a home network, takes the place of only one network
)

// Network explains why the engine could not create a network, if it has found no free addresses. table is the content
// of /proc/net/route on the engine's machine, or "" if it is unknown.
func Network(err error, table string) error {
	if !noRange.MatchString(err.Error()) {
		return err
	}
	var routes []string
	networks := 0
	for line := range strings.Lines(table) {
		device, route := parseRoute(line)
		switch {
		case route.Bits() == 0 || !slices.ContainsFunc(pools, route.Overlaps):
		case device == "docker0" || strings.HasPrefix(device, "br-"):
			networks++
		case route.Bits() <= wideRoute:
			routes = append(routes, fmt.Sprintf("%s on %s", route, device))
		}
	}
	if len(routes) == 0 || networks >= manyNetworks {
		return UsedRanges.Explain(err)
	}
	return RoutedRanges.Explain(fmt.Errorf("%s: %w", strings.Join(routes, ", "), err))
}

// parseRoute reads a line of /proc/net/route. For the heading, it returns an invalid prefix, which overlaps nothing.
func parseRoute(line string) (device string, route netip.Prefix) {
	var destination, mask uint32
	var skip string
	const columns = "%s %x %s %s %s %s %s %x"
	_, err := fmt.Sscanf(line, columns, &device, &destination, &skip, &skip, &skip, &skip, &skip, &mask)
	if err != nil {
		return "", route
	}
	var address [4]byte
	binary.NativeEndian.PutUint32(address[:], destination)
	return device, netip.PrefixFrom(netip.AddrFrom4(address), bits.OnesCount32(mask))
}
