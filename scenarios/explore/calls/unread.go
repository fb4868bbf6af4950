package calls

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// emptyPacket is the size of a TCP packet without data, such as a keep-alive, in bytes.
const emptyPacket = 52

// maxGoodbye is the size of the message with which a client closes its connection to a database, in bytes.
const maxGoodbye = 5

// unreadSince returns the links between nodes that have carried data since a Snapshot, although their requests cannot
// be read. It also returns the advice for those that may use TLS.
func (s *sweeper) unreadSince(before telemetry.Snapshot) (links, advice []string) {
	name := func(l telemetry.Link) string { return fmt.Sprintf("%s → %s:%d", l.From, l.To, l.Port) }
	earlier := map[string]telemetry.Link{}
	for _, l := range before.Links {
		earlier[name(l)+l.Protocol] = l
	}

	for _, l := range s.seen.Last().Links {
		_, fromNode := s.baseline.nodes[l.From]
		_, toNode := s.baseline.nodes[l.To]
		switch {
		case !carriedRequests(earlier[name(l)+l.Protocol], l):
		case l.Requests == nil && s.hasRead(l):
		case l.Requests == nil && fromNode && toNode && l.Protocol == "tcp":
			// Such a link only gets figures, and with them the name of its protocol, after many requests.
			links = append(links, name(l)+" (tls or an unknown protocol)")
			advice = append(advice, "if "+name(l)+" uses TLS, "+reqkind.TurnOffTLS(l.Port))
		case l.Requests == nil, !reqkind.IsOpaque(l.Requests.Protocol):
		case l.Requests.Protocol == reqkind.TLS:
			links = append(links, name(l)+" (tls)")
			advice = append(advice, "to break the calls on "+name(l)+", "+reqkind.TurnOffTLS(l.Port))
		default:
			links = append(links, name(l)+" (unknown)")
		}
	}
	slices.Sort(links)
	slices.Sort(advice)
	return links, advice
}

// carriedRequests reports whether a link has done more between two Snapshots than to keep or close idle connections.
func carriedRequests(before, now telemetry.Link) bool {
	data := func(f telemetry.LinkFlow) int64 { return int64(f.Bytes) - emptyPacket*int64(f.Packets) }
	sent := data(now.Forward) - data(before.Forward)
	packets := int64(now.Forward.Packets) - int64(before.Forward.Packets)
	answered := data(now.Backward) > data(before.Backward)

	return sent > 0 && (answered || sent > maxGoodbye*packets)
}

// hasRead reports whether a request on a link has been readable during the sweep.
func (s *sweeper) hasRead(l telemetry.Link) bool {
	all, _ := s.exchangesSince(time.Time{}) // the runs report the error
	return slices.ContainsFunc(all, func(e telemetry.Exchange) bool {
		readable := !reqkind.IsOpaque(e.Protocol) && e.Operation != failedConnection
		return readable && e.From == l.From && e.To == l.To && e.Port == l.Port
	})
}
