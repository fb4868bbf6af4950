package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// reset breaks connections, while cut leaves them waiting.
type reset struct{}

func (reset) Help() Help {
	return Help{Name: "reset", On: OnLinks, Summary: "refuse new connections on a link and reset existing ones: clients get an error at once instead of waiting",
		Params: withSelection(), Example: "reset 'twemproxy->redis-2'"}
}

func (reset) Traits() Traits {
	return Traits{Scope: ScopePackets, Effect: "connections LINK are refused"}
}

func (reset) Faults(targets []string, p Params) ([]wire.Fault, error) {
	return each(targets, wire.Fault{Kind: wire.Reset}, p)
}
