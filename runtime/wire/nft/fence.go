//go:build linux

package nft

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/handover"
)

// A fence closes a private copy (docs/adr/0016). Unlike a Table, it belongs to no process.

const (
	// fenceName precedes the project in the names of the tables. No name from TableName begins with it.
	fenceName = "ddsctl.fence."
	// fencePriority is before the engine's own filter, which drops packets for other networks without a reply.
	fencePriority = -10

	refusedSize = 4096 // further destinations are refused, but not counted

	// startingSet has an element for startTimeout after the fence was closed. Its bridges may not exist until then.
	startingSet  = "starting"
	startTimeout = 10 * time.Minute
)

// fenceHook is a place at which packets leave a copy. Its chain and its set of counters have its name.
type fenceHook struct {
	name   string
	number *nftables.ChainHook
	hops   uint8 // by which the kernel has reduced the TTL
}

var (
	toHost     = fenceHook{"to_host", nftables.ChainHookInput, 0}
	toOthers   = fenceHook{"to_others", nftables.ChainHookForward, 1}
	fenceHooks = []fenceHook{toHost, toOthers}
)

func (f family) fence(project string) *nftables.Table {
	return &nftables.Table{Name: fenceName + project, Family: f.layer().tableFamily()}
}

// kernelFamilies returns the IP families that the kernel has.
func kernelFamilies() []family {
	if _, err := os.Stat("/proc/net/if_inet6"); errors.Is(err, os.ErrNotExist) {
		return []family{{false}}
	}
	return []family{{false}, {true}}
}

// CloseFence refuses and counts the connections that leave a project's bridges, except those to the allowed subnets.
// It replaces the rules of an earlier call in one transaction.
func CloseFence(project string, allowed []egress.Host) error {
	conn := &nftables.Conn{}
	for _, f := range kernelFamilies() {
		table := conn.AddTable(f.fence(project))
		conn.DelChain(conn.AddChain(&nftables.Chain{Name: retiredChain, Table: table}))
		conn.FlushTable(table)
		if err := markAsStarting(conn, table); err != nil {
			return err
		}

		for _, hook := range fenceHooks {
			if err := conn.AddSet(f.refusedSet(table, hook), nil); err != nil {
				return err
			}
			chain := conn.AddChain(&nftables.Chain{Name: hook.name, Table: table, Type: nftables.ChainTypeFilter,
				Hooknum: hook.number, Priority: nftables.ChainPriorityRef(fencePriority)})
			for _, rule := range f.fenceRules(wire.FencePrefix(project), hook, allowed) {
				conn.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: rule.exprs()})
			}
		}
	}

	if err := conn.Flush(); err != nil {
		return fmt.Errorf("create the nftables table %s: %w", fenceName+project, err)
	}
	return nil
}

func markAsStarting(conn *nftables.Conn, table *nftables.Table) error {
	starting := &nftables.Set{Table: table, Name: startingSet, KeyType: nftables.TypeMark, HasTimeout: true}
	if err := conn.AddSet(starting, nil); err != nil {
		return err
	}

	conn.FlushSet(starting)
	return conn.SetAddElements(starting, []nftables.SetElement{{Key: make([]byte, 4), Timeout: startTimeout}})
}

// refusedSet returns the counters of a hook, by sender, destination, port, protocol and TTL.
func (f family) refusedSet(table *nftables.Table, hook fenceHook) *nftables.Set {
	key := nftables.MustConcatSetType(f.addressType(), f.addressType(), nftables.TypeInetService,
		nftables.TypeInetProto, nftables.TypeInetProto)
	return &nftables.Set{
		Table: table, Name: hook.name, KeyType: key, Concatenation: true, Dynamic: true, Size: refusedSize,
	}
}

func (f family) fenceRules(bridges string, hook fenceHook, allowed []egress.Host) []Rule {
	rules := []Rule{{hasInterface(expr.MetaKeyIIFNAME, expr.CmpOpNeq, bridges), accept()}}
	if hook == toOthers {
		rules = append(rules, Rule{hasInterface(expr.MetaKeyOIFNAME, expr.CmpOpEq, bridges), accept()})
	} else { // Podman's name server listens on the bridge
		rules = append(rules, Rule{hasPort(originalPort, egress.DNSPort), accept()})
	}

	// For TCP, the flags decide, because link faults can make the kernel lose track of a connection from the host.
	rules = append(rules, Rule{isL4(unix.IPPROTO_TCP), isNotOpening(), accept()}, Rule{isReply(), accept()})
	if f.v6 {
		rules = append(rules, Rule{isDiscovery(), accept()})
	}
	rules = append(rules, Rule{f.isMulticast(), drop()})

	for _, host := range allowed {
		if host.Subnet.Addr().Is6() == f.v6 { // the engine translates the ports that other projects publish
			rules = append(rules, allow(host, f.daddr(), dport), allow(host, f.originalAddress(), originalPort))
		}
	}

	// A key cannot contain originalAddress: nft(8) would crash when it lists the host's rules.
	counted := func(port field) Statement {
		return countForGood(hook.name, f.saddr(), f.daddr(), port, protocol, f.ttl())
	}
	return append(rules,
		Rule{isL4(unix.IPPROTO_TCP), counted(dport)}, Rule{isL4(unix.IPPROTO_TCP), rejectWithReset()},
		Rule{isL4(unix.IPPROTO_UDP), counted(dport)}, Rule{isL4(unix.IPPROTO_UDP), f.rejectAsUnreachable()},
		Rule{counted(originalPort)}, Rule{f.rejectAsUnreachable()})
}

func allow(host egress.Host, address, port field) Rule {
	rule := Rule{inSubnet(address, host.Subnet, false)}
	if host.Port != 0 {
		rule = append(rule, hasPort(port, host.Port))
	}
	return append(rule, accept())
}

// ReadFence returns the counters of a project's fence.
func ReadFence(project string) ([]wire.Refused, error) {
	var all []wire.Refused
	for _, f := range kernelFamilies() {
		for _, hook := range fenceHooks {
			elements, err := new(nftables.Conn).GetSetElements(f.refusedSet(f.fence(project), hook))
			if err != nil {
				return nil, fmt.Errorf("read the nftables table %s: %w", fenceName+project, err)
			}
			for _, element := range elements {
				all = append(all, f.parseRefused(element, hook))
			}
		}
	}
	return all, nil
}

// parseRefused decodes an element of refusedSet. Each part of its key fills whole registers of four bytes.
func (f family) parseRefused(element nftables.SetElement, hook fenceHook) wire.Refused {
	size := f.addressLen()
	from, _ := netip.AddrFromSlice(element.Key[:size])
	to, _ := netip.AddrFromSlice(element.Key[size : 2*size])
	rest := element.Key[2*size:]
	transport, ttl := rest[4], rest[8]

	r := wire.Refused{From: from, To: to, TTL: ttl + hook.hops, Protocol: protocolName(transport)}
	if transport == unix.IPPROTO_ICMP || transport == unix.IPPROTO_ICMPV6 {
		r.Protocol = "icmp"
	} else {
		r.Port = binary.BigEndian.Uint16(rest)
	}
	if element.Counter != nil {
		r.Count = element.Counter.Packets
	}
	return r
}

// RemoveFence removes a project's fence, if it has one. While another lab delays packets, the empty chains stay at
// their hooks, as with Table.Retire.
func RemoveFence(project string) error {
	conn := &nftables.Conn{}
	tables, err := fences(conn)
	if err != nil {
		return err
	}

	for _, table := range tables {
		if table.Name == fenceName+project {
			conn.FlushTable(table)
			for _, hook := range fenceHooks {
				conn.FlushSet(&nftables.Set{Table: table, Name: hook.name})
			}
			conn.AddChain(&nftables.Chain{Name: retiredChain, Table: table})
		}
	}
	if err := conn.Flush(); err != nil && !errors.Is(err, unix.ENOENT) {
		return fmt.Errorf("empty the nftables table %s: %w", fenceName+project, err)
	}
	return RemoveRetiredFences()
}

// RemoveRetiredFences removes the empty tables that RemoveFence has left, unless a lab still delays packets.
func RemoveRetiredFences() error {
	if handover.Needed() {
		return nil
	}
	conn := &nftables.Conn{}
	tables, err := fences(conn)
	if err != nil {
		return err
	}

	for _, table := range tables {
		retired, absent := conn.ListChain(table, retiredChain)
		if absent != nil {
			continue
		}
		conn.DelChain(&nftables.Chain{Name: retired.Name, Table: table}) // fails the transaction if it is in use again
		conn.DelTable(table)
		if failure := conn.Flush(); failure != nil && !errors.Is(failure, unix.ENOENT) {
			err = errors.Join(err, fmt.Errorf("remove the nftables table %s: %w", table.Name, failure))
		}
	}
	return err
}

// fences returns the tables of all fences.
func fences(conn *nftables.Conn) ([]*nftables.Table, error) {
	tables, err := conn.ListTables()
	if err != nil {
		return nil, fmt.Errorf("list the tables: %w", err)
	}

	var found []*nftables.Table
	for _, t := range tables {
		if strings.HasPrefix(t.Name, fenceName) {
			found = append(found, &nftables.Table{Name: t.Name, Family: t.Family})
		}
	}
	return found, nil
}

// isAbandonedFence reports whether a table is the fence of a copy that has no networks, and is not about to get any.
func isAbandonedFence(conn *nftables.Conn, table *nftables.Table) bool {
	project, isFence := strings.CutPrefix(table.Name, fenceName)
	if !isFence {
		return false
	}
	starting, err := conn.GetSetElements(&nftables.Set{Table: table, Name: startingSet})
	if err != nil || len(starting) > 0 {
		return false
	}

	interfaces, err := net.Interfaces()
	isFenced := func(i net.Interface) bool { return strings.HasPrefix(i.Name, wire.FencePrefix(project)) }
	return err == nil && !slices.ContainsFunc(interfaces, isFenced)
}
