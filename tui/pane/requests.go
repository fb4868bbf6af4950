package pane

import (
	"fmt"
	"math"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// requestFigure is one figure of the requests on a link, as a column of a table and as a part of a line.
type requestFigure struct {
	title, label string
	width, rank  int
	of           func(r *telemetry.Requests) piece // cell.Faint means that there is nothing to report
}

var nothing = say(cell.Faint, "-")

var requestFigures = []requestFigure{
	{"PROTOCOL", "", 10, 6, func(r *telemetry.Requests) piece { return say(cell.Role, r.Protocol) }},
	{"RATE", "", 7, 3, func(r *telemetry.Requests) piece {
		if r.Sampled > 0 {
			return say(cell.Plain, "~"+numfmt.Rate(r.Rate))
		}
		return say(cell.Plain, numfmt.Rate(r.Rate))
	}},
	{"ERRORS", "errors ", 6, 2, func(r *telemetry.Requests) piece {
		if r.ErrorRate == nil {
			return nothing
		}
		return alarming(*r.ErrorRate, numfmt.Percent)
	}},
	{"P50", "p50 ", 5, 9, func(r *telemetry.Requests) piece { return latency(r.Latency.P50) }},
	{"P99", "p99 ", 5, 4, func(r *telemetry.Requests) piece { return latency(r.Latency.P99) }},
	{"NO REPLY", "no reply ", 8, 7, func(r *telemetry.Requests) piece { return alarming(r.Unanswered, numfmt.Rate) }},
	{"WAIT", "waiting ", 4, 12, func(r *telemetry.Requests) piece {
		if r.Waiting == 0 {
			return say(cell.Faint, "0")
		}
		return say(cell.Plain, numfmt.Count(float64(r.Waiting)))
	}},
	{"CONNS", "connections ", 5, 10, func(r *telemetry.Requests) piece { return say(cell.Plain, numfmt.Count(float64(r.Connections))) }},
	{"RESETS", "resets ", 6, 11, func(r *telemetry.Requests) piece { return alarming(r.Resets, numfmt.Rate) }},
	{"LAST", "last ", 4, 8, func(r *telemetry.Requests) piece { return say(cell.Dim, numfmt.Duration(r.Period)) }},
}

func alarming(v float64, format func(float64) string) piece {
	if v > 0 {
		return loud(cell.Bad, format(v))
	}
	return say(cell.Faint, format(0))
}

func latency(seconds float64) piece {
	if seconds <= 0 {
		return nothing
	}
	return say(cell.Plain, numfmt.Seconds(seconds))
}

// requestColumns returns the columns for the requests on links.
func requestColumns(links []telemetry.Link) (out []column) {
	for _, f := range requestFigures {
		out = append(out, textColumn(f.title, f.width, f.rank, f.title != "PROTOCOL", func(i int) (string, cell.Style) {
			p := nothing
			if r := links[i].Requests; r != nil {
				p = f.of(r)
			}
			return p.text, p.style
		}))
	}
	return out
}

// requestWords returns the figures of a link that have something to report.
func requestWords(r *telemetry.Requests) (out []piece) {
	for _, f := range requestFigures {
		if p := f.of(r); p.style.FG != cell.Faint {
			out = append(out, say(cell.Dim, "  "+f.label), p)
		}
	}
	if r.Sampled > 0 {
		out = append(out, say(cell.Dim, "  estimated from "+numfmt.Percent(r.Sampled)+" of the connections"))
	}
	return out
}

// operationWords returns the topics and the most frequent operations of a link.
func operationWords(r *telemetry.Requests) (out []piece) {
	for _, t := range r.Topics {
		if t.Published != nil {
			out = append(out, say(cell.Role, "  to "+t.Name+" "), say(cell.Plain, numfmt.Rate(*t.Published)))
		}
		if t.Received != nil {
			out = append(out, say(cell.Role, "  from "+t.Name+" "), say(cell.Plain, numfmt.Rate(*t.Received)))
		}
		if t.Lag != nil {
			out = append(out, say(cell.Dim, " lag "+numfmt.Count(math.Max(float64(*t.Lag), 0))))
		}
	}
	for _, o := range r.Operations {
		out = append(out, say(cell.Title, "  "+o.Name+" "), say(cell.Dim, numfmt.Rate(o.Rate)))
		if o.ErrorRate > 0 {
			out = append(out, say(cell.Bad, " ✗ "+numfmt.Percent(o.ErrorRate)))
		}
	}
	return out
}

// linkName returns a link as seen from one of its ends.
func linkName(l telemetry.Link, from string) string {
	switch {
	case l.To == from && l.Port != 0:
		return fmt.Sprintf("← %s on :%d", l.From, l.Port)
	case l.To == from:
		return "← " + l.From
	case l.Port != 0:
		return fmt.Sprintf("→ %s:%d", l.To, l.Port)
	}
	return "→ " + l.To
}
