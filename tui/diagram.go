package tui

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"charm.land/bubbles/v2/key"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// diagram is the state of the page with the sequence diagram. It holds still: it shows the trace or the time of one
// request, and changes only while requests of that time are still ending.
type diagram struct {
	sequence.Diagram
	anchor  *telemetry.Exchange // nil until one is chosen
	built   time.Time           // the moment at which Diagram was built
	missing string              // why requests are missing
	flipped bool                // the user has folded or unfolded it
	origin  page                // from which it was opened
}

const (
	// reach is how far the diagram looks for requests before and after its own.
	reach = 30 * time.Second
	// candidates is the number of recent requests among which the diagram chooses.
	candidates = 40
)

func endOf(e telemetry.Exchange) time.Time { return e.Time.Add(e.Duration) }

// between returns the Snapshots of a period, up to the moment on display.
func (m *Model) between(from, to time.Time) []telemetry.Snapshot {
	shown := m.timeline.shown
	index := func(t time.Time) int {
		i, _ := slices.BinarySearchFunc(shown, t, func(s telemetry.Snapshot, t time.Time) int { return s.Time.Compare(t) })
		return i
	}
	first := index(from)
	return shown[first:min(max(index(to), first)+1, len(shown))]
}

func (m *Model) exchangesOf(snapshots []telemetry.Snapshot) (all []telemetry.Exchange) {
	for _, s := range snapshots {
		all = append(all, m.timeline.archive.Requests(s)...)
	}
	return all
}

// outermost returns the request that the caller of e was serving at the time, and so on upwards. That only widens the
// period: it need not be the cause of e.
func outermost(all []telemetry.Exchange, e telemetry.Exchange) telemetry.Exchange {
	for {
		var outer *telemetry.Exchange
		for i := range all {
			if o := &all[i]; o.To == e.From && o.Time.Before(e.Time) && !endOf(*o).Before(endOf(e)) && !o.Blocking &&
				(outer == nil || o.Time.After(outer.Time)) && !topology.IsChatter(o.Operation) {
				outer = o
			}
		}
		if outer == nil {
			return e
		}
		e = *outer
	}
}

// around returns the requests with the trace ID of e or, if it has none, those that were sent while it was under way.
func around(all []telemetry.Exchange, e telemetry.Exchange) (found []telemetry.Exchange) {
	end := endOf(e)
	for _, o := range all {
		if e.Trace != "" && o.Trace == e.Trace || e.Trace == "" && !o.Time.Before(e.Time) && !o.Time.After(end) {
			found = append(found, o)
		}
	}
	return found
}

// telling returns the recent request that makes the best diagram: the one with the largest trace or, without traces,
// the one during which most links were used, preferably a failed one, and with the fewest other requests.
func (m *Model) telling() *telemetry.Exchange {
	all, selects := m.exchangesOf(m.between(m.last.Time.Add(-reach/3), m.last.Time)), m.requests.selects()
	if !slices.ContainsFunc(all, selects) {
		for _, s := range slices.Backward(m.timeline.shown) {
			if len(m.timeline.archive.Select(s, selects)) > 0 {
				all = m.exchangesOf(m.between(s.Time.Add(-reach), s.Time.Add(reach)))
				break
			}
		}
	}
	traces, called := map[string]int{}, map[string]bool{}
	for _, e := range all {
		called[e.To] = called[e.To] || e.From != "host" && !topology.IsChatter(e.Operation)
		if e.Trace != "" {
			traces[e.Trace]++
		}
	}
	list := slices.DeleteFunc(slices.Clone(all), func(e telemetry.Exchange) bool { return !selects(e) })
	prefer := func(good func(telemetry.Exchange) bool) {
		if slices.ContainsFunc(list, good) {
			list = slices.DeleteFunc(list, func(e telemetry.Exchange) bool { return !good(e) })
		}
	}
	prefer(func(e telemetry.Exchange) bool { return !e.Blocking && !topology.IsChatter(e.Operation) })
	prefer(func(e telemetry.Exchange) bool { return traces[e.Trace] > 1 })
	if len(list) == 0 {
		return nil
	}
	if traces[list[0].Trace] > 1 {
		return m.largestTrace(all, list, traces)
	}
	prefer(func(e telemetry.Exchange) bool { return !called[e.From] })
	prefer(func(e telemetry.Exchange) bool { return endOf(e).Add(e.Duration).Before(m.last.Time) }) // the others have ended, too
	var best telemetry.Exchange
	var bestScore []int
	for _, e := range tail(list, candidates) {
		found, links := around(all, outermost(all, e)), map[[2]string]bool{}
		for _, o := range found {
			links[[2]string{o.From, o.To}] = true
		}
		if score := []int{len(links), number(e.Failed), -len(found)}; slices.Compare(score, bestScore) >= 0 {
			best, bestScore = e, score
		}
	}
	return &best
}

// largestTrace returns the newest request of the list whose trace has the most requests. It avoids traces during which a
// fault begins or ends, because the mark would split their arrows.
func (m *Model) largestTrace(all, list []telemetry.Exchange, sizes map[string]int) *telemetry.Exchange {
	split := map[string]bool{}
	for _, e := range all {
		during := func(t time.Time) bool { return t.After(e.Time) && t.Before(endOf(e)) }
		if slices.ContainsFunc(m.history.Faults, func(f history.Span) bool { return during(f.Start) || during(f.End) }) {
			split[e.Trace] = true
		}
	}
	slices.Reverse(list)
	best := slices.MaxFunc(list, func(a, b telemetry.Exchange) int {
		return cmp.Or(sizes[a.Trace]-sizes[b.Trace], number(split[b.Trace])-number(split[a.Trace]), number(a.Failed)-number(b.Failed))
	})
	return &best
}

func number(b bool) int {
	if b {
		return 1
	}
	return 0
}

// buildDiagram brings the diagram up to date.
func (m *Model) buildDiagram() {
	d := &m.diagram
	if d.built.Equal(m.last.Time) || d.anchor != nil && d.built.After(endOf(*d.anchor).Add(reach)) {
		return
	}
	d.built = m.last.Time
	if d.anchor == nil {
		d.anchor, m.scroll[pageSequence] = m.telling(), pane.Scroll{}
	}
	if d.anchor == nil {
		return
	}
	e := *d.anchor
	all := m.exchangesOf(m.between(e.Time.Add(-reach), endOf(e).Add(reach)))
	if e.Trace == "" {
		e = outermost(all, e)
		e.Trace = ""
	}
	found := around(all, e)
	if len(found) == 0 { // its Snapshot has been dropped
		found = append(found, e)
	}
	first := slices.MinFunc(found, func(a, b telemetry.Exchange) int { return a.Time.Compare(b.Time) }).Time
	clock := first.In(m.last.Time.Location()).Format("15:04:05.000")
	title := fmt.Sprintf("all requests in the %s from %s", figure.Seconds(e.Duration.Seconds()), clock)
	if e.Trace != "" {
		title = fmt.Sprintf("trace %s from %s", cell.Head(cell.Sanitize(e.Trace), 32), clock)
	}
	d.Diagram = pane.Sequence(title, found, m.history.Faults)
	d.Fold, d.missing = d.Fold != d.flipped, m.missingRequests(m.between(first, endOf(e)))
}

// diagramKey handles the keys of the diagram.
func (m *Model) diagramKey(k tea.KeyPressMsg) (tea.Cmd, bool) {
	m.buildDiagram()
	d := &m.diagram
	switch {
	case key.Matches(k, keyFold.Binding):
		d.flipped, d.Fold = !d.flipped, !d.Fold
	case key.Matches(k, keyEnter.Binding):
		*d = diagram{origin: d.origin}
	case key.Matches(k, keyVector.Binding) && d.anchor == nil:
		m.acts.note = "there is no diagram to save"
	case key.Matches(k, keyVector.Binding):
		svg, mermaid := m.save("-sequence.svg", d.SVG), m.save("-sequence.mmd", d.Mermaid)
		return func() tea.Msg {
			first, second := svg().(shotMsg), mermaid().(shotMsg)
			return shotMsg{first.path + " and .mmd (Mermaid)", cmp.Or(first.err, second.err)}
		}, true
	default:
		return nil, false
	}
	return nil, true
}

func (m *Model) drawDiagram(framed func(title, right string) cell.Region) {
	m.buildDiagram()
	d, s := &m.diagram, &m.scroll[pageSequence]
	if d.anchor == nil {
		box := framed("sequence", "")
		box.Text(1, 0, cmp.Or(m.last.RequestsMissing(), m.noRequests()), cell.In(cell.Dim), box.W-2)
		return
	}
	right := "in order of time, not of cause"
	if d.anchor.Trace != "" {
		right = "related by their trace ID"
	}
	box := framed(d.Title, right)
	if d.missing != "" {
		box.Text(1, box.H-1, d.missing, cell.In(cell.Warn), box.W-2)
		box = box.Sub(0, 0, box.W, box.H-1)
	}
	maxLeft, maxTop := d.Draw(box, s.Side, s.Back)
	s.Side, s.Back = min(s.Side, maxLeft), min(s.Back, maxTop)
	if s.Back < maxTop {
		box.Text(0, box.H-1, fmt.Sprintf("↓ %-6s", figure.Count(float64(maxTop-s.Back))), cell.In(cell.Warn).With(cell.Bold), box.W)
	}
	if s.Side < maxLeft {
		box.Text(0, 0, "more →", cell.In(cell.Warn).With(cell.Bold), box.W)
	}
	m.hittable(box, nil, scrolls(s, false))
}
