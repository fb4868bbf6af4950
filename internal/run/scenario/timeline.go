package scenario

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// timeline shows the progress of a scenario run: a line for each step and, on a terminal, a last line that is updated
// with the phases, the progress and the current traffic.
type timeline struct {
	ws     *workspace.Workspace
	script *script.Scenario
	live   bool

	mu     sync.Mutex
	phase  string
	at     time.Duration
	faults int
	drawn  bool
	last   string
}

func newTimeline(ws *workspace.Workspace, s *script.Scenario) *timeline {
	_, live := console.Terminal(ws.Stderr)
	return &timeline{ws: ws, script: s, live: live}
}

func (t *timeline) event(e play.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.at = e.At
	switch e.Kind {
	case play.EventSettle:
		t.line("waiting until the lab is idle: %s", e.Text)
	case play.EventPhase:
		t.phase = e.Phase
		t.line("%s  phase %s, %s", stamp(e.At), t.bold(e.Phase), e.Text)
	case play.EventWait:
		t.line("%s    waiting for %s", stamp(e.At), e.Text)
	case play.EventStep:
		t.step(e)
	case play.EventSample:
		if e.Now == nil || t.phase == "" {
			return
		}
		t.faults = len(e.Now.Faults)
		var asked, achieved, failed, p99 float64
		for _, w := range e.Now.Traffic {
			asked, achieved, failed = asked+w.Asked, achieved+w.Achieved, failed+w.Achieved-w.Succeeded
			p99 = max(p99, w.Latency.P99)
		}
		share := 0.0
		if achieved > 0 {
			share = failed / achieved
		}
		t.draw(fmt.Sprintf("%s %s  %.0f of %.0f req/s  errors %.1f%%  p99 %s%s", t.bar(e), stamp(e.At), achieved, asked, 100*share,
			time.Duration(p99*float64(time.Second)).Round(100*time.Microsecond), map[bool]string{true: fmt.Sprintf("  %d faults", t.faults)}[t.faults > 0]))
	}
}

func (t *timeline) step(e play.Event) {
	words := e.Text
	if e.Step.State != record.Done {
		words += ": " + t.paint(e.Step.State+": "+e.Step.Error, lipgloss.NewStyle().Foreground(lipgloss.Red))
	}
	t.line("%s    %s", stamp(e.Step.At), words)
}

// bar returns a progress bar with a section for each phase.
func (t *timeline) bar(e play.Event) string {
	const width = 24
	full, empty, fault := "━", "─", "▬"
	if t.ws.ASCII() {
		full, empty, fault = "=", "-", "#"
	}
	done := int(float64(width) * float64(e.At) / float64(max(e.Total, 1)))
	done = min(max(done, 0), width)
	mark := full
	if t.faults > 0 {
		mark = fault
	}
	return strings.Repeat(full, max(0, done-1)) + strings.Repeat(mark, min(done, 1)) + strings.Repeat(empty, width-done)
}

func stamp(d time.Duration) string { return fmt.Sprintf("%5.1fs", d.Seconds()) }

func (t *timeline) bold(text string) string { return t.paint(text, lipgloss.NewStyle().Bold(true)) }

func (t *timeline) paint(text string, style lipgloss.Style) string {
	return t.ws.PaintErr(text, style)
}

// line prints a permanent line above the updated one.
func (t *timeline) line(format string, args ...any) {
	t.clear()
	t.ws.Say(format, args...)
	if t.live && t.last != "" {
		t.draw(t.last)
	}
}

func (t *timeline) draw(text string) {
	if !t.live {
		return
	}
	t.clear()
	t.last = text
	_, _ = fmt.Fprint(t.ws.Stderr, ansi.Truncate(text, max(t.ws.Width(t.ws.Stderr)-1, 10), ""))
	t.drawn = true
}

func (t *timeline) clear() {
	if t.drawn {
		_, _ = fmt.Fprint(t.ws.Stderr, "\r\x1b[K")
		t.drawn = false
	}
}

// close removes the updated line.
func (t *timeline) close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.clear()
	t.last = ""
}
