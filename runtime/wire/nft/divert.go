//go:build linux

package nft

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/google/nftables"
	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file contains the rules that put the wire's proxy into TCP connections (docs/adr/0014). Packets of a diverted
// connection go to the proxy's sockets, which have the addresses of the two nodes. Other packets of the same pair go to
// a queue, where the proxy decides whether to take their connection over.

// ProxyMark is the packet mark of what the proxy sends and receives. Such packets were counted, and have met their
// faults, when a node sent them.
const ProxyMark = 0xdd50c0b2

// Priorities of the chains. They follow those that count, drop and delay. In the layers IP4 and IP6 they precede the
// duplication of packets, which would go past the proxy.
const (
	bridgeGate   = bridgePriority + 10
	bridgeDivert = bridgePriority + 20
	routedGate   = waitBefore + 4
	routedDivert = waitBefore + 6
	afterRaw     = -290
)

// Diversion is what the proxy needs of the rules.
type Diversion struct {
	// Pairs go from callers to servers. If the value is false, the pair has diverted connections, but gets no new ones.
	Pairs map[wire.Pair]bool
	Queue uint16
	// Bridges maps the lab's subnets to the hardware addresses of their bridges.
	Bridges map[netip.Prefix]net.HardwareAddr
}

// CheckDiversion returns the reason why the kernel cannot divert connections, or nil.
func (f Found) CheckDiversion() error {
	switch {
	case f.Place == AmongPods:
		return errors.New("the wire cannot take over connections in a cluster")
	case f.Means == NoMeans || f.Means == Elsewhere:
		return errors.New("the kernel cannot hand packets to the wire: " + f.WhyMeans)
	}
	if err := attempt(f.refused, IP4, family{}.toLoopback(), nil); err != nil {
		return errors.New("nft dup: " + reason(err))
	}
	return nil
}

// gateLayer returns the layer in which packets can go to a queue.
func (f Found) gateLayer(of family) Layer {
	if at := f.Place.placement(nil); at.queues(f.Means) {
		return at.layer(of)
	}
	return of.layer()
}

// Diverting returns the ruleset with the rules for a diversion added.
func (f Found) Diverting(r Ruleset, d Diversion) Ruleset {
	r.Sets, r.Chains = slices.Clone(r.Sets), slices.Clone(r.Chains)
	for i, chain := range r.Chains {
		if chain.Hook != nil {
			r.Chains[i].Rules = append([]Rule{{isMark(ProxyMark), accept()}}, chain.Rules...)
		}
	}
	for _, of := range []family{{false}, {true}} {
		layer, used := f.gateLayer(of), false
		gated := Set{Name: of.chain("gated"), Layer: layer, v6: of.v6, kind: kindWatched}
		gated.Elements = map[wire.Pair]string{}
		for pair, open := range d.Pairs {
			used = used || pair.IPv6() == of.v6
			if open && pair.IPv6() == of.v6 {
				gated.Elements[pair], gated.Elements[pair.Reverse()] = "", ""
			}
		}
		if used {
			r.Sets = append(r.Sets, gated, of.diverted(layer))
			r.Chains = append(r.Chains, of.diversion(layer, Queue{Number: d.Queue, Means: f.Means}, d.Bridges)...)
		}
	}
	return r
}

func (f family) diverted(layer Layer) Set {
	return Set{Name: f.chain("diverted"), Layer: layer, v6: f.v6, kind: kindConnections}
}

func (f family) diversion(layer Layer, queue Queue, bridges map[netip.Prefix]net.HardwareAddr) []Chain {
	at := func(name string, layer Layer, priority int32, rules ...Rule) Chain {
		hook := &Hook{Point: "prerouting", Priority: priority}
		return Chain{Name: f.chain(name), Layer: layer, Hook: hook, Rules: rules}
	}
	tcp := Rule{isL4(unix.IPPROTO_TCP)}
	if layer == Bridge {
		tcp = append(Rule{f.isProtocol()}, tcp...)
	}
	diverted := slices.Concat(tcp, Rule{inSet(f.chain("diverted"), f.saddr(), f.daddr(), sport, dport)})
	gate := []Rule{
		slices.Concat(diverted, Rule{accept()}),
		slices.Concat(tcp, Rule{inSet(f.chain("gated"), f.saddr(), f.daddr()), queue.hand()}),
	}
	// Since version 28, Docker drops packets for a container that do not come from its bridge, at the priority raw.
	// Ours did come from it, and reach no container. Their address is masked while they pass that rule.
	masking := Rule{fromLoopback(), isMark(ProxyMark), f.toggleAddress(), accept()}
	local := []Rule{masking, {fromLoopback(), accept()}}
	unmask := at("proxy_unmask", f.layer(), afterRaw, masking)
	// A SYN is never diverted: it could open a connection to a service of this machine.
	opening := slices.Concat(tcp, Rule{isOpening(), accept()})
	if layer != Bridge {
		local = append(local, opening,
			slices.Concat(diverted, Rule{setMark(ProxyMark), f.toLoopback(), drop()}))
		gate = slices.Insert(gate, 0, Rule{fromLoopback(), accept()})
		return []Chain{
			at("proxy_gate", layer, routedGate, gate...), at("proxy_local", layer, routedDivert, local...), unmask,
		}
	}
	// Without br_netfilter, only packets for the bridge itself reach the layer of the family.
	var up []Rule
	for subnet, bridge := range bridges {
		if subnet.Addr().Is6() == f.v6 {
			up = append(up, slices.Concat(diverted,
				Rule{inSubnet(f.daddr(), subnet, false), setMark(ProxyMark), toBridge(bridge), accept()}))
		}
	}
	slices.SortFunc(up, func(a, b Rule) int { return strings.Compare(a.String(), b.String()) })
	up = slices.Insert(up, 0, opening)
	local = append(local, Rule{isMark(ProxyMark), f.toLoopback(), drop()})
	return []Chain{
		at("proxy_gate", Bridge, bridgeGate, gate...), at("proxy_up", Bridge, bridgeDivert, up...),
		at("proxy_local", f.layer(), routedDivert, local...), unmask,
	}
}

// toLoopback delivers a copy of the packet to the sockets of this machine, whatever its address. Unlike a routing rule,
// it disappears with the table.
func (f family) toLoopback() Statement {
	address := netip.AddrFrom4([4]byte{127, 0, 0, 1})
	if f.v6 {
		address = netip.IPv6Loopback()
	}
	return Statement{"dup to " + address.String(), []expr.Any{
		&expr.Immediate{Register: firstRegister, Data: address.AsSlice()}, &expr.Dup{RegAddr: firstRegister},
	}}
}

// toggleAddress inverts the first bit of the destination. It leaves checksums alone, so it must be done twice.
func (f family) toggleAddress() Statement {
	size := f.addressLen()
	bit := make([]byte, size)
	bit[0] = 0x80
	load := f.daddr().load(firstRegister).(*expr.Payload)
	return Statement{fmt.Sprintf("%s set %[1]s ^ %#x", f.daddr().text, bit), []expr.Any{
		load,
		&expr.Bitwise{
			SourceRegister: firstRegister, DestRegister: firstRegister, Len: size,
			Mask: slices.Repeat([]byte{0xff}, int(size)), Xor: bit,
		},
		&expr.Payload{
			OperationType: expr.PayloadWrite, SourceRegister: firstRegister,
			Base: load.Base, Offset: load.Offset, Len: size,
		},
	}}
}

// toBridge addresses a frame to the bridge itself.
func toBridge(address net.HardwareAddr) Statement {
	return Statement{fmt.Sprintf("ether daddr set %v meta pkttype set host", address), []expr.Any{
		&expr.Immediate{Register: firstRegister, Data: address},
		&expr.Payload{
			OperationType: expr.PayloadWrite, SourceRegister: firstRegister, Base: expr.PayloadBaseLLHeader,
			Len: uint32(len(address)),
		},
		&expr.Immediate{Register: firstRegister, Data: binaryutil.NativeEndian.PutUint32(unix.PACKET_HOST)},
		&expr.Meta{Key: expr.MetaKeyPKTTYPE, SourceRegister: true, Register: firstRegister},
	}}
}

// Divert starts or ends the diversion of one connection, in both directions. The table's rules must have a Diversion
// with its pair.
func (t *Table) Divert(a, b netip.AddrPort, on bool) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	name := family{a.Addr().Is6()}.chain("diverted")
	at := slices.IndexFunc(t.now.Sets, func(s Set) bool { return s.Name == name })
	if at < 0 || t.closed {
		return errors.New("the rules divert no connections")
	}
	element := func(from, to netip.AddrPort) nftables.SetElement {
		key := append(from.Addr().AsSlice(), to.Addr().AsSlice()...)
		for _, port := range []uint16{from.Port(), to.Port()} {
			key = append(binary.BigEndian.AppendUint16(key, port), 0, 0)
		}
		return nftables.SetElement{Key: key}
	}
	change := t.owner.SetDeleteElements
	if on {
		change = t.owner.SetAddElements
	}
	err := change(t.set(t.now.Sets[at]), []nftables.SetElement{element(a, b), element(b, a)})
	if err == nil {
		err = t.owner.Flush()
	}
	if err != nil {
		return fmt.Errorf("change the diversion of %v to %v: %w", a, b, err)
	}
	return nil
}
