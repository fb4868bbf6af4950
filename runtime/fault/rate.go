package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// rate limits the bandwidth of a link.
type rate struct{}

func (rate) Help() Help {
	return Help{Name: "rate", On: OnLinks, Summary: "limit the bandwidth of a link: packets wait, and are dropped if they wait too long",
		Params:  withSelection(Param{Name: "rate", Usage: "bits per second, such as 10mbit", Required: true}),
		Presets: [][]string{{"--rate", "1mbit"}, {"--rate", "100kbit"}},
		Example: "rate 'redis-1->twemproxy' --rate 10mbit"}
}

func (rate) Traits() Traits {
	return Traits{Scope: ScopePackets, Effect: "packets LINK are throttled"}
}

func (rate) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.Rate}
	var err error
	if f.Rate, err = p.bits("rate"); err != nil {
		return nil, err
	}
	return each(targets, f, p)
}
