package tui

import (
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/page/diagram"
	"github.com/ddsctl/ddsctl/tui/internal/page/events"
	"github.com/ddsctl/ddsctl/tui/internal/page/exercises"
	"github.com/ddsctl/ddsctl/tui/internal/page/guide"
	"github.com/ddsctl/ddsctl/tui/internal/page/items"
	"github.com/ddsctl/ddsctl/tui/internal/page/learn"
	"github.com/ddsctl/ddsctl/tui/internal/page/links"
	"github.com/ddsctl/ddsctl/tui/internal/page/logs"
	"github.com/ddsctl/ddsctl/tui/internal/page/nodes"
	"github.com/ddsctl/ddsctl/tui/internal/page/overview"
	"github.com/ddsctl/ddsctl/tui/internal/page/requests"
	"github.com/ddsctl/ddsctl/tui/internal/page/traffic"
)

// pages are the pages of a lab, in the order of their tabs.
var pages = []page.Kind{
	{Name: page.Overview, Key: page.Digit(1), New: overview.New},
	{Name: "traffic", Key: page.Digit(2), New: traffic.New},
	{Name: nodes.Name, Key: page.Digit(3), New: nodes.New},
	{Name: "links", Key: page.Digit(4), New: links.New},
	{Name: "events", Key: page.Digit(5), New: events.New},
	{Name: page.Logs, Key: page.Digit(6), New: logs.New},
	{Name: "guide", Key: page.Digit(7), New: guide.New},
	{Name: page.Exercises, Key: page.Digit(8), New: exercises.New},
	{Name: page.Learn, Key: keymap.Lesson, New: learn.New},
	{Name: "items", Key: keymap.Items, New: items.New},
	{Name: page.Requests, Key: keymap.Requests, New: requests.New},
	{Name: page.Sequence, Key: keymap.Sequence, New: diagram.New},
}
