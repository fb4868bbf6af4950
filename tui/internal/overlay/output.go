package overlay

import (
	"math"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// output shows the output of a job.
type output struct {
	screen *screen.Screen
	job    *action.Job
	title  string
	stop   func(*action.Job)
	scroll pane.Scroll
}

// Output opens the end of a job's output, or the beginning if the page has shown that. The user can stop the job.
func Output(s *screen.Screen, j *action.Job, stop func(*action.Job)) {
	o := &output{screen: s, job: j, title: "$ " + j.Command(), stop: stop}
	if j.Output == action.Beside && j.Done {
		o.scroll.Back = math.MaxInt32
	}
	s.Overlay = o
}

// CloseOutput closes the window with a job's output, if that is open.
func CloseOutput(s *screen.Screen, j *action.Job) {
	if o, ok := s.Overlay.(*output); ok && o.job == j {
		s.Overlay = nil
	}
}

// Line opens a line that is too long for its list.
func Line(s *screen.Screen, line string) { Text(s, "the whole line", []string{line}) }

// Text opens some lines at their beginning.
func Text(s *screen.Screen, title string, lines []string) {
	o := &output{screen: s, job: &action.Job{Done: true, Lines: lines}, title: title}
	o.scroll.Back = math.MaxInt32
	s.Overlay = o
}

func (o *output) Update(msg tea.Msg) tea.Cmd {
	switch k, _ := msg.(tea.KeyPressMsg); {
	case scroll(&o.scroll, msg, -1):
	case k.String() == "X" && !o.job.Done:
		o.stop(o.job)
		o.screen.Overlay, o.screen.Note = nil, "stopped: "+o.job.Command()
	case keymap.Copy.Matches(k):
		o.screen.Note = "copied the output"
		return tea.SetClipboard(strings.Join(o.job.Report(), "\n"))
	case keymap.Back.Matches(k), keymap.Enter.Matches(k), keymap.Quit.Matches(k), keymap.Output.Matches(k):
		o.screen.Overlay = nil // the command keeps running
	}
	return nil
}

func (o *output) Draw(r cell.Region) {
	lines, spinner := o.job.Report(), string(o.screen.Spinner())
	state := "esc: close   y: copy"
	if !o.job.Done {
		state = spinner + " " + numfmt.Duration(o.screen.Now().Sub(o.job.Started)) + "  esc: hide  X: stop"
	}

	wide := max(cell.Width(o.title)+cell.Width(state)+12, 50)
	for _, l := range lines {
		wide = max(wide, cell.Width(l)+4)
	}
	if !o.job.Done {
		wide = max(wide, r.W*3/4) // the same width for all lines to come
	}
	wide = min(wide, r.W-2)
	lines = wordwrap.Indented(lines, wide-4)
	if o.job.Status != "" && !o.job.Done {
		lines = append(lines, spinner+" "+o.job.Status)
	}

	box := o.screen.Window(r, wide, min(max(len(lines), 3)+2, r.H-2), o.title, state)
	o.scroll.Back = min(max(o.scroll.Back, 0), max(len(lines)-box.H, 0))
	first := max(len(lines)-box.H-o.scroll.Back, 0)
	for y := 0; y < box.H && first+y < len(lines); y++ {
		box.Text(1, y, lines[first+y], cell.In(o.ink(lines[first+y])), box.W-2)
	}
}

func (o *output) ink(line string) cell.Ink {
	switch isDiff := o.job.Redesigns(); {
	case strings.HasPrefix(line, "error:"), isDiff && strings.HasPrefix(line, "  - "):
		return cell.Bad
	case isDiff && strings.HasPrefix(line, "  + "):
		return cell.Good
	}
	return cell.Plain
}
