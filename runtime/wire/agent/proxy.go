//go:build linux

package agent

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/takeover"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// checkProxy returns the reason why this wire cannot apply faults on requests, or nil.
func checkProxy(found nft.Found) error {
	if err := found.CheckDiversion(); err != nil {
		return err
	}
	return takeover.Check()
}

// proxyCapability reports whether this wire can apply faults on requests.
func (a *Agent) proxyCapability() wire.Capability {
	if err := a.canProxy(); err != nil {
		return wire.Capability{Why: err.Error()}
	}
	return wire.Capability{Mechanism: "a proxy inside the connections"}
}

// proxiable returns an error if a fault on requests cannot be applied.
func (a *Agent) proxiable(f wire.Fault) error {
	const instead = "use reset, delay or cut, which affect the packets of a link"
	if err := a.canProxy(); err != nil {
		return hint.Wrap(fmt.Errorf("this engine cannot apply faults on requests: %w", err), instead)
	}
	pairs, bridges := wire.Pairs(*a.topology, f), findBridges(a.topology)
	if len(pairs) > 0 && !slices.ContainsFunc(pairs, func(p wire.Pair) bool { return a.reachable(p, bridges) }) {
		return hint.Wrap(fmt.Errorf("%s has no link between two nodes in a network that the engine's machine is in",
			f.Target()), instead)
	}
	return nil
}

// reachable reports whether the proxy can stand between a pair: both are nodes, in a network that this machine is in.
func (a *Agent) reachable(pair wire.Pair, bridges map[netip.Prefix]net.HardwareAddr) bool {
	if !a.directory.nodes[a.directory.name(pair.From)] || !a.directory.nodes[a.directory.name(pair.To)] {
		return false
	}
	for subnet := range bridges {
		if subnet.Contains(pair.To) {
			return true
		}
	}
	return false
}

// findBridges returns the subnets in which the lab's bridges have an address, and the bridges' hardware addresses.
func findBridges(t *wire.Topology) map[netip.Prefix]net.HardwareAddr {
	bridges := map[netip.Prefix]net.HardwareAddr{}
	for _, network := range t.Networks {
		bridge, err := net.InterfaceByName(network.Bridge)
		if err != nil {
			continue
		}
		addresses := interfaceAddresses(network.Bridge)
		for _, subnet := range network.Subnets {
			if slices.ContainsFunc(addresses, subnet.Contains) {
				bridges[subnet] = bridge.HardwareAddr
			}
		}
	}
	return bridges
}

// setProxy tells the proxy the faults on requests, and opens it for the first one. It returns what the rules must do
// for it, which is nothing once it has neither faults nor connections.
func (a *Agent) setProxy(faults []*standing) (nft.Diversion, error) {
	onRequests := func(s *standing) bool { return s.record.Link.Kind == wire.Request }
	if a.proxy == nil && !slices.ContainsFunc(faults, onRequests) {
		return nft.Diversion{}, nil
	}
	if a.proxy == nil {
		opened, err := takeover.Open(takeover.Options{
			Queues: a.queues(), Table: a.table, Marks: &a.reader.Marks, Reader: a.reader, Log: a.log,
			Changed: a.proxyChanged,
		})
		if err != nil {
			return nft.Diversion{}, err
		}
		a.proxy = opened
		a.openKeeper()
	}
	bridges := findBridges(a.topology)
	links := map[wire.Pair]takeover.Link{}
	for _, s := range faults {
		if !onRequests(s) {
			continue
		}
		f := *s.record.Link
		if s.rule == nil {
			s.rule = proxy.NewRule(f, a.options.Seed+uint64(s.record.Start.UnixNano()))
		}
		for _, pair := range wire.Pairs(*a.topology, f) {
			if a.reachable(pair, bridges) {
				all := append(links[pair].Faults, takeover.Fault{Rule: s.rule, Ports: f.Ports})
				links[pair] = takeover.Link{Caller: a.directory.name(pair.From), Faults: all}
			}
		}
	}
	a.proxy.Set(links)
	return nft.Diversion{Pairs: a.proxy.Pairs(), Queue: a.proxy.Queue(), Bridges: bridges}, nil
}

// drain implements wire.MethodDrain.
func (a *Agent) drain(ctx context.Context, ask wire.DrainAsk, emit func(any) error) error {
	if _, err := a.Heal(ctx, wire.HealAsk{All: true}); err != nil {
		return err
	}
	a.mu.Lock()
	p, names := a.proxy, a.directory
	a.mu.Unlock()
	if p == nil {
		return nil
	}
	var failure error
	p.Drain(ctx, ask.Limit, func(e takeover.Event) {
		failure = errors.Join(failure, emit(wire.DrainEvent{
			From: names.name(e.From.Addr()), FromPort: e.From.Port(), To: names.name(e.To.Addr()), ToPort: e.To.Port(),
			Fate: e.Fate,
		}))
	})
	return errors.Join(failure, ctx.Err())
}

// closeIdleProxy closes the proxy if the rules send it nothing.
func (a *Agent) closeIdleProxy(d nft.Diversion) error {
	if a.proxy == nil || len(d.Pairs) > 0 {
		return nil
	}
	err := a.proxy.Close()
	a.proxy = nil
	return errors.Join(err, a.closeIdleKeeper())
}

// proxyChanged makes Run bring the rules up to date.
func (a *Agent) proxyChanged() {
	select {
	case a.stale <- struct{}{}:
	default:
	}
}

func (a *Agent) renewRules() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.proxy == nil || a.closed {
		return nil
	}
	return a.apply(a.faults)
}

// release ends the holds of faults that are no longer active.
func release(faults []*standing) {
	for _, s := range faults {
		if s.rule != nil {
			s.rule.Heal()
		}
	}
}

// judgeRequests judges a fault on requests by its hits.
func judgeRequests(hits wire.Hits) (wire.Verdict, string) {
	switch {
	case hits.Count > 0:
		return wire.Yes, fmt.Sprintf("%d of %d requests hit", hits.Count, hits.Seen)
	case hits.Refused != "":
		return wire.No, hits.Refused
	case hits.Seen > 0:
		return wire.Unknown, fmt.Sprintf("none of %d requests hit yet", hits.Seen)
	}
	return wire.Unknown, "no request since"
}
