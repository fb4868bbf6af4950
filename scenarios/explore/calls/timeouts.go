package calls

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file decides which calls hang, to show a missing timeout.

// Reasons why a call is not tested for a missing timeout.
const (
	waitsByDesign = "database drivers and proxies usually wait for a required call"
	notAwaited    = "the user does not wait for a late response"
	waitsForWork  = "a poll waits for work"
	needsRestart  = "only the first user after a start causes the call"
)

// skipsHang reports whether a try is a hang that is left out. why is "" if a late response has shown the timeout.
func (s *sweeper) skipsHang(t Try) (skips bool, why string) {
	if !t.kind.endless || s.earlier.judged(t) != nil {
		return false, ""
	}

	k := s.knownAbout(t)
	switch gaveUp := k.gaveUpWithin(s.options.Hold); {
	case gaveUp && (k.abandoned || k.held.Late || k.held.Failed()):
		return true, ""
	case gaveUp:
		return true, notAwaited
	case k.fallback == nil && (t.Call.toStore() || s.isProxy(t.Call.From)):
		return true, waitsByDesign
	}
	return false, ""
}

func (s *sweeper) isProxy(service string) bool {
	proxies := []string{"nginx", "httpd", "haproxy", "varnish", "caddy", "envoy", "traefik"}
	return slices.ContainsFunc(s.seen.Last().Nodes, func(n telemetry.Node) bool {
		return n.Service == service && slices.Contains(proxies, n.Kind)
	})
}
