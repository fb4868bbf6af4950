// Package page declares what a page of the dashboard is, and keeps the pages of one lab as Tabs. Each page is a package
// below this one, with its own keys, scrolling and filter. No page can import another one: they meet only in the Lab,
// and in the Mark that one hands to the next.
package page

import (
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
)

// Page is a page of the dashboard. It can also implement the optional interfaces below.
type Page interface {
	// Draw draws the page, and registers its areas for the mouse.
	Draw(r cell.Region)
	// Keys returns the page's bindings at the moment. They come before those that all pages share.
	Keys() []keymap.Binding
	// Status returns what the header, the tabs and the footer need to know about the page.
	Status() Status
}

// Optional abilities of a Page.
type (
	// Marker is a page on which something can be marked.
	Marker interface{ Marked() Mark }
	// Opener is a page that prepares itself when the user opens it from a page with a name, perhaps its own.
	Opener interface {
		Open(from string, marked Mark)
	}
	// Shortcutter is a page with keys that work on all pages.
	Shortcutter interface{ Shortcuts() []keymap.Binding }
	// Follower is a page that acts on each Snapshot while it is open.
	Follower interface{ Follow() tea.Cmd }
	// Duplicator is a page whose choices also apply to an animation of it. The function that Duplicate returns makes
	// them on a new page of the same type, and can run on any goroutine.
	Duplicator interface{ Duplicate() func(Page) }
)

// Status is what the frame around a page needs to know about it.
type Status struct {
	// Hints are the keys for the footer, the most useful ones first.
	Hints []keymap.Hint
	// Modal is set if the Hints are all that the footer offers.
	Modal bool
	// Prompt takes all keys and the footer. It is nil unless the user types into the page.
	Prompt Prompt
	Filter string
	// NoTabs gives the row of the tabs to the page.
	NoTabs bool
	// Title replaces the lab in the header.
	Title string
	// Card is set while a result card replaces the lab, and NoFigures while the lab's figures are withheld.
	Card, NoFigures bool
	// Focus are the services or nodes that the topology highlights.
	Focus []string
	// TextRow is the row of the screen in which the text of a lesson began when it was last drawn.
	TextRow int
	// ShowsLogs is set if new log lines need a new frame.
	ShowsLogs bool
	// ShowsOutput is set if the page has a place for the output of commands, and Job is the one that it shows there.
	ShowsOutput bool
	Job         *action.Job
}

// Prompt is a line that the user types into.
type Prompt interface {
	// Type processes a key or a paste.
	Type(msg tea.Msg) tea.Cmd
	// Interrupt stops what the prompt is running, and reports whether there was anything.
	Interrupt() bool
	// DrawFooter draws what the user can do.
	DrawFooter(r cell.Region)
}

// Mark is what is marked on a page. Keys never act on something that the user does not see.
type Mark struct {
	Node string
	// AskForNode tells the user how to mark a node. It is nil if the page has no advice of its own.
	AskForNode func()
	Link       telemetry.Link
	// Requests is set by the pages that show single requests, and Request if one of them is marked.
	Requests *feed.Selection
	Request  *telemetry.Exchange
	// Text is what can be copied.
	Text string
}

// Selection returns the single requests that belong to the mark.
func (m Mark) Selection() feed.Selection {
	if m.Requests != nil {
		return *m.Requests
	}
	return feed.Selection{Node: m.Node, From: m.Link.From, To: m.Link.To}
}

// Env is all that a page can reach.
type Env struct {
	lab.Services

	Lab  *lab.Lab
	Tabs Navigator
	// Palette opens the command line, with a command for the user to complete.
	Palette func(act.Act)
}

// Navigator leads from one page to another.
type Navigator interface {
	// Open shows the page with a name.
	Open(name string)
	// Page returns the page on display, and Marked its mark.
	Page() Page
	Marked() Mark
}

// The names of the pages that others lead to.
const (
	Overview  = "overview"
	Logs      = "logs"
	Exercises = "exercises"
	Learn     = "learn"
	Requests  = "requests"
	Sequence  = "sequence"
)

// Offer opens a menu of commands for the lab.
func (e Env) Offer(title string, commands []act.Act) {
	overlay.Menu(e.Screen, title, commands, func(chosen act.Act, edit bool) tea.Cmd {
		switch {
		case edit:
			e.Palette(chosen)
			return nil
		case chosen.Faults:
			return e.Lab.Actions.Do(e.Lab.Actions.Of(chosen))
		}
		return e.Lab.Actions.Report(chosen)
	})
}

// FilterKeys binds the keys that type a page's filter, and clear it.
func (e Env) FilterKeys(filter *string) []keymap.Binding {
	return []keymap.Binding{
		keymap.On(keymap.Filter, func() { overlay.Filter(e.Screen, filter) }),
		keymap.On(keymap.Back, func() { *filter = "" }).If(*filter != ""),
	}
}

// Motions binds the keys that select and scroll.
func (e Env) Motions(move func(keymap.Motion)) []keymap.Binding {
	return keymap.Motions(e.Screen.PageRows(), move)
}
