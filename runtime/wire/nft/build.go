//go:build linux

package nft

import (
	"fmt"
	"maps"
	"math"
	"net/netip"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Build returns the rules for these networks, effects and queue, with the lab's table in the bridge.
func Build(networks []wire.Network, effects map[wire.Pair]wire.Effect, queue Queue) Ruleset {
	return build(InBridge, networks, effects, queue)
}

// Build returns the rules for these networks and effects on the kernel that was probed. Packets that must wait go to the queue with
// this number.
func (f Found) Build(networks []wire.Network, effects map[wire.Pair]wire.Effect, number uint16) Ruleset {
	return build(f.Place, networks, effects, Queue{Number: number, Means: f.Means})
}

func build(place Place, networks []wire.Network, effects map[wire.Pair]wire.Effect, queue Queue) Ruleset {
	var all Ruleset
	var members []netip.Addr
	for _, network := range networks {
		members = append(members, network.Members...)
		if network.Bridge != "" {
			all.Bridges = append(all.Bridges, network.Bridge)
		}
	}
	at := place.placement(members)
	var hooked []Chain
	for _, f := range []family{{false}, {true}} {
		subnets, gateways := ofFamily(networks, f)
		if len(subnets) == 0 {
			continue
		}
		sets := []Set{
			{Name: f.chain("opened"), v6: f.v6, kind: kindOpened, size: SetSize},
			{Name: f.chain("links"), v6: f.v6, kind: kindLinks, size: SetSize},
			{Name: f.chain("dropped"), v6: f.v6, kind: kindLinks, size: SetSize},
			{Name: f.chain("passed"), v6: f.v6, kind: kindPassed, size: pairsSize},
		}
		atHooks := at.entrances(f, subnets, gateways)
		faults := f.faults(effects, queue, at.queues(queue.Means), subnets)
		counted := accept()
		if faults.any {
			counted = goTo(f.chain("faults"))
			passing := f.passing(gateways)
			faults.chains = append(faults.chains, passing)
			watched := inSet(f.chain("watched"), f.saddr(), f.daddr())
			atHooks = append(atHooks, at.exits(f, Rule{watched, jump(passing.Name)})...)
		}
		sets = append(sets, faults.sets...)
		chains := append([]Chain{f.counting("count", "links")}, f.entrances(gateways, counted)...)
		chains = append(chains, faults.chains...)
		for i := range sets {
			sets[i].Layer = at.layer(f)
		}
		for i := range chains {
			chains[i].Layer = at.layer(f)
		}
		for i := range atHooks {
			atHooks[i].Layer = at.layer(f)
		}
		hooked = merge(hooked, atHooks)
		moreSets, moreChains := f.routed(effects, queue, !at.queues(queue.Means), subnets, gateways)
		all.Sets = append(append(all.Sets, sets...), moreSets...)
		all.Chains = append(append(all.Chains, chains...), moreChains...)
	}
	all.Chains = append(all.Chains, hooked...)
	return all
}

// merge adds chains to all. Chains with the same name become one.
func merge(all, more []Chain) []Chain {
	for _, chain := range more {
		if at := slices.IndexFunc(all, func(c Chain) bool { return c.Name == chain.Name }); at >= 0 {
			all[at].Rules = append(all[at].Rules, chain.Rules...)
		} else {
			all = append(all, chain)
		}
	}
	return all
}

func (f family) chain(name string) string { return name + f.suffix() }

func ofFamily(networks []wire.Network, f family) (subnets []netip.Prefix, gateways []netip.Addr) {
	for _, network := range networks {
		for _, subnet := range network.Subnets {
			if subnet.Addr().Is6() == f.v6 {
				subnets = append(subnets, subnet.Masked())
			}
		}
		for _, gateway := range network.Gateways {
			if gateway.Is6() == f.v6 {
				gateways = append(gateways, gateway)
			}
		}
	}
	return subnets, gateways
}

// entrances returns the chains that count the packets of nodes and of the host, and then execute the statement counted. They leave
// out the helper's own probes.
func (f family) entrances(gateways []netip.Addr, counted Statement) []Chain {
	// Every packet passes these chains, so only packets from or to a gateway have their ports checked.
	toHost, fromHost := Chain{Name: f.chain("to_gateway"), Rules: probes(dport)}, Chain{Name: f.chain("from_gateway"), Rules: probes(sport)}
	node, host := Chain{Name: f.chain("from_node")}, Chain{Name: f.chain("from_host"), Rules: []Rule{{isMark(copyMark), accept()}}}
	for _, gateway := range gateways {
		node.Rules = append(node.Rules, Rule{isAddress(f.daddr(), gateway), jump(toHost.Name)})
		host.Rules = append(host.Rules, Rule{isAddress(f.saddr(), gateway), jump(fromHost.Name)})
	}
	node.Rules = append(node.Rules, f.known(counted)...)
	for _, chain := range []*Chain{&node, &host} {
		chain.Rules = append(append(chain.Rules, f.unowned()...), Rule{jump(f.chain("count"))}, Rule{counted})
	}
	return []Chain{toHost, fromHost, node, host}
}

// known counts packets of TCP links that were counted before: nearly every packet. The lookup itself increments the counter, so this
// costs one lookup in one set. Replies are looked up first if the source port belongs to a service.
func (f family) known(counted Statement) []Rule {
	links := f.chain("links")
	return []Rule{
		{below(sport, ephemeral), inSet(links, f.saddr(), f.daddr(), sport, protocol, constant(uint32(Reply))), counted},
		{inSet(links, f.saddr(), f.daddr(), dport, protocol, constant(uint32(Request))), counted},
	}
}

// probes accepts packets with a port of the helper's own probes.
func probes(port field) []Rule {
	return []Rule{
		{isL4(unix.IPPROTO_TCP), atLeast(port, wire.ProbePortFirst), accept()},
		{isL4(unix.IPPROTO_UDP), atLeast(port, wire.ProbePortFirst), accept()},
	}
}

// unowned accepts packets that belong to no pair of nodes: multicast and neighbour discovery.
func (f family) unowned() []Rule {
	rules := []Rule{{f.isMulticast(), accept()}}
	if f.v6 {
		rules = append(rules, Rule{isDiscovery(), accept()})
	}
	return rules
}

// exempt accepts packets that are neither counted nor affected by faults: unowned ones, and the helper's own probes, which have this
// address at the gateway and this port.
func (f family) exempt(address, port field, gateways []netip.Addr) []Rule {
	var rules []Rule
	for _, gateway := range gateways {
		for _, rule := range probes(port) {
			rules = append(rules, append(Rule{isAddress(address, gateway)}, rule...))
		}
	}
	return append(rules, f.unowned()...)
}

// passing returns the chain that counts the packets that the faults have let through. Exempt ones always pass, so they
// say nothing about a fault.
func (f family) passing(gateways []netip.Addr) Chain {
	rules := slices.Concat(f.exempt(f.saddr(), sport, gateways), f.exempt(f.daddr(), dport, gateways))
	counted := Rule{count(f.chain("passed"), f.saddr(), f.daddr())}
	return Chain{Name: f.chain("count_passed"), Rules: append(rules, counted)}
}

// outside matches addresses that are in none of the subnets.
func (f family) outside(which field, subnets []netip.Prefix) Rule {
	var rule Rule
	for _, subnet := range subnets {
		rule = append(rule, inSubnet(which, subnet, true))
	}
	return rule
}

// counting returns the chain that counts each packet once, at its link's element in the set.
func (f family) counting(chain, set string) Chain {
	links, opened := f.chain(set), f.chain("opened")
	at := func(port field, class Class) Statement {
		key := []field{f.saddr(), f.daddr(), port, protocol, constant(uint32(class))}
		if class == Request || class == Reply { // these never expire, because known finds them without renewing them
			return countForGood(links, key...)
		}
		return count(links, key...)
	}
	const tcp, udp = unix.IPPROTO_TCP, unix.IPPROTO_UDP
	rules := []Rule{
		{isL4(tcp), inSet(opened, f.saddr(), f.daddr(), dport), at(dport, Request), done()},
		{isL4(tcp), inSet(opened, f.daddr(), f.saddr(), sport), at(sport, Reply), done()},
	}
	if set == "links" { // a packet is always counted here first
		rules = append(rules, Rule{isL4(tcp), isOpening(), remember(opened, f.saddr(), f.daddr(), dport), at(dport, Request), done()})
	}
	for _, l4 := range []byte{tcp, udp} {
		rules = append(rules,
			Rule{isL4(l4), below(dport, ephemeral), at(dport, GuessedRequest), done()},
			Rule{isL4(l4), below(sport, ephemeral), at(sport, GuessedReply), done()})
	}
	rules = append(rules, Rule{isL4(tcp), at(dport, Undirected), done()})
	return Chain{Name: f.chain(chain), Rules: append(rules, Rule{at(constant(0), Portless)})}
}

// faulty is what faults add to the rules of one family.
type faulty struct {
	any    bool
	sets   []Set
	chains []Chain
}

func (f family) faults(effects map[wire.Pair]wire.Effect, queue Queue, queues bool, subnets []netip.Prefix) faulty {
	pairs := Set{Name: f.chain("faults"), v6: f.v6, kind: kindFaults, Elements: map[wire.Pair]string{}}
	watched := Set{Name: f.chain("watched"), v6: f.v6, kind: kindWatched, Elements: map[wire.Pair]string{}}
	out := Set{Name: f.chain("out"), v6: f.v6, kind: kindOut, Elements: map[wire.Pair]string{}}
	in := Set{Name: f.chain("in"), v6: f.v6, kind: kindIn, Elements: map[wire.Pair]string{}}
	var part faulty
	byName := map[string]Chain{}
	for pair, effect := range effects {
		if pair.IPv6() != f.v6 {
			continue
		}
		if pair.From.IsValid() && pair.To.IsValid() && !effect.None() {
			part.any = true
			watched.Elements[pair] = "" // duplicates are counted there, too
		}
		chain := f.effect(effect, queue, queues)
		if len(chain.Rules) == 0 {
			continue
		}
		part.any = true
		byName[chain.Name] = chain
		switch {
		case !pair.From.IsValid():
			in.Elements[pair] = chain.Name
		case !pair.To.IsValid():
			out.Elements[pair] = chain.Name
		default:
			pairs.Elements[pair] = chain.Name
		}
	}
	if !part.any {
		return faulty{}
	}
	chain := Chain{Name: f.chain("faults"), Rules: []Rule{{verdictOf(pairs.Name, f.saddr(), f.daddr())}}}
	part.sets = append(part.sets, pairs, watched)
	if len(out.Elements) > 0 {
		part.sets = append(part.sets, out)
		chain.Rules = append(chain.Rules, append(f.outside(f.daddr(), subnets), verdictOf(out.Name, f.saddr())))
	}
	if len(in.Elements) > 0 {
		part.sets = append(part.sets, in)
		chain.Rules = append(chain.Rules, append(f.outside(f.saddr(), subnets), verdictOf(in.Name, f.daddr())))
	}
	dropping := f.counting("drop", "dropped")
	dropped := Chain{Name: f.chain("dropped"), Rules: []Rule{{jump(dropping.Name)}, {drop()}}}
	part.chains = append(part.chains, dropping, dropped, chain)
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		part.chains = append(part.chains, byName[name])
	}
	return part
}

// effect returns the chain that applies an effect. If queues is set, it hands packets that must wait to the queue.
func (f family) effect(e wire.Effect, queue Queue, queues bool) Chain {
	lost := Rule{goTo(f.chain("dropped"))}
	if e.Cut {
		return Chain{Name: f.chain("cut_v"), Rules: []Rule{lost}}
	}
	var chain Chain
	var name []string
	if e.Loss > 0 {
		parts := partsOf(e.Loss)
		name = append(name, fmt.Sprintf("loss_%d", parts))
		chain.Rules = append(chain.Rules, append(Rule{chance(parts)}, lost...))
	}
	if e.Queued() && queues {
		name = append(name, "wait")
		chain.Rules = append(chain.Rules, Rule{queue.hand()})
	}
	chain.Name = f.chain(strings.Join(name, "_") + "_v")
	return chain
}

// partsOf returns a probability above 0 in parts of lossSteps, at least one.
func partsOf(probability float64) uint32 {
	return max(1, uint32(math.Round(probability*lossSteps)))
}
