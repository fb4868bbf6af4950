// Package keymap is the table of the dashboard's keys: their strokes, their help, and the modes in which they apply.
// Pages bind them to what they do.
package keymap

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"
)

// Key is a key with one meaning. Keys with different meanings can share a stroke.
type Key struct {
	Label string // in the footer and the help; it can name related keys, too
	Help  string
	Needs Need

	strokes []string
}

// Define returns a key. strokes are separated by spaces, and named as by Bubble Tea.
func Define(strokes, label, help string, needs Need) *Key {
	return &Key{Label: label, Help: help, Needs: needs, strokes: strings.Fields(strokes)}
}

// Matches reports whether a key press is one of the key's strokes.
func (k *Key) Matches(press tea.KeyPressMsg) bool { return slices.Contains(k.strokes, press.String()) }

// Keys that act on the lab.
var (
	Try      = Define("i", "i", "things to try: break the lab, then fix it", Design)
	Kill     = Define("x", "x", "kill the node; on page 4, cut the link", Live)
	Pause    = Define("p", "p", "pause the node", Live)
	Faults   = Define("f", "f", "all faults for the node or the link", Live)
	Edit     = Define("e", "e", "edit the node's configuration", Live|Design)
	Undo     = Define("u", "u", "undo the last action", Live)
	HealAll  = Define("U", "U", "heal all faults", Live)
	Faster   = Define("> .", "> <", "increase or reduce traffic", Live)
	Slower   = Define("< ,", "<", "", Live)
	Grow     = Define("a", "a d", "add or remove a replica", Live)
	Shrink   = Define("d", "d", "", Live)
	Code     = Define("C", "C", "show the code that runs", Source)
	Shell    = Define("s", "s", "open a shell in the node or lab", Live)
	Logs     = Define("l", "l", "show the node's logs", Logged)
	Scenario = Define("r", "r", "run a scenario", Live)
	Check    = Define("c", "c", "check an exercise", Live)
	Palette  = Define(":", ":", "run a command; ↑ recalls the last one", Nothing)
	Output   = Define("o", "o", "show the output of the last command", Commands)
)

// Keys that select, scroll and change what is drawn.
var (
	Up       = Define("up k", "↑↓←→", "select, scroll", Nothing)
	Down     = Define("down j", "↑↓", "", Nothing)
	Left     = Define("left h", "←", "", Nothing)
	Right    = Define("right", "→", "", Nothing)
	Enter    = Define("enter", "enter", "open a node, link or request; run", Nothing)
	PageUp   = Define("pgup ctrl+b", "pgup pgdn", "scroll by a page (ctrl+u ctrl+d: half)", Nothing)
	PageDown = Define("pgdown ctrl+f", "pgdn", "", Nothing)
	HalfUp   = Define("ctrl+u", "ctrl+u", "", Nothing)
	HalfDown = Define("ctrl+d", "ctrl+d", "", Nothing)
	Home     = Define("home g", "home end", "first, last item (also gg G)", Nothing)
	End      = Define("end G", "end", "", Nothing)
	Next     = Define("tab", "tab", "next workload, node or link", Lab)
	Previous = Define("shift+tab", "shift+tab", "", Lab)
	NextHit  = Define("n", "n N", "next, previous match or command", Lab)
	PrevHit  = Define("N", "N", "", Lab)
	Sort     = Define("S", "S", "sort nodes or links by the next column", Lab)
	Table    = Define("g", "g", "on page 1: graph or table", Lab)
	View     = Define("v", "v", "on page 1: next view of the mechanism", Lab)
	ZoomIn   = Define("+ =", "+ -", "show more or less detail", Lab)
	ZoomOut  = Define("-", "-", "", Lab)
	ZoomFit  = Define("0", "0", "fit the detail to the screen", Lab)
	Fold     = Define("z", "z", "fold or unfold replicas, arrows", Lab)
	PanUp    = Define("shift+up K", "shift ↑↓←→", "pan a large topology", Lab)
	PanDown  = Define("shift+down J", "shift ↓", "", Lab)
	PanLeft  = Define("shift+left H", "shift ←", "", Lab)
	PanRight = Define("shift+right", "shift →", "", Lab)
	Forget   = Define("R", "R", "hide removed nodes", Lab)
	Reload   = Define("R", "R", "", Nothing)
	Lesson   = Define("9", "9", "the lesson; esc leaves its prompt", Lab)
)

// Keys for single requests.
var (
	Requests = Define("t", "t", "list them, also of a node or link", Lab)
	Sequence = Define("T", "T", "draw them as a sequence diagram", Lab)
	Failed   = Define("e", "e s", "in the list: only errors, slow ones", Lab)
	Slow     = Define("s", "s", "", Lab)
)

// Keys for the items of queues, topics and barriers.
var (
	Items    = Define("t", "t", "list them; again: single requests", Lab|Tracked)
	Send     = Define("n", "n", "in the list: send one, and follow it", Live|Tracked)
	Troubled = Define("e", "e", "", Lab|Tracked)
)

// Keys that move through time.
var (
	Freeze      = Define("space", "space", "pause, or return to live", Lab)
	StepBack    = Define("(", "( )", "one update back, forward", Lab)
	StepOn      = Define(")", ")", "", Lab)
	Earlier     = Define("b", "b w", "ten seconds back, forward", Lab)
	Later       = Define("w", "w", "", Lab)
	FaultBefore = Define("{", "{ }", "previous, next start or end of a fault", Lab)
	FaultAfter  = Define("}", "}", "", Lab)
	SlowDown    = Define("< ,", "< >", "play more slowly, faster", Replay)
	SpeedUp     = Define("> .", ">", "", Replay)
)

// General keys.
var (
	Filter       = Define("/", "/", "filter", Nothing)
	Back         = Define("esc", "esc", "go back, close, clear", Nothing)
	Pages        = Define("1", "1-9", "pages", Lab)
	PreviousPage = Define("[", "[ ]", "previous, next page", Lab)
	NextPage     = Define("]", "]", "", Lab)
	Copy         = Define("y", "y", "copy the selected line, name or command", Lab)
	Mouse        = Define("M", "M", "mouse off to select text, and on again", Nothing)
	Picture      = Define("P", "P", "save the screen as a PNG file", Lab)
	Vector       = Define("V", "V", "save the screen or diagram as SVG", Lab)
	Film         = Define("A", "A", "save the last 30 seconds as a GIF file", Lab)
	Labs         = Define("L", "L", "switch to another lab", Lab|Catalogue)
	Help         = Define("?", "?", "show this help", Nothing)
	Suspend      = Define("ctrl+z", "ctrl+z", "go to the shell; fg returns", Nothing)
	Quit         = Define("q", "q", "quit", Nothing)
	Interrupt    = Define("ctrl+c", "ctrl+c", "", Nothing)
)

// Group is a section of the help.
type Group struct {
	Name string
	Keys []*Key
}

// Groups returns the keys that the help lists in a mode.
func (m Mode) Groups() []Group {
	groups := listed()
	for i, group := range groups {
		groups[i].Keys = slices.DeleteFunc(group.Keys, func(k *Key) bool { return m.Refusal(k.Needs) != "" })
	}
	return slices.DeleteFunc(groups, func(g Group) bool { return len(g.Keys) == 0 })
}

func listed() []Group {
	return []Group{
		{"actions", []*Key{Try, Kill, Pause, Faults, Edit, Undo, HealAll, Faster, Grow, Code, Shell, Logs, Scenario,
			Check, Palette, Output}},
		{"view", []*Key{Up, Enter, PageUp, Home, Next, NextHit, Sort, Table, View, ZoomIn, ZoomFit, Fold, PanUp, Forget,
			Lesson}},
		{"items", []*Key{Items, Send}},
		{"requests", []*Key{Requests, Sequence, Failed}},
		{"time", []*Key{Freeze, StepBack, Earlier, FaultBefore, SlowDown}},
		{"general", []*Key{Filter, Back, Pages, PreviousPage, Copy, Mouse, Picture, Vector, Film, Labs, Help, Suspend,
			Quit}},
	}
}
