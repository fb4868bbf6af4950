package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// slowClose delays the end of connections.
type slowClose struct{}

func (slowClose) Help() Help {
	return Help{Name: "slow-close", On: OnLinks, Summary: "delay the end of TCP connections on a link: the other side keeps them open longer",
		Params:  withSelection(Param{Name: "delay", Usage: "the delay, such as 5s", Required: true}),
		Presets: [][]string{{"--delay", "5s"}},
		Example: "slow-close 'redis-1->twemproxy' --delay 5s"}
}

func (slowClose) Traits() Traits {
	return Traits{Scope: ScopePackets, Effect: "connections LINK close late"}
}

func (slowClose) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.SlowClose}
	var err error
	if f.Delay, err = p.duration("delay", 0); err != nil {
		return nil, err
	}
	return each(targets, f, p)
}
