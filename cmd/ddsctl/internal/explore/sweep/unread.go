package sweep

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/requests/opaque"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// emptyPacket is the size of a TCP packet without data, such as a keep-alive, in bytes.
const emptyPacket = 52

// unreadSince returns the links between nodes that have carried data since a Snapshot, although their requests cannot
// be read. It also returns the advice for those that may use TLS.
func (s *sweeper) unreadSince(before telemetry.Snapshot) (links, advice []string) {
	name := func(l telemetry.Link) string { return fmt.Sprintf("%s → %s:%d", l.From, l.To, l.Port) }
	data := func(l telemetry.Link) int64 { return int64(l.Forward.Bytes) - emptyPacket*int64(l.Forward.Packets) }
	earlier := map[string]int64{}
	for _, l := range before.Links {
		earlier[name(l)+l.Protocol] = data(l)
	}
	for _, l := range s.seen.Last().Links {
		_, fromNode := s.baseline.nodes[l.From]
		_, toNode := s.baseline.nodes[l.To]
		switch {
		case data(l) <= earlier[name(l)+l.Protocol]:
		case l.Requests == nil && fromNode && toNode && l.Protocol == "tcp":
			// Such a link only gets figures, and with them the name of its protocol, after many requests.
			links = append(links, name(l)+" (tls or an unknown protocol)")
			advice = append(advice, "if "+name(l)+" uses TLS, "+opaque.TurnOffTLS(l.Port))
		case l.Requests == nil, !opaque.Is(l.Requests.Protocol):
		case l.Requests.Protocol == opaque.TLS:
			links = append(links, name(l)+" (tls)")
			advice = append(advice, "to break the calls on "+name(l)+", "+opaque.TurnOffTLS(l.Port))
		default:
			links = append(links, name(l)+" (unknown)")
		}
	}
	slices.Sort(links)
	slices.Sort(advice)
	return links, advice
}
