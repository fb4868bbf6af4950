package fault

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// onNetwork is the parameter that every link fault has.
var onNetwork = Param{Name: "network", Usage: "only on this network, such as back", FaultEach: true}

// selecting are the parameters that limit a link fault to some packets. selection reads them.
var selecting = []Param{
	onNetwork,
	{Name: "port", Usage: "only packets from or to this port, such as 6379 or 80,443", List: true},
	{Name: "connections", Usage: "only this share of the connections, such as 20%"},
	{Name: "first", Usage: "only the first N connections that are opened from now on: later ones succeed"},
	{Name: "after", Usage: "only after a connection has transferred this much, such as 64k"},
}

// withSelection returns a kind's own parameters and those that limit it to some packets.
func withSelection(own ...Param) []Param { return append(own, selecting...) }

func (p Params) selection() (s wire.Selection, err error) {
	s.Network = strings.TrimSpace(p["network"])
	for text := range strings.SplitSeq(p["port"], ",") {
		if p["port"] == "" {
			break
		}
		port, err := strconv.ParseUint(strings.TrimSpace(text), 10, 16)
		if err != nil || port == 0 {
			return s, p.wrong("port", "a port such as 6379, or a list such as 80,443")
		}
		if !slices.Contains(s.Ports, uint16(port)) {
			s.Ports = append(s.Ports, uint16(port))
		}
	}
	if s.Connections, err = p.probability("connections", 0); err != nil {
		return s, fmt.Errorf("connections %q is not a share above 0 and at most 1, such as 20%% or 0.2", p["connections"])
	}
	if text := p["first"]; text != "" {
		if s.First, err = strconv.Atoi(text); err != nil || s.First <= 0 {
			return s, p.wrong("first", "a number of connections, such as 3")
		}
	}
	s.After, err = p.bytes("after", 0)
	return s, err
}
