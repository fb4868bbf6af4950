package pane

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// Item is a job, an order or a report, with what the lab's nodes have logged about it.
type Item struct {
	Name   string
	Events []ItemEvent // oldest first
}

// ItemEvent is one step in the history of an Item.
type ItemEvent struct {
	Time               time.Time
	Node, Name, Detail string
	// Omitted is the number of events before this one that were not kept.
	Omitted int
}

// eventInks are the colours of the events that are not neutral. docs/authors/views.md lists them for authors.
var eventInks = map[string]cell.Ink{
	"finished": cell.Good, "released": cell.Good, "billed": cell.Good, "merged": cell.Good,

	"expired": cell.Warn, "failed": cell.Warn, "late": cell.Warn, "dropped": cell.Warn, "retried": cell.Warn,
	"released partly": cell.Warn,

	"finished twice": cell.Bad, "billed twice": cell.Bad, "dead-lettered": cell.Bad, "lost": cell.Bad,
	"abandoned": cell.Bad, "stuck": cell.Bad,
}

func (e ItemEvent) style() cell.Style {
	if ink, coloured := eventInks[e.Name]; coloured {
		return cell.In(ink)
	}
	return cell.In(cell.Plain)
}

// Troubled reports whether something has gone wrong with the item, even if it was finished in the end.
func (i Item) Troubled() bool {
	return slices.ContainsFunc(i.Events, func(e ItemEvent) bool {
		ink := e.style().FG
		return ink == cell.Warn || ink == cell.Bad
	})
}

// Matches reports whether the item's name or one of its events contains the filter.
func (i Item) Matches(filter string) bool {
	return contains(filter, i.Name) ||
		slices.ContainsFunc(i.Events, func(e ItemEvent) bool { return contains(filter, e.Name, e.Node, e.Detail) })
}

// age returns the time from the item's first event to another one.
func (i Item) age(e ItemEvent) string { return numfmt.Seconds(e.Time.Sub(i.Events[0].Time).Seconds()) }

// summary returns the item's events in a width, with repetitions counted. If they do not fit, the first ones give way.
func (i Item) summary(width int) (pieces []piece) {
	const arrow, cut = " → ", "…"
	for end := len(i.Events); end > 0; {
		last, count := i.Events[end-1], 0
		for ; end > 0 && i.Events[end-1].Name == last.Name; end-- {
			count++
		}
		text := last.Name
		if count > 1 {
			text += fmt.Sprintf(" ×%d", count)
		}

		needed := cell.Width(text)
		if end > 0 {
			needed += cell.Width(cut + arrow)
		}
		if len(pieces) > 0 && needed > width {
			return slices.Insert(pieces, 0, say(cell.Faint, cut))
		}
		pieces = slices.Insert(pieces, 0, piece{text: text, style: last.style()})
		if end > 0 {
			pieces = slices.Insert(pieces, 0, say(cell.Faint, arrow))
		}
		width -= cell.Width(text + arrow)
	}
	return pieces
}

// Items draws one row for each item, with the newest at the bottom. Each item must have an event.
func Items(r cell.Region, items []Item, scroll *Scroll) {
	names := min(widest(items, "ITEM", func(i Item) string { return i.Name }), r.W/4)
	history := column{title: "HISTORY", width: 20, grow: true}
	history.draw = func(r cell.Region, x, y, w, row int, base cell.Style) {
		end := x + w
		for _, p := range items[row].summary(w) {
			x += r.Text(x, y, p.text, p.style.On(base.BG), end-x)
		}
	}

	columns := []column{
		textColumn("BEGAN", 8, 3, false, func(row int) (string, cell.Style) {
			return items[row].Events[0].Time.Format(time.TimeOnly), cell.In(cell.Dim)
		}),
		textColumn("ITEM", names, 0, false, func(row int) (string, cell.Style) {
			return cell.Middle(items[row].Name, names), cell.In(cell.Title)
		}),
		history,
		textColumn("SPAN", 5, 2, true, func(row int) (string, cell.Style) {
			if events := items[row].Events; len(events) > 1 {
				return items[row].age(events[len(events)-1]), cell.In(cell.Plain)
			}
			return nothing.text, nothing.style
		}),
	}

	tailTable(r, columns, len(items), scroll)
}

// ItemHistory draws one row for each event of an item, with the newest at the bottom.
func ItemHistory(r cell.Region, item Item, scroll *Scroll) {
	events := item.Events
	nodes := min(widest(events, "NODE", func(e ItemEvent) string { return e.Node }), r.W/5)
	names := min(widest(events, "EVENT", func(e ItemEvent) string { return e.Name }), r.W/5)

	columns := []column{
		textColumn("TIME", 8, 3, false, func(row int) (string, cell.Style) {
			return events[row].Time.Format(time.TimeOnly), cell.In(cell.Dim)
		}),
		textColumn("AFTER", 5, 1, true, func(row int) (string, cell.Style) {
			if row == 0 {
				return nothing.text, nothing.style
			}
			return item.age(events[row]), cell.In(cell.Plain)
		}),
		textColumn("NODE", nodes, 2, false, func(row int) (string, cell.Style) {
			return cell.Middle(events[row].Node, nodes), cell.In(cell.Title)
		}),
		textColumn("EVENT", names, 0, false, func(row int) (string, cell.Style) {
			return events[row].Name, events[row].style().With(cell.Bold)
		}),
		textColumn("", min(widest(events, "", ItemEvent.Explanation), r.W/2), 0, false,
			func(row int) (string, cell.Style) { return events[row].Explanation(), cell.In(cell.Plain) }),
	}
	columns[len(columns)-1].grow = true

	tailTable(r, columns, len(events), scroll)
}

// Explanation returns the detail of the event, and how many events are missing before it.
func (e ItemEvent) Explanation() string {
	if e.Omitted > 0 {
		return strings.TrimSpace(fmt.Sprintf("(after %d more events) %s", e.Omitted, e.Detail))
	}
	return e.Detail
}
