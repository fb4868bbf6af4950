//go:build linux

package agent_test

import (
	"testing"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"

	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// Docker 28 drops packets for a container that do not come from its bridge, and ufw those for the host that do not come
// from loopback.
func TestAFaultOnRequestsWorksBesideTheFirewallsOfDockerAndTheHost(t *testing.T) {
	c := newTown(t, "a", "b")
	dropUnlessFrom := func(device string) []expr.Any {
		return []expr.Any{
			&expr.Meta{Key: expr.MetaKeyIIFNAME, Register: 1},
			&expr.Cmp{Op: expr.CmpOpNeq, Register: 1, Data: []byte(device + "\x00")},
			&expr.Verdict{Kind: expr.VerdictDrop},
		}
	}
	c.Host.Do(t, func() error {
		conn := &nftables.Conn{}
		table := conn.AddTable(&nftables.Table{Name: "firewall", Family: nftables.TableFamilyIPv4})
		add := func(name string, hook *nftables.ChainHook, priority *nftables.ChainPriority, rule []expr.Any) {
			chain := conn.AddChain(&nftables.Chain{
				Name: name, Table: table, Type: nftables.ChainTypeFilter, Hooknum: hook, Priority: priority,
			})
			conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: rule})
		}
		add("input", nftables.ChainHookInput, nftables.ChainPriorityFilter, dropUnlessFrom("lo"))
		for name, node := range c.Nodes {
			const destination = 16 // in the IP header
			add(name, nftables.ChainHookPrerouting, nftables.ChainPriorityRaw, append([]expr.Any{
				&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: destination, Len: 4},
				&expr.Cmp{Op: expr.CmpOpEq, Register: 1, Data: node.Address.AsSlice()},
			}, dropUnlessFrom(netlab.Bridge)...))
		}
		return conn.Flush()
	})
	c.healthy = c.Rules(t)
	c.measureProxy(t, false, func(string, string, ...any) {})
}
