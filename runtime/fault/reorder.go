package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// reorder changes the order of packets.
type reorder struct{}

func (reorder) Help() Help {
	return Help{Name: "reorder", On: OnLinks, Summary: "delay some packets on a link, so that later ones overtake them",
		Params: withSelection(
			Param{Name: "probability", Usage: "probability for each packet, such as 10%", Required: true},
			Param{Name: "delay", Usage: "delay of these packets", Default: wire.DefaultReorderDelay.String()},
		),
		Presets: [][]string{{"--probability", "25%"}},
		Example: "reorder 'client->twemproxy' --probability 5%"}
}

func (reorder) Traits() Traits {
	return Traits{Scope: ScopePackets, Effect: "some packets LINK arrive out of order"}
}

func (reorder) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.Reorder}
	var err error
	if f.Probability, err = p.probability("probability", 0); err != nil {
		return nil, err
	}
	if f.Delay, err = p.duration("delay", wire.DefaultReorderDelay); err != nil {
		return nil, err
	}
	return each(targets, f, p)
}
