// Package wire defines how the host talks to a lab's wire helper, which counts and disturbs the lab's links: the topology that the
// helper needs, the counters that it returns, the faults that it applies, and the Client. The helper itself is in wire/agent.
//
//	client := wire.NewClient(control.Dial(ctx, stream))
//	err := client.Configure(ctx, wire.Topology{Project: "demo", Nodes: ..., Networks: ...})
//	fault, err := wire.ParseTarget("twemproxy->redis-2")
//	fault.Kind, fault.Delay, fault.Jitter = wire.Delay, 100*time.Millisecond, 10*time.Millisecond
//	state, err := client.Inject(ctx, fault)
//	for counters, err := range client.Counters(ctx, time.Second) { ... }
//	_, err = client.Heal(ctx, state.ID)
//
// All faults on a link apply at once: delays add up, losses combine, the lowest rate limits the link, and a cut drops everything.
// Healing one fault leaves the others active.
package wire

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// Names that can be used like those of nodes.
const (
	// Host is the machine that the lab runs on. Clients of published ports have its address, that of a network's gateway.
	Host = "host"
	// Outside is every address that does not belong to the lab's networks.
	Outside = "outside"
	// Any is every node, Host and Outside.
	Any = "*"
)

// The helper's own probes and collectors use these source ports. Their packets are neither counted nor affected by faults. By default,
// operating systems choose ports below 61000 for outgoing connections.
const (
	ProbePortFirst = 61000
	ProbePortLast  = 65535
)

// Topology is what a wire helper needs to know about its lab.
type Topology struct {
	Project string `json:"project"`
	// Nodes maps the names of nodes to their addresses.
	Nodes map[string][]netip.Addr `json:"nodes"`
	// Groups maps other names to several nodes, such as a service to its replicas. The name of a node has precedence.
	Groups   map[string][]string `json:"groups,omitempty"`
	Networks []Network           `json:"networks"`
	// Machines maps the names of nodes to their machines in a cluster.
	Machines map[string]string `json:"machines,omitempty"`
	// Revision changes when the lab switches to another design. The wire then forgets the links of the previous one.
	Revision int `json:"revision,omitempty"`
}

// Network is one network of the lab.
type Network struct {
	Name     string         `json:"name"`
	Bridge   string         `json:"bridge,omitempty"` // the bridge's interface; some kernels need it for all faults, others only for duplication
	Subnets  []netip.Prefix `json:"subnets"`
	Gateways []netip.Addr   `json:"gateways"`
	// Members are the addresses of the lab in a cluster, where others use the same subnets.
	Members []netip.Addr `json:"members,omitempty"`
}

// Validate returns an error if something is missing or contradictory.
func (t Topology) Validate() error {
	if t.Project == "" {
		return fmt.Errorf("topology: no project")
	}
	for _, network := range t.Networks {
		if len(network.Subnets) == 0 {
			return fmt.Errorf("topology: network %q has no subnet", network.Name)
		}
	}
	owner := map[netip.Addr]string{}
	for name, addresses := range t.Nodes {
		if name == "" || name == Host || name == Outside || name == Any {
			return fmt.Errorf("topology: %q cannot be a node's name", name)
		}
		for _, address := range addresses {
			if !address.IsValid() {
				return fmt.Errorf("topology: node %q has an empty address", name)
			}
			if other, taken := owner[address]; taken && other != name {
				return fmt.Errorf("topology: nodes %q and %q have the same address %v", other, name, address)
			}
			owner[address] = name
		}
	}
	return nil
}

// Expand resolves nodes, groups, patterns, Host, Outside and Any to the names of nodes, sorted and without duplicates.
func (t Topology) Expand(names []string) ([]string, error) {
	var nodes []string
	for _, name := range names {
		_, isNode := t.Nodes[name]
		group, isGroup := t.Groups[name]
		switch {
		case isNode, name == Host, name == Outside:
			nodes = append(nodes, name)
		case isGroup:
			nodes = append(nodes, group...)
		case name == Any:
			nodes = append(nodes, Host, Outside)
			for node := range t.Nodes {
				nodes = append(nodes, node)
			}
		default:
			var matching []string
			if IsPattern(name) {
				var err error
				if matching, err = t.matching(name); err != nil {
					return nil, err
				}
			}
			if len(matching) == 0 {
				return nil, t.unknown(name)
			}
			nodes = append(nodes, matching...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes), nil
}

// unknown returns the error for a name that is neither a node nor a service.
func (t Topology) unknown(name string) error {
	err := fmt.Errorf("no node or service %q in project %s", name, t.Project)
	known := slices.AppendSeq(slices.Collect(maps.Keys(t.Nodes)), maps.Keys(t.Groups))
	if near := spelling.Nearest(name, known); near != "" {
		return hint.Wrap(err, "did you mean %s? Otherwise, the nodes are %s", near, t.names())
	}
	return hint.Wrap(err, "the nodes are %s", t.names())
}

func (t Topology) names() string {
	var names []string
	for name := range t.Nodes {
		names = append(names, name)
	}
	slices.Sort(names)
	const shown = 20
	if len(names) > shown {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:shown], ", "), len(names)-shown)
	}
	return strings.Join(names, ", ")
}

// Link identifies a link. From opens connections to To on Port.
type Link struct {
	From     string `json:"from"`
	To       string `json:"to"`
	Port     uint16 `json:"port"`     // 0 if the protocol has none or it is not known
	Protocol string `json:"protocol"` // tcp, udp, icmp, or the number of another
}

// Compare orders links by their nodes, port and protocol.
func (l Link) Compare(m Link) int {
	return cmp.Or(cmp.Compare(l.From, m.From), cmp.Compare(l.To, m.To), cmp.Compare(l.Port, m.Port), cmp.Compare(l.Protocol, m.Protocol))
}

// Flow is the traffic in one direction since the helper started to count, including what faults dropped.
type Flow struct {
	Packets uint64 `json:"packets"`
	Bytes   uint64 `json:"bytes"`   // of IP packets
	Dropped uint64 `json:"dropped"` // packets, by faults
}

// Add returns the sum of two flows.
func (f Flow) Add(g Flow) Flow {
	return Flow{Packets: f.Packets + g.Packets, Bytes: f.Bytes + g.Bytes, Dropped: f.Dropped + g.Dropped}
}

// etherHeader is the number of bytes that an Ethernet interface counts for each packet in addition to the IP packet.
const etherHeader = 14

// FrameBytes returns the number of bytes that the containers' interfaces count: packets with their Ethernet headers.
func (f Flow) FrameBytes() uint64 { return f.Bytes + etherHeader*f.Packets }

// LinkCount is the traffic of one link. Forward goes from From to To, Backward are the replies.
type LinkCount struct {
	Link
	// Guessed is true if the opening of the connection was not seen, so that the direction was guessed from the port numbers. That is
	// always so for UDP, and for TCP connections older than the helper.
	Guessed  bool `json:"guessed,omitempty"`
	Forward  Flow `json:"forward"`
	Backward Flow `json:"backward"`
}

// Counters are the links that carried traffic, sorted by Link.
type Counters struct {
	Time  time.Time   `json:"time"`
	Since time.Time   `json:"since"` // when the helper started to count; a restart or a new Topology.Revision resets it
	Links []LinkCount `json:"links"`
	// Full is true if there were more links than the kernel's set can hold, so that some traffic is not counted.
	Full bool `json:"full,omitempty"`
}

// RefuseVariable is an environment variable for tests. It makes the wire treat the engine's kernel as one that lacks some features. Its
// value is a list such as "bridge,queue": families of nftables (bridge, ip, ip6, netdev), expressions (queue, numgen, dup, fwd) and
// targets of iptables (NFQUEUE). The kernel itself is not changed. If it is set for a command that starts a lab, the lab's helper gets it.
const RefuseVariable = "DDSCTL_WIRE_REFUSE"

// Capabilities is what the engine's kernel offers to a wire helper.
type Capabilities struct {
	Kernel    string     `json:"kernel"`
	Counters  Capability `json:"counters"`
	Cut       Capability `json:"cut"` // also isolate and partition
	Loss      Capability `json:"loss"`
	Delay     Capability `json:"delay"` // also jitter, rate and reorder
	Reset     Capability `json:"reset"`
	Duplicate Capability `json:"duplicate"`
	Requests  Capability `json:"requests"` // reading them from the packets
	// Proxy is the fault on requests.
	Proxy Capability `json:"proxy"`
	// SELinux means that it confines the helper, so a missing capability may only need a module to be loaded.
	SELinux bool `json:"selinux,omitempty"`
}

// Capability is the mechanism for one thing that the wire does. Mechanism is "" if it is not available. Why gives the reason, or the
// reason why a better mechanism is not available.
type Capability struct {
	Mechanism string `json:"mechanism"`
	Why       string `json:"why,omitempty"`
}

// Available reports whether there is a mechanism.
func (c Capability) Available() bool { return c.Mechanism != "" }
