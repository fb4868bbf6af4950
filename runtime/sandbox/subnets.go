package sandbox

// Two networks of an engine cannot have the same subnet. A copy keeps its subnet if that is free. Otherwise it moves to
// another one, in which each address keeps its host part. Only its settings get the new addresses, and never its files.

import (
	"context"
	"errors"
	"fmt"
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

// subnetsIn returns the subnets that a file of the sandbox lists. A missing file has none.
func (s Sandbox) subnetsIn(file string) (subnets []netip.Prefix) {
	if s == "" {
		return nil
	}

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
	if err := s.ChooseSubnets(ctx, project, ""); err != nil {
		return nil, err
	}

	moved := s.Moved()
	for original, own := range moved {
		notes = append(notes, fmt.Sprintf("the copy uses the subnet %s in place of %s, which is in use; "+
			"its Compose settings and workloads have the new addresses, but its files and images do not",
			own, original))
	}
	moved.applyTo(project)
	return notes, nil
}

// ChooseSubnets decides which subnets the copies of a project have, unless that is known already. The subnets of the
// partner, which may be "", count as free, because its copies take turns with these.
func (s Sandbox) ChooseSubnets(ctx context.Context, project *types.Project, partner Sandbox) error {
	var declared []netip.Prefix
	for _, network := range project.Networks {
		for _, pool := range network.Ipam.Config {
			// The engine chooses a missing subnet, and reports an invalid one.
			if subnet, err := netip.ParsePrefix(pool.Subnet); err == nil {
				declared = append(declared, subnet.Masked())
			}
		}
	}

	for _, original := range declared {
		if err := s.chooseSubnet(ctx, original, declared, partner); err != nil {
			return fmt.Errorf("choose a subnet for the copy in place of %s: %w", original, err)
		}
	}
	return nil
}

// SharesSubnet reports whether the copies of two sandboxes cannot run at the same time.
func (s Sandbox) SharesSubnet(other Sandbox) bool {
	own := s.used()
	return slices.ContainsFunc(other.used(), func(subnet netip.Prefix) bool { return overlaps(subnet, own) })
}

func (s Sandbox) used() []netip.Prefix { return slices.Collect(maps.Values(s.subnets())) }

// chooseSubnet saves the subnet that the copies have in place of one of the declared ones.
func (s Sandbox) chooseSubnet(
	ctx context.Context, original netip.Prefix, declared []netip.Prefix, partner Sandbox,
) error {
	held, err := lock.Acquire(ctx, "", "subnets of copies", nil) // parallel tests must not choose the same one
	if err != nil {
		return err
	}
	defer func() { _ = held.Release() }()

	if _, isKnown := s.subnets()[original]; isKnown {
		return nil
	}

	taken := slices.Concat(s.subnetsIn(takenFile), s.used())
	for _, other := range List() {
		if other != partner {
			taken = append(taken, other.used()...)
		}
	}

	own := original
	if overlaps(original, taken) {
		if own, err = freeSubnet(original, slices.Concat(taken, partner.used(), declared, localSubnets())); err != nil {
			return err
		}
	}

	file, err := os.OpenFile(s.Path(subnetsFile), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(file, original, own)
	return errors.Join(err, file.Close())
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
