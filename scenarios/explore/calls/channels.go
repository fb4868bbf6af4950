package calls

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// runWithNames runs an action without a fault. HTTP/2 sends the name of a request only once for each connection, so
// channels that were open before are made to reconnect, and the action is run again.
func (s *sweeper) runWithNames(ctx context.Context, a Action) (run, error) {
	for {
		r := s.play(ctx, plan{steps: a.prepared(a.steps(firstTimeout)), quiet: 2 * s.quiet})
		links := s.unnamedLinks(r)
		if len(links) == 0 || len(r.violations) > 0 || ctx.Err() != nil {
			return r, nil
		}
		s.reconnected = append(s.reconnected, links...)
		steps := append([]step.Step{{Inject: reqkind.ReconnectFault(links...)}}, a.steps(firstTimeout)...)
		// If that fails, the calls stay unnamed, and the result reports that.
		s.noteStrays(s.play(ctx, plan{steps: steps, quiet: s.quiet, keepsFaults: true}).violations)
		if err := s.watchAtRest(ctx); err != nil { // calls in the background have got their names, too
			return r, err
		}
	}
}

// unnamedLinks returns the links on which a run has seen a request of HTTP/2 without a name, except those that have
// reconnected already.
func (s *sweeper) unnamedLinks(r run) (links []string) {
	all, _ := s.exchangesSince(r.start) // the run has the error
	for _, e := range all {
		link := s.baseline.service(e.From) + "->" + s.baseline.service(e.To)
		nameless := reqkind.NeedsReconnect(e.Operation) && (e.Protocol == "http2" || e.Protocol == "grpc")
		if nameless && !slices.Contains(links, link) && !slices.Contains(s.reconnected, link) {
			links = append(links, link)
		}
	}
	return links
}
