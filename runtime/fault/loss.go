package fault

import (
	"strconv"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// loss drops packets at random.
type loss struct{}

func (loss) Help() Help {
	return Help{Name: "loss", On: OnLinks, Summary: "drop packets on a link at random",
		Params: withSelection(
			Param{Name: "probability", Usage: "probability for each packet, such as 10% or 0.1", Required: true},
			Param{Name: "burst", Usage: "mean number of packets lost in a row, such as 5 (default: each packet is lost independently)"},
		),
		Presets: [][]string{{"--probability", "10%"}, {"--probability", "50%"}},
		Example: "loss 'client->twemproxy' --probability 10%"}
}

func (loss) Traits() Traits { return Traits{Scope: ScopePackets, Effect: "packets LINK get lost"} }

func (loss) Faults(targets []string, p Params) ([]wire.Fault, error) {
	f := wire.Fault{Kind: wire.Loss}
	var err error
	if f.Probability, err = p.probability("probability", 0); err != nil {
		return nil, err
	}
	if text := p["burst"]; text != "" {
		if f.Burst, err = strconv.ParseFloat(text, 64); err != nil || !(f.Burst >= 1) {
			return nil, p.wrong("burst", "a number of packets, such as 5")
		}
	}
	return each(targets, f, p)
}
