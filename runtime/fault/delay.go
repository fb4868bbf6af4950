package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// delay delays each packet.
type delay struct{}

func (delay) Help() Help {
	return Help{Name: "delay", On: OnLinks, Summary: "delay each packet on a link, keeping the order",
		Params: withSelection(
			Param{Name: "delay", Usage: "the delay, such as 100ms", Required: true},
			Param{Name: "jitter", Usage: "random variation of the delay, such as 10ms"},
			Param{Name: "distribution", Usage: "distribution of the variation: normal or uniform", Default: "normal"},
		),
		Presets: [][]string{{"--delay", "100ms"}, {"--delay", "100ms", "--jitter", "30ms"}, {"--delay", "1s"}},
		Example: "delay 'twemproxy->redis-2' --delay 100ms --jitter 10ms"}
}

func (delay) Traits() Traits {
	return Traits{Scope: ScopePackets, Delays: true, Effect: "packets LINK are delayed"}
}

func (delay) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.Delay, Distribution: wire.Distribution(p["distribution"])}
	var err error
	if f.Delay, err = p.duration("delay", 0); err != nil {
		return nil, err
	}
	if f.Jitter, err = p.duration("jitter", 0); err != nil {
		return nil, err
	}
	return each(targets, f, p)
}
