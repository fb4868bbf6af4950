package feed

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/itemlog"
	"github.com/ddsctl/ddsctl/tui/pane"
)

const (
	keptItems = 5000
	// Of a long history, the first keptFirstEvents and the latest ones are kept.
	keptItemEvents  = 100
	keptFirstEvents = 20
)

// itemIndex collects the events of items from log lines. They outlast the containers that have logged them.
type itemIndex struct {
	events map[string][]pane.ItemEvent // by the name of the item, oldest first
	read   map[string]time.Time        // the time of each node's latest line
}

// noteItem adds a log line to the history of its item, if it is about one.
func (f *Feed) noteItem(l pane.LogLine) {
	declared := f.Session.Items
	if declared == nil || !slices.Contains(declared.From, l.Service) {
		return
	}
	if e, found := itemlog.Parse(cell.Sanitize(l.Text)); found {
		f.items.add(e.Item, pane.ItemEvent{Time: l.Written.Local(), Node: l.Node, Name: e.Event, Detail: e.Detail})
	}
}

func (x *itemIndex) add(name string, e pane.ItemEvent) {
	if x.events == nil {
		x.events, x.read = map[string][]pane.ItemEvent{}, map[string]time.Time{}
	}
	events := x.events[name]
	if e.Time.Before(x.read[e.Node]) || slices.Contains(events, e) { // after a reconnection, logs are read again
		return
	}
	x.read[e.Node] = e.Time

	events = slices.Insert(events, len(until(events, e.Time)), e)
	if len(events) > keptItemEvents {
		events[keptFirstEvents+1].Omitted += events[keptFirstEvents].Omitted + 1
		events = slices.Delete(events, keptFirstEvents, keptFirstEvents+1)
	}
	x.events[name] = events

	if len(x.events) > keptItems {
		x.forgetQuietest(keptItems / 10)
	}
}

// forgetQuietest removes the items whose last events are the oldest.
func (x *itemIndex) forgetQuietest(count int) {
	lastEvent := func(name string) time.Time { return x.events[name][len(x.events[name])-1].Time }
	byLastEvent := func(a, b string) int { return lastEvent(a).Compare(lastEvent(b)) }
	for _, name := range slices.SortedFunc(maps.Keys(x.events), byLastEvent)[:count] {
		delete(x.events, name)
	}
}

// until returns the events up to a time.
func until(events []pane.ItemEvent, t time.Time) []pane.ItemEvent {
	return events[:sort.Search(len(events), func(i int) bool { return events[i].Time.After(t) })]
}

// Item returns an item with its events up to the moment on display. It has none if it is unknown.
func (f *Feed) Item(name string) pane.Item {
	events := f.items.events[name]
	if f.Paused() {
		events = until(events, f.Snapshot.Time)
	}
	return pane.Item{Name: name, Events: events}
}

// Items returns the items that are known at the moment on display, in the order of their first events.
func (f *Feed) Items() (items []pane.Item) {
	for name := range f.items.events {
		if item := f.Item(name); len(item.Events) > 0 {
			items = append(items, item)
		}
	}
	slices.SortFunc(items, func(a, b pane.Item) int {
		return cmp.Or(a.Events[0].Time.Compare(b.Events[0].Time), cmp.Compare(a.Name, b.Name))
	})
	return items
}
