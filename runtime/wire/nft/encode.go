//go:build linux

package nft

import (
	"slices"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// add queues one step of a change on the owner's socket.
func (t *Table) add(op Op) error {
	switch op.Verb {
	case AddSet:
		set := t.set(op.Set)
		// The set's ID in the transaction. The library would take it from a global variable without locking it.
		t.setIDs++
		set.ID = t.setIDs
		return t.owner.AddSet(set, nil)
	case DeleteSet:
		t.owner.DelSet(t.set(op.Set))
	case AddElements, DeleteElements:
		change := t.owner.SetAddElements
		if op.Verb == DeleteElements {
			change = t.owner.SetDeleteElements
		}
		// One message holds at most 64 KiB of elements.
		for some := range slices.Chunk(op.Set.elements(op.Elements), 400) {
			if err := change(t.set(op.Set), some); err != nil {
				return err
			}
		}
	case AddChain:
		t.owner.AddChain(t.chain(op.Chain))
	case FlushChain:
		t.owner.FlushChain(t.chain(op.Chain))
	case DeleteChain:
		t.owner.DelChain(t.chain(op.Chain))
	case AddRules:
		for _, rule := range op.Chain.Rules {
			t.owner.AddRule(&nftables.Rule{Table: t.layers[op.Chain.Layer], Chain: t.chain(op.Chain), Exprs: rule.exprs()})
		}
	}
	return nil
}

func (t *Table) chain(c Chain) *nftables.Chain {
	chain := &nftables.Chain{Name: c.Name, Table: t.layers[c.Layer]}
	if c.Hook == nil {
		return chain
	}
	points := map[string]nftables.ChainHook{
		"prerouting": unix.NF_INET_PRE_ROUTING, "input": unix.NF_INET_LOCAL_IN,
		"output": unix.NF_INET_LOCAL_OUT, "postrouting": unix.NF_INET_POST_ROUTING, "ingress": unix.NF_NETDEV_INGRESS,
	}
	chain.Device = c.Hook.Device
	point, at := points[c.Hook.Point], nftables.ChainPriority(c.Hook.Priority)
	policy := nftables.ChainPolicyAccept
	chain.Type, chain.Hooknum, chain.Priority, chain.Policy = nftables.ChainTypeFilter, &point, &at, &policy
	return chain
}

func (t *Table) set(s Set) *nftables.Set {
	address := family{s.v6}.addressType()
	set := &nftables.Set{Table: t.layers[s.Layer], Name: s.Name}
	parts := []nftables.SetDatatype{address, address}
	switch s.kind {
	case kindOpened:
		parts = append(parts, nftables.TypeInetService)
		set.Dynamic, set.Size = true, s.size
	case kindLinks:
		parts = append(parts, nftables.TypeInetService, nftables.TypeInetProto, nftables.TypeMark)
		set.Dynamic, set.Size, set.HasTimeout = true, s.size, true
	case kindConnections:
		parts = append(parts, nftables.TypeInetService, nftables.TypeInetService)
	case kindPassed:
		set.Dynamic, set.Size, set.HasTimeout = true, s.size, true
	case kindFaults:
		set.IsMap, set.DataType = true, nftables.TypeVerdict
	case kindOut, kindIn:
		parts = parts[:1]
		set.IsMap, set.DataType = true, nftables.TypeVerdict
	}
	if len(parts) == 1 {
		set.KeyType = address
	} else {
		set.KeyType, set.Concatenation = nftables.MustConcatSetType(parts...), true
	}
	return set
}

func (s Set) elements(pairs map[wire.Pair]string) []nftables.SetElement {
	elements := make([]nftables.SetElement, 0, len(pairs))
	for pair, chain := range pairs {
		var element nftables.SetElement
		switch s.kind {
		case kindOut:
			element.Key = pair.From.AsSlice()
		case kindIn:
			element.Key = pair.To.AsSlice()
		default:
			element.Key = append(pair.From.AsSlice(), pair.To.AsSlice()...)
		}
		if chain != "" {
			element.VerdictData = &expr.Verdict{Kind: expr.VerdictGoto, Chain: chain}
		}
		elements = append(elements, element)
	}
	return elements
}
