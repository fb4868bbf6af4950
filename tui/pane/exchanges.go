package pane

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// RequestRow is a row in the list of requests.
type RequestRow struct {
	telemetry.Exchange
	// Fault is the beginning or the end of a fault. If it is set, the Exchange has only a Time.
	Fault string
}

// Requests draws single requests, with the newest at the bottom.
func Requests(r cell.Region, rows []RequestRow, scroll *Scroll) {
	from, to, status := 4, 2, 6
	for _, row := range rows {
		from, to, status = max(from, cell.Width(row.From)), max(to, cell.Width(row.To)), max(status, cell.Width(row.Status)+2)
	}
	operationOf := func(e RequestRow) string { return markedOperation(e.Exchange) }
	operation := min(widest(rows, "OPERATION", operationOf), max(r.W/3, 9), 44)
	const timeAndDuration = 32 // with the gaps between all columns
	room := r.W - timeAndDuration - min(status, 16)
	from, to = share(from, to, max(room-operation, r.W*2/5))
	operation = max(operation, min(room-from-to, r.W/3, 44)) // so that the columns do not move with each request
	text := func(title string, width, rank int, ink cell.Ink, value func(RequestRow) string) column {
		return textColumn(title, width, rank, title == "DURATION", func(i int) (string, cell.Style) {
			switch {
			case rows[i].Fault != "" && title != "TIME":
				return "", cell.Style{}
			case rows[i].Failed && ink == cell.Good:
				return "✗ " + value(rows[i]), cell.In(cell.Bad).With(cell.Bold)
			}
			return value(rows[i]), cell.In(ink)
		})
	}
	columns := []column{
		text("TIME", 12, 5, cell.Dim, func(e RequestRow) string { return e.Time.Format("15:04:05.000") }),
		text("FROM", from, 4, cell.Title, func(e RequestRow) string { return cell.Middle(e.From, from) }),
		text("TO", to, 3, cell.Title, func(e RequestRow) string { return cell.Middle(e.To, to) }),
		text("STATUS", min(status, 16), 1, cell.Good, func(e RequestRow) string { return e.Status }),
		text("DURATION", 8, 2, cell.Plain, func(e RequestRow) string { return numfmt.Seconds(e.Duration.Seconds()) }),
		text("TRACE", 8, 6, cell.Dim, func(e RequestRow) string { return cell.Head(e.Trace, 8) }),
	}
	if !slices.ContainsFunc(rows, func(e RequestRow) bool { return e.Trace != "" }) {
		columns = columns[:len(columns)-1]
	}
	columns = slices.Insert(columns, 3, text("OPERATION", operation, 0, cell.Plain, operationOf))
	first := tailTable(r, columns, len(rows), scroll)
	for y, row := range rows[first:min(first+max(r.H-1, 0), len(rows))] {
		if row.Fault != "" {
			x := columns[0].width + 3
			r.Tint(x, y+1, r.W-x-1, 1, cell.Band)
			r.Text(x, y+1, "↯ "+row.Fault, cell.In(cell.Bad).With(cell.Bold), r.W-x-1)
		}
	}
}

// markedOperation returns the operation of a request, and the action of the fault that hit it.
func markedOperation(e telemetry.Exchange) string {
	if e.Fault == "" {
		return e.Operation
	}
	return "↯ " + e.Operation + " (" + e.Fault + ")"
}

// maxUnfolded is the number of requests that fit a usual terminal together with their responses.
const maxUnfolded = 14

// Sequence returns the diagram of requests, with the faults that were active meanwhile. It leaves out health checks
// unless there are no others, and folds a long diagram.
func Sequence(title string, exchanges []telemetry.Exchange, faults []history.Span) sequence.Diagram {
	d := sequence.Diagram{Title: title}
	chatter := func(e telemetry.Exchange) bool { return topology.IsChatter(e.Operation) }
	if rest := slices.DeleteFunc(slices.Clone(exchanges), chatter); len(rest) > 0 && len(rest) < len(exchanges) {
		d.Title += fmt.Sprintf(" (health checks left out: %d)", len(exchanges)-len(rest))
		exchanges = rest
	}
	var first, last time.Time
	for i, e := range exchanges {
		d.Calls = append(d.Calls, sequence.Call{
			From: e.From, To: e.To, Start: e.Time, Duration: e.Duration, Request: markedOperation(e),
			Response: e.Status, Failed: e.Failed, Unanswered: e.Status == telemetry.StatusUnanswered,
		})
		if i == 0 || e.Time.Before(first) {
			first = e.Time
		}
		if end := e.Time.Add(e.Duration); end.After(last) {
			last = end
		}
	}
	d.Fold = len(d.Calls) > maxUnfolded
	for _, f := range faults {
		if f.Start.After(last) || !f.End.IsZero() && f.End.Before(first) {
			continue
		}
		name, verb := strings.TrimSpace(f.Kind+" "+f.Target+" "+f.Detail), " begins"
		if f.Start.Before(first) {
			verb = " is active"
		}
		d.Marks = append(d.Marks, sequence.Mark{Time: f.Start, Text: name + verb})
		if !f.End.IsZero() && !f.End.After(last) {
			d.Marks = append(d.Marks, sequence.Mark{Time: f.End, Text: name + " ends"})
		}
	}
	return d
}
