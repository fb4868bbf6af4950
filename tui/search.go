package tui

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/pane"
)

// nextHit goes to the next match of the page's filter, or to the previous one if by is -1. In the guide, it goes to the
// next command.
func (m *Model) nextHit(by int) {
	switch m.page {
	case pageGuide:
		m.guide.Next(by, &m.scroll[pageGuide])
	case pageTopology, pageNodes:
		m.next(by)
	case pageLinks:
		m.moveLink(by)
	case pageLogs, pageEvents:
		m.nextMatch(by)
	}
}

// nextMatch marks the next match in the logs or the events, among all other lines. The first one after filtering is the
// line that was marked, or else the newest match.
func (m *Model) nextMatch(by int) {
	s, filter := &m.scroll[m.page], m.filters[m.page]
	word := cmp.Or(filter, m.found[m.page])
	if word == "" {
		m.acts.note = "search first: / and a word"
		return
	}
	m.filters[m.page], m.found[m.page] = "", word
	matches := m.matches(word)
	if len(matches) == 0 {
		m.acts.note = "no match for " + word
		return
	}
	if filter != "" {
		s.Show(matches[min(max(s.Row, 1), len(matches))-1])
		return
	}
	at, exact := slices.BinarySearch(matches, s.Row)
	switch { // rows are counted from the end, so the next match has a lower number
	case by > 0:
		at--
	case exact:
		at++
	}
	s.Show(matches[(at+len(matches))%len(matches)])
}

// matches returns the rows of the page's list that contain a word, counted from its end.
func (m *Model) matches(word string) []int {
	var rows []int
	if m.page == pageEvents {
		for i := range m.events {
			if at := len(m.events) - i - 1; len(pane.FilterEvents(m.events[at:at+1], word)) > 0 {
				rows = append(rows, i+1)
			}
		}
		return rows
	}
	lines := pane.FilterLogs(m.lines, m.logNode, "")
	for i := range lines {
		if at := len(lines) - i - 1; len(pane.FilterLogs(lines[at:at+1], "", word)) > 0 {
			rows = append(rows, i+1)
		}
	}
	return rows
}

// markedLine returns the text of the marked row of the logs or the events, or "".
func (m *Model) markedLine() string {
	row := m.scroll[m.page].Row
	if m.page == pageEvents {
		if events := pane.FilterEvents(m.events, m.filters[m.page]); row > 0 && row <= len(events) {
			e := events[len(events)-row]
			return e.Time.Format("15:04:05") + " " + e.Text
		}
		return ""
	}
	if lines := pane.FilterLogs(m.lines, m.logNode, m.filters[m.page]); row > 0 && row <= len(lines) {
		return lines[len(lines)-row].Text
	}
	return ""
}

// copy copies what is marked on the page, or else the last command, to the clipboard of the terminal.
func (m *Model) copy() tea.Cmd {
	text := m.markedNode()
	switch m.page {
	case pageLinks:
		if l, ok := m.markedLink(); ok {
			text = l.From + "->" + l.To
		}
	case pageEvents, pageLogs:
		text = m.markedLine()
	case pageRequests:
		if e, ok := m.markedRequest(); ok {
			text = cmp.Or(e.Trace, e.Operation)
		}
	case pageGuide:
		text = m.guide.Command()
	case pageExercises:
		if m.exercise < len(m.exercises) {
			text = m.exercises[m.exercise].ID
		}
	}
	if text == "" && m.acts.said != nil {
		text = m.acts.said.act.Command()
	}
	if text == "" {
		m.acts.note = "nothing is marked: mark a line or a node with the arrow keys"
		return nil
	}
	m.acts.note = "copied " + text
	return tea.SetClipboard(text)
}

// sort sorts the list of the page by the next column.
func (m *Model) sort() {
	order, columns := &m.nodeOrder, pane.NodeOrders
	switch m.page {
	case pageTopology, pageNodes:
	case pageLinks:
		order, columns = &m.linkOrder, pane.LinkOrders
	default:
		m.acts.note = "S sorts nodes on pages 1 and 3, and links on page 4"
		return
	}
	*order = columns[(slices.Index(columns, *order)+1)%len(columns)]
	m.acts.note = "sorted by need: problems come first"
	if *order != "" {
		m.acts.note = "sorted by " + *order
	}
}
