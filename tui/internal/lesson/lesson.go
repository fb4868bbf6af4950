// Package lesson plays lessons in the background, and keeps what they have shown and asked. A lesson goes on while
// other pages and labs are on display; tui/internal/page/learn draws it.
package lesson

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Lesson is the lesson of a lab, or a course through several.
type Lesson struct {
	Step

	Text      pane.Step
	Place     string                // the lab and its place in a course
	Workbench *lessonport.Workbench // nil unless the learner writes a program
	OnCall    bool                  // it is an incident
	Reading   bool                  // it is only a text, which q closes without Enter
	Finished  []string              // activities that have ended since the last prompt
	Prompt    string                // what the learner can do, or "" while a command runs
	Line      LineEditor
	Over      bool
	Err       error

	status    atomic.Pointer[string] // it changes too often for messages
	interrupt func()
	answer    chan string
	out       chan screen.Result
	cancel    context.CancelFunc
}

// Step is the part of a lesson that begins anew with each step.
type Step struct {
	Title    string
	Subject  lessonport.Subject
	Begun    time.Time // its view shows nothing earlier
	Measured Measurement
	Result   *card.Card // once the step has been judged
	Watching bool       // the live lab has taken the place of that card
	Front    Front
}

// Front is what the page shows if the lab or the card leaves too little room for the text.
type Front int

// The learner's choices. They last until the next line is entered.
const (
	Unchosen    Front = iota // the text covers the lab, but not a card
	TextInFront              // it covers both
	LabInFront               // it covers neither
)

// New returns a lesson that nothing plays.
func New() *Lesson {
	return &Lesson{Line: LineEditor{Input: screen.NewInput("")}, answer: make(chan string, 1), cancel: func() {}}
}

// Running reports whether there is a lesson that has not ended. l can be nil.
func (l *Lesson) Running() bool { return l != nil && !l.Over }

// Next returns a command that delivers the changes of the lesson.
func (l *Lesson) Next() tea.Cmd { return screen.EachAsync(l.out) }

// Cancel ends the lesson.
func (l *Lesson) Cancel() { l.cancel() }

// Activity returns what the lesson does at the moment, or "".
func (l *Lesson) Activity() string {
	if text := l.status.Load(); text != nil {
		return cell.Sanitize(*text)
	}
	return ""
}

// Interruptible reports whether a command runs that Interrupt can stop.
func (l *Lesson) Interruptible() bool { return l.interrupt != nil }

// Interrupt stops the running command, and forgets the lines that wait for it.
func (l *Lesson) Interrupt() {
	l.Line.dropLines()
	l.interrupt()
	l.interrupt = nil
}

// Enter passes on the typed line and those that were pasted after it, each when the lesson asks for one.
func (l *Lesson) Enter(f *feed.Feed) {
	e := &l.Line
	e.queued = slices.Concat(e.queued, []string{strings.TrimSpace(e.Input.Value())}, e.Pasted)
	e.Pasted = nil
	e.Input.Reset()
	l.answerQueued(f)
}

// answerQueued passes the next entered line to the lesson, if that waits for one.
func (l *Lesson) answerQueued(f *feed.Feed) {
	if l.Prompt == "" || len(l.Line.queued) == 0 || len(l.answer) > 0 {
		return
	}
	line := l.Line.queued[0]
	l.Line.queued = l.Line.queued[1:]

	f.Present()
	l.Line.remember(line)
	l.Prompt, l.Front, l.Watching = "", Unchosen, true
	l.Text.Answer(line)
	l.answer <- line
}

// WithoutIdleClient leaves out the traffic client until it has sent something. A tester plays the users of a learner's
// work, and no task mentions the client.
func WithoutIdleClient(s telemetry.Snapshot) telemetry.Snapshot {
	fromClient := func(l telemetry.Link) bool { return l.From == format.ClientName }
	used := slices.ContainsFunc(s.Links, func(l telemetry.Link) bool { return fromClient(l) && l.Observed })
	ofClient := func(t telemetry.Traffic) bool { return t.Client == format.ClientName } // and not of the tester
	if used || slices.ContainsFunc(s.Traffic, ofClient) {
		return s
	}

	s.Links = slices.DeleteFunc(slices.Clone(s.Links), fromClient)
	isClient := func(n telemetry.Node) bool { return n.Name == format.ClientName }
	s.Nodes = slices.DeleteFunc(slices.Clone(s.Nodes), isClient)
	return s
}
