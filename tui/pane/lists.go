package pane

import (
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// FilterEvents returns the events that contain the filter.
func FilterEvents(events []telemetry.Event, filter string) []telemetry.Event {
	if filter == "" {
		return events
	}
	var out []telemetry.Event
	for _, e := range events {
		if contains(filter, e.Text, e.Node, e.Kind, e.Severity) {
			out = append(out, e)
		}
	}
	return out
}

// Events draws events, with the newest at the bottom.
func Events(r cell.Region, events []telemetry.Event, scroll *Scroll) {
	if len(events) == 0 {
		r.Text(1, 0, "no events since the dashboard was opened", cell.In(cell.Dim), r.W-2)
		return
	}
	first := scroll.fromEnd(len(events), r.H)
	for y := 0; y < r.H && first+y < len(events); y++ {
		e := events[first+y]
		mark, ink := '·', cell.Info
		switch {
		case e.Severity == "error":
			mark, ink = '✗', cell.Bad
		case e.Severity == "warning":
			mark, ink = '▲', cell.Warn
		}
		x := 1 + r.Text(1, y, e.Time.Format("15:04:05"), cell.In(cell.Faint), r.W-2) + 1
		r.Set(x, y, mark, cell.In(ink).With(cell.Bold))
		x += 2
		if e.Node != "" && !strings.Contains(e.Text, e.Node) {
			x += r.Text(x, y, e.Node, cell.In(cell.Title).With(cell.Bold), r.W-x-1) + 1
		}
		text := cell.In(cell.Plain)
		if e.Severity == "error" || e.Severity == "warning" {
			text = cell.In(ink)
		}
		r.Text(x, y, e.Text, text, r.W-x-1)
		scroll.pick(r, y, first+y, len(events))
	}
	bar(r, first, len(events))
}

// LogLine is a log line of a node.
type LogLine struct {
	Node    string
	Service string
	// Time is when the line reached the dashboard, and Written when the node wrote it.
	Time, Written time.Time
	Text          string
}

// FilterLogs returns the lines that contain the filter, of one node or of all.
func FilterLogs(lines []LogLine, node, filter string) []LogLine {
	if node == "" && filter == "" {
		return lines
	}
	var out []LogLine
	for _, l := range lines {
		if (node == "" || l.Node == node) && contains(filter, l.Text, l.Node) {
			out = append(out, l)
		}
	}
	return out
}

var logInks = []cell.Ink{cell.Info, cell.Third, cell.First, cell.Title, cell.Role}

// Logs draws log lines, with the newest at the bottom.
func Logs(r cell.Region, lines []LogLine, scroll *Scroll) {
	if len(lines) == 0 {
		r.Text(1, 0, "no log lines", cell.In(cell.Dim), r.W-2)
		return
	}
	first := scroll.fromEnd(len(lines), r.H)
	wide := 0
	for y := 0; y < r.H && first+y < len(lines); y++ {
		wide = max(wide, cell.Width(lines[first+y].Node))
	}
	wide = min(wide, r.W/3)
	room, longest := r.W-wide-4, 0
	for y := 0; y < r.H && first+y < len(lines); y++ {
		longest = max(longest, cell.Width(lines[first+y].Text))
	}
	scroll.Side = min(max(scroll.Side, 0), max(longest-room, 0))
	for y := 0; y < r.H && first+y < len(lines); y++ {
		l := lines[first+y]
		sum := 0
		for _, c := range l.Node {
			sum += int(c)
		}
		ink := cell.In(logInks[sum%len(logInks)])
		r.Text(1, y, cell.Middle(l.Node, wide), ink, wide)
		r.Set(1+wide, y, '│', cell.In(cell.Faint))
		scroll.pick(r, y, first+y, len(lines))
		logText(r.Sub(wide+3, y, room, 1), l.Text, scroll, len(lines)-first-y == scroll.Row)
	}
	bar(r, first, len(lines))
}

// clockTime matches a date and time at the beginning of a log line. The list only shows hours, minutes and seconds.
var clockTime = lazyre.New(
	`^\[?(?:time=)?"?\d{4}[-/]\d\d[-/]\d\d[T ](\d\d:\d\d:\d\d)(?:[.,]\d+)?(?: ?(?:Z|[+-]\d\d:?\d\d))?"?\]?`)

// logText writes a log line from the column to which the list is scrolled, and highlights the marked text.
func logText(r cell.Region, text string, scroll *Scroll, chosen bool) {
	ink := cell.In(severity(text))
	if chosen {
		ink = ink.On(cell.Chosen)
	}
	text = clockTime.ReplaceAllString(cell.Sanitize(text), "$1")
	shown := text[len(cell.Head(text, scroll.Side)):]
	r.Text(0, 0, shown, ink, r.W)
	if scroll.Side > 0 {
		r.Set(0, 0, '…', cell.In(cell.Faint))
	}
	mark, lower := strings.ToLower(scroll.Mark), strings.ToLower(shown)
	if mark == "" || len(lower) != len(shown) { // a few letters change their length
		return
	}
	for at := 0; ; {
		i := strings.Index(lower[at:], mark)
		if i < 0 {
			return
		}
		at += i
		x := cell.Width(shown[:at])
		r.Text(x, 0, shown[at:at+len(mark)], ink.On(cell.Chosen).With(cell.Bold|cell.Underline), r.W-x)
		at += len(mark)
	}
}

// Words that make a line an error or a warning. A number of errors, such as errors=0, is neither.
var (
	badWords  = lazyre.New(`(?i)\b(error|fatal|panic)\b`)
	warnWords = lazyre.New(`(?i)\bwarn(ing)?\b`)
)

func severity(text string) cell.Ink {
	switch {
	case badWords.MatchString(text):
		return cell.Bad
	case warnWords.MatchString(text):
		return cell.Warn
	}
	return cell.Plain
}

// Exercise is an exercise in the list.
type Exercise struct {
	ID    string
	Title string
	// Question is set if the exercise is answered instead of checked.
	Question bool
	State    string // open, locked, tried, passed
	Note     string // points and other notes
	// Text is the whole exercise in Markdown: the question with its choices or its unit, or the task with its checks.
	Text string
}

// Exercises draws the exercises of a lab and highlights the selected one.
func Exercises(r cell.Region, exercises []Exercise, selected int, scroll *Scroll) {
	if len(exercises) == 0 {
		r.Text(1, 0, "this lab has no exercises", cell.In(cell.Dim), r.W-2)
		return
	}
	mark := func(i int) (rune, cell.Ink) {
		switch exercises[i].State {
		case "passed":
			return '✓', cell.Good
		case "tried":
			return '◐', cell.Warn
		case "locked":
			return '·', cell.Faint
		}
		return '○', cell.Dim
	}
	wide := 4
	for _, e := range exercises {
		wide = max(wide, cell.Width(e.ID))
	}
	columns := []column{
		textColumn("EXERCISE", min(wide, 24)+2, 0, false, func(i int) (string, cell.Style) {
			symbol, ink := mark(i)
			return string(symbol) + " " + exercises[i].ID, cell.In(ink).With(cell.Bold)
		}),
		textColumn("STATE", 8, 1, false, func(i int) (string, cell.Style) {
			_, ink := mark(i)
			return exercises[i].State, cell.In(ink)
		}),
		textColumn("", 20, 2, false, func(i int) (string, cell.Style) { return exercises[i].Title, cell.In(cell.Plain) }),
		textColumn("POINTS", 22, 3, false, func(i int) (string, cell.Style) { return exercises[i].Note, cell.In(cell.Dim) }),
	}
	columns[2].grow = true
	table(r, columns, len(exercises), selected, scroll)
}
