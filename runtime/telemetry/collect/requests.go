package collect

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
)

// A requestStream contains what one helper has reported about requests.
type requestStream struct {
	reports []linkreport.Report // since the previous Snapshot
	at      time.Time           // of the last report; zero before the first one
	sampled float64             // the smallest share of the connections that is read on a link, or 0 for all
	lost    string              // why the stream is not open
}

const (
	// requestsAgainAfter is the pause before a helper that could not read packets is asked again.
	requestsAgainAfter = 5 * time.Second
	// maxReports limits the memory if nothing takes the Snapshots. Beyond it, the oldest reports are dropped.
	maxReports = 240
)

// expectRequests adds the stream of a helper, which Snapshots list as not read yet until its first report.
func (l *latest) expectRequests(node string) (s *requestStream, remove func()) {
	s = &requestStream{}
	l.set(func() { l.requests[node] = s })
	return s, func() {
		l.set(func() {
			if l.requests[node] == s {
				delete(l.requests, node)
			}
		})
	}
}

// keepRequests feeds the reports of one helper into the Snapshots until ctx is done. The helper reads packets only
// during this time. node is "" for the lab's wire, and otherwise the node whose network namespace the helper reads. A
// failure is only reported as a Source, so the connection's other streams go on.
func (c *collector) keepRequests(ctx context.Context, node string, s *requestStream, connection probe.Streamer) {
	for ctx.Err() == nil {
		ask := linkreport.Ask{Interval: c.options.Interval, Tap: c.tap(node), Routes: c.routes(node)}
		err := c.readRequests(ctx, s, connection, ask)
		c.latest.set(func() { s.lost = wordsOf(err) })
		pause(ctx, requestsAgainAfter, nil)
	}
}

// routes returns the routes for the helper that reads a node's namespace, or for the wire if node is "". Within a
// namespace, a helper does not know the names of the ends.
func (c *collector) routes(node string) []telemetry.Route {
	if node == "" {
		return c.options.Routes
	}
	var within []telemetry.Route
	for _, route := range c.options.Routes {
		if route.Reaches(node) {
			route.To = nil
			within = append(within, route)
		}
	}
	return within
}

func (c *collector) readRequests(
	ctx context.Context, s *requestStream, helper probe.Streamer, ask linkreport.Ask,
) error {
	var clock remoteClock
	for item, err := range helper.Stream(ctx, linkreport.Method, ask) {
		if err != nil {
			return err
		}
		var report linkreport.Report
		if err := json.Unmarshal(item, &report); err != nil {
			return fmt.Errorf("requests: %w", err)
		}
		report.Ahead = clock.ahead(report.Time)
		sampled := 0.0
		for _, l := range report.Links {
			if l.Sampled > 0 && (sampled == 0 || l.Sampled < sampled) {
				sampled = l.Sampled
			}
		}
		c.latest.set(func() {
			s.reports = append(s.reports[max(0, len(s.reports)+1-maxReports):], report)
			s.at, s.sampled, s.lost = time.Now(), sampled, ""
		})
	}
	return nil
}

// takeRequests returns the new reports of each stream that is being read, and the state of all streams. A stream that has
// not reported since the given time does not count as being read. The caller holds the lock.
func (l *latest) takeRequests(since time.Time) (map[string][]linkreport.Report, []telemetry.Source) {
	reports := map[string][]linkreport.Report{}
	var sources []telemetry.Source
	if l.requests[""] == nil && l.sources[sourceWire].State == stateAbsent {
		sources = append(sources, telemetry.Source{Name: sourceRequests, State: stateAbsent, Text: "they are read by the wire helper"})
	}
	for node, s := range l.requests {
		source := telemetry.Source{Name: sourceRequests, Node: node, State: stateAbsent, Text: s.lost}
		switch {
		case s.lost != "", s.at.IsZero():
		case s.at.Before(since):
			source.Text = "the helper is not responding"
		case s.sampled > 0:
			source.State, source.Text = stateDegraded, fmt.Sprintf("heavy load: estimated from %.3g%% of the connections", 100*s.sampled)
		default:
			source.State = stateOK
		}
		if source.State != stateAbsent || len(s.reports) > 0 {
			reports[node], s.reports = s.reports, nil
		}
		sources = append(sources, source)
	}
	return reports, sources
}
