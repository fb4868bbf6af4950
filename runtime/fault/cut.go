package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// cut drops every packet of a link.
type cut struct{}

func (cut) Help() Help {
	return Help{Name: "cut", On: OnLinks, Summary: "drop all packets on a link, in one direction (a->b) or both (a<->b)",
		Params: withSelection(), Example: "cut 'twemproxy->redis-2'"}
}

func (cut) Traits() Traits {
	return Traits{Scope: ScopePackets, Cuts: true, Effect: "packets LINK are dropped"}
}

func (cut) Faults(targets []string, p Params) ([]wire.Fault, error) {
	return each(targets, wire.Fault{Kind: wire.Cut}, p)
}
