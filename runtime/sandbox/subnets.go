package sandbox

// Two networks of an engine cannot have the same subnet. A copy with fixed addresses keeps its subnet if that is free.
// Otherwise it moves to another one, in which each address keeps its host part.

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

const (
	// takenFile lists the subnets of the engine's networks.
	takenFile = "taken-subnets"
	// subnetsFile has a line for each subnet of an original: that subnet, and the one of the copy.
	subnetsFile = "subnets"
	// moveFile exists if MoveSubnets was called.
	moveFile = "move-subnets"
)

// privateRanges are the ranges to which a subnet can move. It stays in its own one if possible, because applications
// often trust a whole range.
var privateRanges = []netip.Prefix{
	netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("172.16.0.0/12"),
	netip.MustParsePrefix("192.168.0.0/16"), netip.MustParsePrefix("fd00::/8"),
}

// AvoidSubnets tells the sandbox which subnets its copies cannot have. Call it before the first one is opened.
func (s Sandbox) AvoidSubnets(taken []netip.Prefix) error {
	var text strings.Builder
	for _, subnet := range taken {
		fmt.Fprintln(&text, subnet)
	}
	return os.WriteFile(s.Path(takenFile), []byte(text.String()), 0o600)
}

// MoveSubnets makes the copies move even if their subnets are free. Of two copies that are compared, only one could
// keep them, and might then behave differently for that reason. Call it before the first one is opened.
func (s Sandbox) MoveSubnets() error { return os.WriteFile(s.Path(moveFile), nil, 0o600) }

// subnetsIn returns the subnets that a file of the sandbox lists. A missing file has none.
func (s Sandbox) subnetsIn(file string) (subnets []netip.Prefix) {
	text, _ := os.ReadFile(s.Path(file))
	for word := range strings.FieldsSeq(string(text)) {
		if subnet, err := netip.ParsePrefix(word); err == nil {
			subnets = append(subnets, subnet)
		}
	}
	return subnets
}

// subnets returns the subnets of the copies, by those of their originals.
func (s Sandbox) subnets() map[netip.Prefix]netip.Prefix {
	own := map[netip.Prefix]netip.Prefix{}
	for pair := range slices.Chunk(s.subnetsIn(subnetsFile), 2) {
		own[pair[0]] = pair[len(pair)-1]
	}
	return own
}

// ownSubnets chooses the subnets of a project's networks, and changes the addresses in its settings accordingly.
func (s Sandbox) ownSubnets(ctx context.Context, project *types.Project) (notes []string, err error) {
	for _, network := range project.Networks {
		for _, pool := range network.Ipam.Config {
			original, err := netip.ParsePrefix(pool.Subnet)
			if err != nil {
				continue // the engine chooses a missing subnet, and reports an invalid one
			}

			own, err := s.subnet(ctx, original.Masked())
			if err != nil {
				return nil, fmt.Errorf("choose a subnet for the copy in place of %s: %w", original, err)
			}
			if own != original.Masked() {
				notes = append(notes, fmt.Sprintf("the copy uses the subnet %s in place of %s; "+
					"it has the new addresses in its settings and configuration files, but not in its images",
					own, original))
			}
		}
	}

	s.Moved().applyTo(project)
	return notes, nil
}

// subnet returns the subnet that the copies have in place of another one.
func (s Sandbox) subnet(ctx context.Context, original netip.Prefix) (netip.Prefix, error) {
	held, err := lock.Acquire(ctx, "", "subnets of copies", nil) // parallel tests must not choose the same one
	if err != nil {
		return original, err
	}
	defer func() { _ = held.Release() }()

	known := s.subnets()
	if own, ok := known[original]; ok {
		return own, nil
	}

	taken := slices.Concat(s.subnetsIn(takenFile), slices.Collect(maps.Values(known)))
	for _, other := range List() {
		taken = slices.AppendSeq(taken, maps.Values(other.subnets()))
	}

	own := original
	if _, err := os.Stat(s.Path(moveFile)); !errors.Is(err, fs.ErrNotExist) || overlaps(original, taken) {
		avoid := slices.Concat(taken, localSubnets(), slices.Collect(maps.Keys(known)), []netip.Prefix{original})
		if own, err = freeSubnet(original, avoid); err != nil {
			return original, err
		}
	}

	file, err := os.OpenFile(s.Path(subnetsFile), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return original, err
	}
	_, err = fmt.Fprintln(file, original, own)
	return own, errors.Join(err, file.Close())
}

func overlaps(subnet netip.Prefix, others []netip.Prefix) bool {
	return slices.ContainsFunc(others, subnet.Overlaps)
}

// localSubnets returns those of this machine's interfaces, which a network of the engine would hide.
func localSubnets() (subnets []netip.Prefix) {
	addresses, _ := net.InterfaceAddrs() // the engine also refuses a subnet that it knows to be in use
	for _, address := range addresses {
		if subnet, err := netip.ParsePrefix(address.String()); err == nil {
			subnets = append(subnets, subnet)
		}
	}
	return subnets
}

// freeSubnet returns a random private subnet of the same size as another one.
func freeSubnet(like netip.Prefix, taken []netip.Prefix) (netip.Prefix, error) {
	const attempts = 256
	home := slices.DeleteFunc(slices.Clone(privateRanges), func(r netip.Prefix) bool { return !r.Overlaps(like) })

	for _, within := range slices.Concat(home, privateRanges) {
		if within.Addr().Is4() != like.Addr().Is4() || within.Bits() > like.Bits() {
			continue
		}
		for range attempts {
			random := make([]byte, within.Addr().BitLen()/8)
			for i := range random {
				random[i] = byte(rand.UintN(256))
			}
			host, _ := netip.AddrFromSlice(random) // it has the length of an address
			if subnet := netip.PrefixFrom(inSubnet(within, host), like.Bits()).Masked(); !overlaps(subnet, taken) {
				return subnet, nil
			}
		}
	}
	return like, hint.Wrap(errors.New("no private subnet of that size is free"),
		"give the network a smaller subnet in the Compose file, such as a /24")
}

// inSubnet returns the address in a subnet that has the host part of another address.
func inSubnet(subnet netip.Prefix, address netip.Addr) netip.Addr {
	bytes, network := address.AsSlice(), subnet.Addr().AsSlice()
	for i, mask := range net.CIDRMask(subnet.Bits(), address.BitLen()) {
		bytes[i] = network[i]&mask | bytes[i]&^mask
	}
	moved, _ := netip.AddrFromSlice(bytes)
	return moved
}
