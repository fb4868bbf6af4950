package tui

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"charm.land/bubbles/v2/key"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// selection is what the list of requests is limited to.
type selection struct {
	node     string // at either end
	from, to string // a link of that node
	failed   bool
	slower   time.Duration
	text     string
}

// requestList is the state of the page with the requests.
type requestList struct {
	selection
	origin page // from which it was opened
	rows   []pane.RequestRow
	rowsOf selection
}

// keptRequests is the number of rows in the list.
const keptRequests = 1000

// slowLimits are the durations that keySlow switches between.
var slowLimits = []time.Duration{0, 10 * time.Millisecond, 100 * time.Millisecond, time.Second}

// selects returns a function that reports whether a request is selected.
func (s selection) selects() func(telemetry.Exchange) bool {
	tap := telemetry.Tap{From: strings.Fields(s.from), To: strings.Fields(s.to), Nodes: strings.Fields(s.node), Failed: s.failed, Slower: s.slower}
	text := strings.ToLower(s.text)
	return func(e telemetry.Exchange) bool {
		return tap.Selects(e) && (text == "" || strings.Contains(strings.ToLower(e.From+" "+e.To+" "+e.Operation+" "+e.Status+" "+e.Trace), text))
	}
}

// target returns the link or the node as `ddsctl tap` takes it, or "".
func (s selection) target() string {
	if s.from != "" {
		return s.from + "->" + s.to
	}
	return s.node
}

func (s selection) title() string {
	title := "requests"
	if s.failed {
		title = "failed requests"
	}
	if s.target() != "" {
		title += " of " + s.target()
	}
	if s.slower > 0 {
		title += " that took " + figure.Seconds(s.slower.Seconds()) + " or more"
	}
	return title
}

// openRequests opens the list or the diagram. From other pages, it selects the marked link or node.
func (m *Model) openRequests(p page) {
	if m.page != pageRequests && m.page != pageSequence {
		link, _ := m.markedLink()
		m.requests = requestList{selection: selection{node: m.markedNode(), from: link.From, to: link.To}, origin: m.page}
		m.scroll[pageRequests], m.filters[pageRequests] = pane.Scroll{}, ""
	}
	if p == pageSequence {
		m.diagram, m.scroll[pageSequence] = diagram{origin: m.page}, pane.Scroll{}
		if e, ok := m.markedRequest(); ok {
			m.diagram.anchor = &e
		}
	}
	m.turn(p)
}

func (m *Model) markedRequest() (telemetry.Exchange, bool) {
	rows, row := m.requests.rows, m.scroll[pageRequests].Row
	if m.page != pageRequests || row < 1 || row > len(rows) || rows[len(rows)-row].Fault != "" {
		return telemetry.Exchange{}, false
	}
	return rows[len(rows)-row].Exchange, true
}

// offerRequestFaults opens the menu of the faults that break the next request like the marked one.
func (m *Model) offerRequestFaults() {
	e, marked := m.markedRequest()
	if !marked {
		m.acts.note = "mark a request first, with the arrow keys or the mouse"
		return
	}
	faults := m.lab().ExchangeFaults(e)
	if len(faults) == 0 {
		m.acts.note = "this request cannot be broken by itself; on page 4, f lists the faults of its link"
		return
	}
	m.overlay = newMenu("break the next "+e.Operation, faults)
}

// requestsKey handles the keys that filter the list.
func (m *Model) requestsKey(k tea.KeyPressMsg) bool {
	s := &m.requests.selection
	switch {
	case key.Matches(k, keyFailed.Binding):
		s.failed = !s.failed
	case key.Matches(k, keySlow.Binding):
		s.slower = slowLimits[(slices.Index(slowLimits, s.slower)+1)%len(slowLimits)]
	case key.Matches(k, keyNext.Binding):
		m.nextLink(1)
	case key.Matches(k, keyPrev.Binding):
		m.nextLink(-1)
	default:
		return false
	}
	return true
}

// nextLink limits the list to the next link of its node, or of the lab. After the last one, it shows all of them.
func (m *Model) nextLink(by int) {
	s := &m.requests.selection
	links := [][2]string{{}}
	for _, l := range m.last.Links {
		if l.Observed && (s.node == "" || l.From == s.node || l.To == s.node) {
			links = append(links, [2]string{l.From, l.To})
		}
	}
	links = slices.Compact(links)
	next := links[(max(slices.Index(links, [2]string{s.from, s.to}), 0)+by+len(links))%len(links)]
	s.from, s.to = next[0], next[1]
}

// collectRequests returns the last selected requests before the moment on display, with the faults between them.
func (m *Model) collectRequests() (rows []pane.RequestRow) {
	selects, zone := m.requests.selects(), m.last.Time.Location()
	for _, s := range slices.Backward(m.timeline.shown) {
		for _, e := range slices.Backward(s.Events) {
			if e.Kind == "fault" {
				rows = append(rows, pane.RequestRow{Exchange: telemetry.Exchange{Time: e.Time.In(zone)}, Fault: e.Text})
			}
		}
		for _, e := range slices.Backward(m.timeline.archive.Select(s, selects)) {
			e.Time = e.Time.In(zone)
			rows = append(rows, pane.RequestRow{Exchange: e})
		}
		if len(rows) >= keptRequests {
			break
		}
	}
	slices.Reverse(rows)
	return rows
}

// drawRequests draws the list. It holds still while the user has scrolled it or marked a row.
func (m *Model) drawRequests(framed func(title, right string) cell.Region) {
	list, s := &m.requests, &m.scroll[pageRequests]
	list.text = m.filters[pageRequests]
	if list.selection != list.rowsOf {
		*s = pane.Scroll{}
	}
	if !s.Held() {
		list.rows, list.rowsOf = m.collectRequests(), list.selection
	}
	box := framed(list.title(), m.follow(s))
	if gap := m.missingRequests(tail(m.timeline.shown, omittedLength)); gap != "" {
		box.Text(1, box.H-1, gap, cell.In(cell.Warn), box.W-2)
		box = box.Sub(0, 0, box.W, box.H-1)
	}
	if len(list.rows) == 0 {
		box.Text(1, 0, m.noRequests(), cell.In(cell.Dim), box.W-2)
		return
	}
	pane.Requests(box, list.rows, s)
	body := box.Sub(0, 1, box.W, box.H-1)
	m.hittable(body, clicksRow(body, s, len(list.rows)), scrolls(s, true))
}

func (m *Model) noRequests() string {
	hasRequests := func(s telemetry.Snapshot) bool { return len(m.timeline.archive.Requests(s)) > 0 }
	if m.watch.session.Replay && !slices.ContainsFunc(m.timeline.all, hasRequests) {
		return "this recording contains no single requests"
	}
	return "no " + m.requests.title() + " until now"
}

// omittedLength is the number of Snapshots for which the list says that requests were omitted.
const omittedLength = 10

// missingRequests explains why some Snapshots lack requests, or returns "" if they are complete.
func (m *Model) missingRequests(snapshots []telemetry.Snapshot) string {
	var omitted, kept uint64
	why := ""
	for _, s := range m.timeline.archive.Whole(snapshots...) {
		omitted, kept, why = omitted+s.ExchangesOmitted, kept+uint64(len(s.Exchanges)), s.RequestsMissing()
	}
	if why != "" || omitted == 0 {
		return why
	}
	return fmt.Sprintf("the dashboard keeps only %s of this lab's requests; for all of them, run: ddsctl tap %s",
		figure.Percent(float64(kept)/float64(kept+omitted)), quote.Word(m.requests.target()))
}
