package launch

import (
	"context"
	"fmt"
	"hash/crc32"
	"net/netip"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Refused returns the connections to the outside that a project has been refused since its start. A project that is
// not closed has none.
func (l *Launcher) Refused(ctx context.Context, project string) (egress.Refusals, error) {
	state, err := l.engine.State(ctx, project)
	if err != nil || !isFenced(state) {
		return nil, err
	}

	var reply wire.FenceReply
	image, err := l.fenceImage(ctx, helperImage(state))
	if err == nil {
		reply, err = l.runFence(ctx, image, wire.FenceAsk{Action: wire.FenceRead, Project: project}, nil)
	}
	if err != nil {
		return nil, fmt.Errorf("list the refused connections of %s: %w", project, err)
	}

	var all egress.Refusals
	names := map[string]func(netip.Addr) string{} // by container
	for _, r := range reply.Refused {
		refusal := egress.Refusal{
			From: r.From.String(), Host: r.To.String(), Port: r.Port, Protocol: r.Protocol, Count: r.Count,
		}
		for _, old := range oldSubnets(state) {
			if subnet, err := netip.ParsePrefix(old); err == nil && subnet.Contains(r.To) {
				refusal.OldSubnet = old
			}
		}
		if senders := sendersOf(r, helper.Nodes(state)); len(senders) > 0 {
			id := senders[0].ID
			if names[id] == nil {
				names[id] = l.namesOf(ctx, id)
			}
			refusal.From = servicesOf(senders)
			if name := names[id](r.To); name != "" {
				refusal.Host = name
			}
		}
		all = append(all, refusal)
	}
	return egress.Sum(all), nil
}

// oldSubnets returns the subnets that a copy has left.
func oldSubnets(state engine.State) (subnets []string) {
	for _, n := range state.Networks {
		subnets = append(subnets, strings.Fields(n.Labels[egress.LabelOldSubnets])...)
	}
	return subnets
}

// ttlOf returns the TTL with which a service of a closed project sends IPv4 packets. An address does not identify the
// sender: the engine forgets it when a container exits, and gives it to the next one.
func ttlOf(service string) uint8 {
	const first, count = 65, 190 // above the usual 64, and below the 255 of some protocols
	return uint8(first + crc32.ChecksumIEEE([]byte(service))%count)
}

// sendersOf returns the nodes that may have sent the packets of a counter: those with their TTL. The address decides
// if several services have that TTL, or none.
func sendersOf(r wire.Refused, nodes []engine.Container) []engine.Container {
	var byTTL, byAddress, byBoth []engine.Container
	for _, c := range nodes {
		hasTTL, hasAddress := ttlOf(c.Service) == r.TTL, slices.Contains(c.AllAddresses(), r.From)
		switch {
		case hasTTL && hasAddress:
			byBoth = append(byBoth, c)
		case hasTTL:
			byTTL = append(byTTL, c)
		case hasAddress:
			byAddress = append(byAddress, c)
		}
	}

	switch {
	case len(byBoth) > 0:
		return byBoth
	case len(byTTL) > 0:
		return byTTL
	}
	return byAddress
}

// servicesOf names the services of sorted nodes.
func servicesOf(nodes []engine.Container) string {
	var names []string
	for _, c := range nodes {
		if kind := c.Helper(); kind != "" {
			names = append(names, kind)
		} else {
			names = append(names, c.Service)
		}
	}
	return strings.Join(slices.Compact(names), " or ")
}
