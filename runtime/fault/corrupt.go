package fault

import "github.com/ddsctl/ddsctl/runtime/wire"

// corrupt changes one bit in some packets.
type corrupt struct{}

// The values of the parameter checksum.
const (
	checksumWrong = "wrong"
	checksumRight = "right"
)

func (corrupt) Help() Help {
	return Help{Name: "corrupt", On: OnLinks, Summary: "change one bit in some packets on a link",
		Params: withSelection(
			Param{Name: "probability", Usage: "probability for each packet, such as 1%", Required: true},
			Param{Name: "checksum", Default: checksumWrong,
				Usage: "wrong: the receiver notices it and drops the packet; right: the receiver gets the wrong data"},
		),
		Presets: [][]string{{"--probability", "10%"}},
		Example: "corrupt 'redis-1->twemproxy' --probability 1%"}
}

func (corrupt) Traits() Traits {
	return Traits{Scope: ScopePackets, AltersData: true, Effect: "some packets LINK are damaged"}
}

func (c corrupt) resembles(p Params) string {
	if p["checksum"] != checksumRight { // the receiver's kernel drops the packet
		return loss{}.Help().Name
	}
	return c.Help().Name
}

func (corrupt) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.Corrupt}
	var err error
	if f.Probability, err = p.probability("probability", 0); err != nil {
		return nil, err
	}
	switch p["checksum"] {
	case "", checksumWrong:
	case checksumRight:
		f.Unnoticed = true
	default:
		return nil, p.wrong("checksum", "wrong or right")
	}
	return each(targets, f, p)
}
