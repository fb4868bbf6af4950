package implement

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

type connector interface {
	ConnectNetwork(ctx context.Context, id string, a engine.Attachment) error
	DisconnectNetwork(ctx context.Context, id, network string) error
}

const errSameAddress = search.Untried("the engine gave the node its old address")

// startElsewhere calls start for a node that is down, and lets the node get another address than it had.
//
// Docker hands out the lowest free address, which is usually the old one. So the node swaps addresses with the traffic
// client, which is idle during a search: both leave the network, and the one that had the higher address returns first.
func (r *containers) startElsewhere(ctx context.Context, node engine.Container, start func() error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), changeTimeout)
	defer cancel()
	r.swapping.Lock()
	defer r.swapping.Unlock()
	state, err := r.lab.State(ctx)
	i := slices.IndexFunc(state.Containers, func(c engine.Container) bool { return c.Helper() == engine.HelperClient })
	networks, possible := r.engine.(connector)
	if err != nil || i < 0 || !possible || len(node.Addresses) == 0 {
		return cmp.Or(start(), err, error(errSameAddress))
	}
	client, network := state.Containers[i], slices.Sorted(maps.Keys(node.Addresses))[0]
	if err := networks.DisconnectNetwork(ctx, client.ID, network); err != nil {
		return cmp.Or(start(), error(search.Untried(err.Error())))
	}
	first, second := start, func() error {
		attachment := engine.Attachment{Network: network, Aliases: []string{client.Service}}
		return networks.ConnectNetwork(ctx, client.ID, attachment)
	}
	if node.Addresses[network].Less(client.Addresses[network]) {
		first, second = second, first
	}
	r.lab.note(func(*recording) { r.lab.moved = node.Service })
	if err := errors.Join(first(), second(), r.tellWire(ctx)); err != nil {
		return err
	}
	after, err := r.engine.Detail(ctx, node.ID)
	if err == nil && after.Addresses[network] == node.Addresses[network] {
		return errSameAddress
	}
	return err
}
