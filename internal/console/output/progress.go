package output

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/lib/activity"
)

// State is the state of an item in a progress display.
type State int

// States of an item.
const (
	Working State = iota
	Done
	Skipped
	Failed
)

// redrawInterval is the time between two updates of the live display.
const redrawInterval = 100 * time.Millisecond

// Without a live display, up to maxReminders running items are printed once there has been no output for maxSilence.
const (
	maxSilence       = 8 * time.Second
	reminderInterval = 250 * time.Millisecond // between two looks at the silence
	maxReminders     = 5
)

// Terminal describes what the progress display can use.
type Terminal struct {
	Live  bool       // the terminal supports cursor movement; otherwise a line is printed for each item when it ends
	Color bool       // colours and bold text
	ASCII bool       // only ASCII characters
	Width func() int // number of columns; nil means 80

	Silence *Silence // nil if nothing else prints to the terminal
}

// Status is a writer that shows what is running now in its own way, such as the dashboard.
type Status interface{ Status(activity.Activity) }

// Progress shows running and finished items, one per line. On a terminal it updates the lines in place; elsewhere it
// prints each item when it ends, and running items if it has been silent for long. It is safe for concurrent use. Close
// ends it.
type Progress struct {
	w    io.Writer
	term Terminal
	now  func() time.Time

	mu    sync.Mutex
	items []*item
	index map[string]*item
	drawn int // number of lines in the last live frame
	tick  int

	stop chan struct{}
	done chan struct{}
}

type item struct {
	label string
	doing activity.Activity
	state State
	since time.Time
	took  time.Duration
}

// NewProgress starts a progress display on w.
func NewProgress(w io.Writer, term Terminal) *Progress {
	p := &Progress{
		w: w, term: term, now: time.Now,
		index: map[string]*item{},
		stop:  make(chan struct{}), done: make(chan struct{}),
	}
	if p.term.Width == nil {
		p.term.Width = func() int { return 80 }
	}
	if p.term.Silence == nil {
		p.term.Silence = &Silence{}
	}
	go p.run()
	return p
}

func (p *Progress) run() {
	defer close(p.done)
	if !p.term.Live {
		p.remindUntilClosed()
		return
	}
	ticker := time.NewTicker(redrawInterval)
	defer ticker.Stop()
	for {
		select {
		case <-p.stop:
			p.mu.Lock()
			p.draw()
			p.mu.Unlock()
			return
		case <-ticker.C:
			p.mu.Lock()
			p.tick++
			p.draw()
			p.mu.Unlock()
		}
	}
}

func (p *Progress) remindUntilClosed() {
	ticker := time.NewTicker(reminderInterval)
	defer ticker.Stop()
	for {
		select {
		case <-p.stop:
			return
		case <-ticker.C:
			p.remind()
		}
	}
}

// remind shows that work goes on, unless other lines have shown it.
func (p *Progress) remind() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.term.Silence.Allowed || p.term.Silence.length() < maxSilence {
		return
	}
	running := slices.DeleteFunc(slices.Clone(p.items), func(it *item) bool { return it.state != Working })
	for _, it := range running[:min(len(running), maxReminders)] {
		doing := it.doing
		doing.Text = fmt.Sprintf("%s  %s (%.0f s so far)", it.label, doing.Text, p.now().Sub(it.since).Seconds())
		if shows, ok := p.w.(Status); ok {
			shows.Status(doing)
		} else {
			fmt.Fprintln(p.w, "   "+doing.Text)
		}
		p.term.Silence.Break()
	}
}

// Update sets the label, state and text of the item with the given key. An empty text keeps the previous one.
func (p *Progress) Update(key, label string, state State, text string) {
	p.update(key, label, state, activity.Activity{Text: text})
}

// Show is like Update for an item that is working.
func (p *Progress) Show(key, label string, doing activity.Activity) {
	p.update(key, label, Working, doing)
}

func (p *Progress) update(key, label string, state State, doing activity.Activity) {
	p.mu.Lock()
	defer p.mu.Unlock()
	it := p.index[key]
	if it == nil {
		it = &item{since: p.now()}
		p.index[key] = it
		p.items = append(p.items, it)
	}
	ended := it.state != Working
	it.label, it.state = Plain(label), state
	if doing.Text != "" {
		it.doing = doing
		it.doing.Text = strings.Join(strings.Fields(Plain(doing.Text)), " ")
	}
	if state == Working {
		if ended {
			it.since = p.now()
			if !slices.Contains(p.items, it) { // its line was already printed permanently, so it gets a new one
				p.items = append(p.items, it)
			}
		}
		if shows, ok := p.w.(Status); ok {
			labelled := it.doing
			labelled.Unlabelled = it.doing.Text
			labelled.Text = strings.TrimSpace(it.label + "  " + it.doing.Text)
			shows.Status(labelled)
		}
		return
	}
	it.took = p.now().Sub(it.since)
	if !p.term.Live && !ended {
		fmt.Fprintln(p.w, p.line(it))
		p.term.Silence.Break()
	}
}

// Say prints a line if there is no live display, which would already show the same information.
func (p *Progress) Say(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.term.Live {
		_, _ = fmt.Fprintln(p.w, "   "+Plain(text))
		p.term.Silence.Break()
	}
}

// Drop removes an item from the display, unless it has ended.
func (p *Progress) Drop(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	it := p.index[key]
	if it == nil || it.state != Working {
		return
	}
	delete(p.index, key)
	p.items = slices.DeleteFunc(p.items, func(other *item) bool { return other == it })
}

// Close draws the final state and ends the display.
func (p *Progress) Close() {
	select {
	case <-p.stop:
		return
	default:
	}
	close(p.stop)
	<-p.done
}

// draw updates the live lines. Finished lines above all running items are printed permanently and not updated any more.
func (p *Progress) draw() {
	var b strings.Builder
	if p.drawn > 0 {
		fmt.Fprintf(&b, "\x1b[%dA\x1b[J", p.drawn)
	}
	keep := 0
	for keep < len(p.items) && p.items[keep].state != Working {
		b.WriteString(p.line(p.items[keep]) + "\n")
		keep++
	}
	live := p.items[keep:]
	for _, it := range live {
		b.WriteString(p.line(it) + "\n")
	}
	p.items = live
	p.drawn = len(live)
	_, _ = io.WriteString(p.w, b.String())
}

var (
	spinner      = []string{"⠋", "⠙", "⠹", "⠸", "⠼", "⠴", "⠦", "⠧", "⠇", "⠏"}
	spinnerASCII = []string{"|", "/", "-", `\`}
	doneStyle    = lipgloss.NewStyle().Foreground(lipgloss.Green)
	failedStyle  = lipgloss.NewStyle().Foreground(lipgloss.Red).Bold(true)
	faintStyle   = lipgloss.NewStyle().Faint(true)
)

func (p *Progress) line(it *item) string {
	mark, style, took := "✓", doneStyle, it.took
	frames := spinner
	if p.term.ASCII {
		mark, frames = "+", spinnerASCII
	}
	switch it.state {
	case Working:
		mark, style, took = frames[p.tick%len(frames)], faintStyle, p.now().Sub(it.since)
	case Failed:
		mark, style = "✗", failedStyle
		if p.term.ASCII {
			mark = "x"
		}
	case Skipped:
		mark, style = "·", faintStyle
		if p.term.ASCII {
			mark = "."
		}
	}
	text := it.doing.Text
	if took >= 100*time.Millisecond && !it.doing.CountsDown { // a countdown replaces the elapsed time
		text = strings.TrimSpace(fmt.Sprintf("%s %.1fs", text, took.Seconds()))
	}
	left, right := mark+" "+it.label, text
	if p.term.Color {
		left, right = style.Render(mark)+" "+it.label, faintStyle.Render(text)
	}
	full := " " + left + "  " + right
	if p.term.Live {
		return ansi.Truncate(full, max(p.term.Width()-1, 10), "")
	}
	return strings.TrimRight(full, " ")
}
