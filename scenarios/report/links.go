package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// linksView is the table of the requests on links, with one row per link and phase.
type linksView struct {
	Rows    []linkRow
	Omitted int // links with fewer failures and requests than those in Rows
}

// linkRow has a Link only in the first phase of each link.
type linkRow struct{ Link, Protocol, Phase, Rate, Errors, P99 string }

// linksOf measures the links with the most failures, and then the busiest ones, in the same way as expectations do.
func linksOf(r record.Record) linksView {
	sums, protocols := map[layout.Edge]telemetry.Counts{}, map[layout.Edge]string{}
	for _, s := range r.Snapshots {
		for _, l := range s.Links {
			if q := l.Requests; q != nil {
				e := layout.Edge{From: l.From, To: l.To}
				sums[e] = telemetry.Counts{Sent: sums[e].Sent + q.Latest.Sent, Failed: sums[e].Failed + q.Latest.Failed}
				protocols[e] = q.Protocol
			}
		}
	}
	links := slices.SortedFunc(maps.Keys(sums), func(a, b layout.Edge) int {
		return cmp.Or(cmp.Compare(sums[b].Failed, sums[a].Failed), cmp.Compare(sums[b].Sent, sums[a].Sent),
			cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	phases := r.Phases
	if len(phases) == 0 {
		phases = []record.Phase{{Name: "whole run", End: r.Duration()}}
	}
	v := linksView{Omitted: max(0, len(links)-shown)}
	for _, e := range links[:len(links)-v.Omitted] {
		for i, p := range phases {
			run := expect.Run{Start: r.Start.Add(p.Start), End: r.Start.Add(p.End), Snapshots: r.Snapshots}
			row := linkRow{Phase: p.Name, Rate: onLink("rate", e, run), Errors: onLink("errors", e, run), P99: onLink("p99", e, run)}
			if i == 0 {
				row.Link, row.Protocol = e.From+" → "+e.To, protocols[e]
			}
			v.Rows = append(v.Rows, row)
		}
	}
	return v
}

// onLink formats a metric of a link, or returns a dash if it was not measured.
func onLink(metric string, e layout.Edge, run expect.Run) string {
	if value, err := expect.CompileValue(fmt.Sprintf("%s{from=%s,to=%s}", metric, e.From, e.To)); err == nil {
		if v, ok := value.Measure(run); ok {
			return unitOf(value.Dimension())(v)
		}
	}
	return "–"
}

// Requests reports whether one of the runs has requests on links.
func (v pageView) Requests() bool {
	return slices.ContainsFunc(v.Runs, func(r runView) bool { return len(r.Links.Rows) > 0 })
}
