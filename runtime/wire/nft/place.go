//go:build linux

package nft

import (
	"net/netip"

	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
)

// Place is where in the kernel a lab's rules see its packets.
type Place string

// The places, best first. Probe returns the first one that the kernel supports.
const (
	NoPlace Place = ""
	// InBridge is nftables' bridge family.
	InBridge Place = "bridge"
	// InRouting is nftables' families ip and ip6, for kernels without the bridge family, such as that of WSL 2. The kernel module
	// br_netfilter shows them the packets that a bridge forwards.
	InRouting Place = "ip"
	// AmongPods is the families ip and ip6 on a machine of a cluster, which routes the packets of its Pods.
	AmongPods Place = "pods"
)

// placement puts the rules of one IP family where they see the lab's packets.
type placement interface {
	// layer returns the layer of the family's rules.
	layer(f family) Layer
	// entrances returns the chains that pass the packets of nodes to the chain from_node, and those of the host to from_host.
	entrances(f family, subnets []netip.Prefix, gateways []netip.Addr) []Chain
	// exits returns the chains that apply a rule to packets after all faults.
	exits(f family, rule Rule) []Chain
	// queues reports whether the family's rules hand packets to the queue themselves.
	queues(means Means) bool
}

func (p Place) placement(members []netip.Addr) placement {
	switch p {
	case InRouting:
		return inRouting{}
	case AmongPods:
		return amongPods{members: members}
	}
	return inBridge{}
}

// bridgePriority runs the chains before br_netfilter (0), which hands the packets to the host's own rules.
const bridgePriority = -250

type inBridge struct{}

func (inBridge) layer(family) Layer { return Bridge }

func (inBridge) entrances(f family, subnets []netip.Prefix, _ []netip.Addr) []Chain {
	nodes, host := atBridge("prerouting"), atBridge("output")
	for _, subnet := range subnets {
		nodes.Rules = append(nodes.Rules, Rule{f.isProtocol(), inSubnet(f.saddr(), subnet, false), goTo(f.chain("from_node"))})
		host.Rules = append(host.Rules, Rule{f.isProtocol(), inSubnet(f.daddr(), subnet, false), goTo(f.chain("from_host"))})
	}
	return []Chain{nodes, host}
}

func (inBridge) exits(f family, rule Rule) []Chain {
	toHost, toNodes := atBridge("input"), atBridge("postrouting")
	toHost.Rules = []Rule{append(Rule{f.isProtocol()}, rule...)}
	toNodes.Rules = toHost.Rules
	return []Chain{toHost, toNodes}
}

func (inBridge) queues(means Means) bool { return means == Native || means == Compat }

// atBridge returns the empty chain at one of the bridge's hooks. Both IP families share it.
func atBridge(point string) Chain {
	return Chain{Name: point, Hook: &Hook{Point: point, Priority: bridgePriority}}
}

// Priorities of the chains in the families ip and ip6. Packets of nodes are seen before they are reassembled (-400), as in the
// bridge. Packets of the host are seen after routing, before the stages of routed.go, and are counted after them.
const (
	nodesPriority  = -450
	hostPriority   = waitAfter - 10
	passedPriority = twiceAfter + 10
)

type inRouting struct{}

func (inRouting) layer(f family) Layer { return f.layer() }

func (r inRouting) entrances(f family, subnets []netip.Prefix, gateways []netip.Addr) []Chain {
	nodes := r.at(f, "prerouting", "prerouting", nodesPriority)
	nodes.Rules = []Rule{{fromLoopback(), accept()}} // the host talks to itself with a gateway's address
	host := r.at(f, "postrouting", "host", hostPriority)
	for _, subnet := range subnets {
		nodes.Rules = append(nodes.Rules, Rule{inSubnet(f.saddr(), subnet, false), goTo(f.chain("from_node"))})
		// Packets between nodes come by here, too. They were seen before routing.
		toNode := inSubnet(f.daddr(), subnet, false)
		for _, gateway := range gateways {
			host.Rules = append(host.Rules, Rule{toNode, isAddress(f.saddr(), gateway), goTo(f.chain("from_host"))})
		}
		host.Rules = append(host.Rules, append(append(Rule{toNode}, f.outside(f.saddr(), subnets)...), goTo(f.chain("from_host"))))
	}
	return []Chain{nodes, host}
}

func (r inRouting) exits(f family, rule Rule) []Chain {
	toHost := r.at(f, "input", "input", passedPriority)
	toNodes := r.at(f, "postrouting", "passing", passedPriority)
	toHost.Rules, toNodes.Rules = []Rule{rule}, []Rule{rule}
	return []Chain{toHost, toNodes}
}

func (inRouting) queues(means Means) bool { return means == Native || means == Routed }

func (inRouting) at(f family, point, name string, priority int32) Chain {
	return Chain{Name: f.chain("at_" + name), Hook: &Hook{Point: point, Priority: priority}}
}

// fromLoopback matches packets that the host sends to itself. The loopback interface always has the index 1.
func fromLoopback() Statement {
	return Statement{"meta iif lo", []expr.Any{&expr.Meta{Key: expr.MetaKeyIIF, Register: firstRegister}, equal(binaryutil.NativeEndian.PutUint32(1))}}
}
