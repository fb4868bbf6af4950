// Package sequence draws calls between nodes as a sequence diagram: on a canvas, as SVG and as Mermaid. A diagram shows
// the order of requests and responses. It never claims that one of them caused another.
//
// All texts can come from untrusted sources, and stay text in every format.
package sequence

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// Diagram contains calls and marks in any order.
type Diagram struct {
	Title string
	Calls []Call
	Marks []Mark
	// Fold draws calls that repeat as one arrow with their number, and many replicas as one column. The arrow of the
	// requests is at the time of the first one, and that of the responses at the time of the last one. Calls are not
	// folded across a Mark.
	Fold bool
}

// Call is a request with its response.
type Call struct {
	From, To          string
	Start             time.Time
	Duration          time.Duration
	Request, Response string
	Failed            bool
	Unanswered        bool // the caller gave up, or lost its connection
}

// Mark is something that concerns all nodes, such as a fault. One that is older than all calls is drawn without a time.
type Mark struct {
	Time time.Time
	Text string
}

type kind int

const (
	mark kind = iota
	request
	response
	failure
	silence
)

// row is an arrow from one column to another, or a mark.
type row struct {
	kind     kind
	at       time.Time
	time     string // since the first request
	from, to int
	text     string
}

// plan is what all formats draw.
type plan struct {
	title   string
	columns []string
	rows    []row
}

// maxColumns is the number of columns above which Fold joins replicas.
const maxColumns = 9

var replicaNumber = lazyre.New(`-[0-9]+$`)

// columns returns the names of the columns in the order of their first calls, and the column of each node. Replicas
// stand together in the order of their numbers.
func (d Diagram) columns(calls []Call) (names []string, of map[string]int) {
	var services []string
	replicas, of := map[string][]string{}, map[string]int{}
	for _, c := range calls {
		for _, node := range [...]string{c.From, c.To} {
			if _, known := of[node]; known {
				continue
			}
			service := replicaNumber.ReplaceAllString(node, "")
			if replicas[service] == nil {
				services = append(services, service)
			}
			replicas[service], of[node] = append(replicas[service], node), 0
		}
	}
	for _, service := range services {
		nodes := replicas[service]
		slices.SortFunc(nodes, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
		joined := d.Fold && len(of) > maxColumns && len(nodes) > 2
		if joined {
			names = append(names, fmt.Sprintf("%s ×%d", cell.Sanitize(service), len(nodes)))
		}
		for _, node := range nodes {
			if !joined {
				names = append(names, cell.Sanitize(node))
			}
			of[node] = len(names) - 1
		}
	}
	return names, of
}

// arrow identifies the requests or responses that share a row.
type arrow struct {
	kind              kind
	from, to          int
	request, response string
	part              int // the number of earlier marks, or the number of the call if nothing is folded
}

// bundle summarizes the requests or responses of an arrow.
type bundle struct {
	arrow
	at                time.Time
	count             int
	shortest, longest time.Duration
}

func (d Diagram) plan() plan {
	calls := slices.Clone(d.Calls)
	slices.SortStableFunc(calls, func(a, b Call) int { return a.Start.Compare(b.Start) })
	names, column := d.columns(calls)
	p := plan{title: cell.Sanitize(d.Title), columns: names}
	if len(calls) == 0 {
		return p
	}
	var bundles []*bundle
	known := map[arrow]*bundle{}
	add := func(a arrow, at time.Time, d time.Duration) {
		b := known[a]
		if b == nil {
			b = &bundle{arrow: a, at: at, shortest: d}
			known[a], bundles = b, append(bundles, b)
		}
		if a.kind != request && at.After(b.at) {
			b.at = at
		}
		b.count, b.shortest, b.longest = b.count+1, min(b.shortest, d), max(b.longest, d)
	}
	// A response names its request if the link has different ones that are folded, or open at the same time.
	operation, busyUntil, mixed := map[[2]int]string{}, map[[2]int]time.Time{}, map[[2]int]bool{} // by link
	for i, c := range calls {
		from, to, part := column[c.From], column[c.To], i
		link := [2]int{from, to}
		if before, ok := operation[link]; ok && before != c.Request && (d.Fold || c.Start.Before(busyUntil[link])) {
			mixed[link] = true
		}
		operation[link] = c.Request
		if end := c.Start.Add(c.Duration); end.After(busyUntil[link]) {
			busyUntil[link] = end
		}
		if d.Fold {
			part = d.marksUntil(c.Start)
		}
		add(arrow{request, from, to, c.Request, "", part}, c.Start, 0)
		add(arrow{c.ending(), to, from, c.Request, c.Response, part}, c.Start.Add(max(c.Duration, 0)), c.Duration)
	}
	for _, m := range d.Marks {
		p.rows = append(p.rows, row{kind: mark, at: m.Time, text: cell.Sanitize(m.Text)})
	}
	for _, b := range bundles {
		text := b.label()
		if b.kind != request && mixed[[2]int{b.to, b.from}] {
			text += " (" + b.request + ")"
		}
		p.rows = append(p.rows, row{kind: b.kind, at: b.at, from: b.from, to: b.to, text: cell.Sanitize(text)})
	}
	slices.SortStableFunc(p.rows, func(a, b row) int { return a.at.Compare(b.at) })
	for i, r := range p.rows {
		if since := r.at.Sub(calls[0].Start); since >= 0 {
			if since < time.Microsecond { // callers add a nanosecond to put rows in order
				since = 0
			}
			p.rows[i].time = numfmt.PreciseSeconds(since.Seconds())
		}
	}
	return p
}

func (d Diagram) marksUntil(t time.Time) (n int) {
	for _, m := range d.Marks {
		if !m.Time.After(t) {
			n++
		}
	}
	return n
}

func (c Call) ending() kind {
	switch {
	case c.Unanswered:
		return silence
	case c.Failed:
		return failure
	}
	return response
}

// label starts with the number, which a narrow column must not cut off.
func (b bundle) label() string {
	text := b.request
	if b.kind != request {
		text = b.response
	}
	if b.longest > 0 { // otherwise only the moment of the call is known
		text += " " + numfmt.Seconds(b.shortest.Seconds())
		if longest := numfmt.Seconds(b.longest.Seconds()); longest != numfmt.Seconds(b.shortest.Seconds()) {
			text += "–" + longest
		}
	}
	if b.kind == failure { // a word, because ✗ looks like the × of the number
		text = "failed " + text
	}
	if b.count > 1 {
		text = fmt.Sprintf("×%d %s", b.count, text)
	}
	return text
}
