package lesson

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/terminal"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// page implements lessonport.WorkbenchScreen for the goroutine of a lesson. It sends each change to the dashboard's.
type page struct {
	lesson *Lesson
	ctx    context.Context // of the lesson, whose other methods have none
	host   Host
	home   port.Home // nil unless the lesson chooses the lab on display

	following sync.Mutex // a lesson may change the lab in the background
	followed  string

	mu       sync.Mutex // the commands of a pipeline write concurrently
	lines    action.LineWriter
	progress action.LineWriter
}

func newPage(ctx context.Context, l *Lesson, host Host, home port.Home) *page {
	p := &page{lesson: l, ctx: ctx, host: host, home: home}
	p.lines.OnLine = func(line string) {
		line = strings.TrimRight(cell.Sanitize(line), " ")
		l.status.Store(nil)
		p.tell(func(l *Lesson) { l.Text.Output(line) })
	}
	p.progress.OnLine = func(line string) {
		line = strings.TrimSpace(cell.Sanitize(line))
		p.tell(func(l *Lesson) { l.Finished = screen.KeepLast(append(l.Finished, line), action.KeptOutput) })
	}
	p.progress.OnStatus = func(string) { p.tell(func(*Lesson) {}) } // redraws
	return p
}

func (p *page) send(change screen.Result) {
	select {
	case p.lesson.out <- change:
	case <-p.ctx.Done():
	}
}

// tell sends a change that starts no further work.
func (p *page) tell(change func(*Lesson)) { p.send(screen.Change(func() { change(p.lesson) })) }

// feed may only be called on the dashboard's goroutine.
func (p *page) feed() *feed.Feed { return p.host.Stage().Watched() }

func (p *page) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lines.Write(b)
}

func (p *page) flush() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lines.Flush()
}

func (p *page) Progress() io.Writer { return progressPage{p} }

// progressPage receives the progress displays of a lesson.
type progressPage struct{ page *page }

func (p progressPage) Write(b []byte) (int, error) {
	p.page.mu.Lock()
	defer p.page.mu.Unlock()
	return p.page.progress.Write(b)
}

// Status shows what the lesson does at the moment.
func (p progressPage) Status(doing activity.Activity) { p.page.Status(doing) }

// Status shows what the lesson does at the moment.
func (p *page) Status(doing activity.Activity) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lesson.status.Store(&doing.Text)
	p.progress.Status(doing)
}

func (p *page) Place(text string) {
	p.tell(func(l *Lesson) { l.Place, l.OnCall = cell.Sanitize(text), false })
}

func (p *page) Turn(number, steps int) {
	p.flush()
	p.send(func() tea.Cmd {
		l := p.lesson
		l.Text.Turn()
		l.Line.dropLines()
		l.Step, l.Finished = Step{Begun: p.feed().Snapshot.Time}, nil
		if steps > 0 {
			l.Title = fmt.Sprintf("step %d of %d", number, steps)
		}
		return p.host.Stage().Restudy() // the previous step may have been an exercise
	})
}

func (p *page) Markdown(text string) error {
	p.flush()
	p.tell(func(l *Lesson) { l.Text.Markdown(text) })
	return p.ctx.Err()
}

func (p *page) Ask(ctx context.Context, prompt string) (string, error) {
	p.flush()
	p.lesson.status.Store(nil)
	p.tell(func(l *Lesson) {
		l.Prompt, l.Finished = strings.Trim(prompt, "[] "), nil
		l.answerQueued(p.feed())
	})

	select {
	case line := <-p.lesson.answer:
		return line, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

// Read waits while the learner reads a text that asks nothing, until they close it.
func (p *page) Read(ctx context.Context) {
	p.tell(func(l *Lesson) { l.Reading = true })
	defer p.tell(func(l *Lesson) { l.Reading = false })
	_, _ = p.Ask(ctx, "Enter: close, q: close") // Ctrl-C closes it, too
}

// Remember adds a command line to the history of the prompt.
func (p *page) Remember(line string) { p.tell(func(l *Lesson) { l.Line.remember(line) }) }

// Interject continues the page as if the learner had entered a line, because they have acted elsewhere.
func (p *page) Interject(line string) {
	p.flush()
	p.tell(func(l *Lesson) {
		l.Prompt, l.Front = "", Unchosen
		l.Text.Answer(line)
	})
}

func (p *page) Follow(ctx context.Context, project, version string) (err error) {
	p.following.Lock()
	defer p.following.Unlock()
	if p.home == nil || p.followed == project+" "+version {
		return nil
	}

	var s *port.Session
	if project != "" {
		if s, err = p.home.Open(ctx, project); err != nil {
			return err
		}
		s.Past = nil // the nodes of another variant would stay in the topology
	}
	p.followed = project + " " + version

	var taken atomic.Bool
	unused := context.AfterFunc(p.ctx, func() {
		if !taken.Swap(true) && s != nil && s.Close != nil {
			_ = s.Close()
		}
	})
	p.send(func() tea.Cmd {
		unused()
		if taken.Swap(true) {
			return nil
		}
		return p.host.Follow(s)
	})
	return nil
}

func (p *page) Predict(prediction lessonport.Prediction) {
	p.tell(func(l *Lesson) { l.Measured.Prediction = &prediction })
}

func (p *page) Measure() (done func()) {
	p.tell(func(l *Lesson) { l.Measured.begin(p.feed().Complete()) })
	return func() { p.tell(func(l *Lesson) { l.Measured.Live = false }) }
}

func (p *page) Interruptible(stop func()) (done func()) {
	p.tell(func(l *Lesson) { l.interrupt = stop })
	return func() { p.tell(func(l *Lesson) { l.interrupt = nil }) }
}

func (p *page) Suspend(run func() error) error {
	var begun atomic.Bool
	ended := make(chan error, 1)
	p.send(func() tea.Cmd {
		return terminal.Call(func() (err error) {
			if !begun.Swap(true) {
				err = run()
				ended <- err
			}
			return err
		}, p.lesson.interrupt, "your command to end")
	})

	select {
	case err := <-ended:
		return err
	case <-p.ctx.Done():
		if begun.Swap(true) {
			return <-ended
		}
		return p.ctx.Err()
	}
}

func (p *page) Present(s lessonport.Subject) { p.tell(func(l *Lesson) { l.Subject = s }) }

// Seen returns the Snapshots that the dashboard has of the lab on display, oldest first, without single requests.
func (p *page) Seen() []telemetry.Snapshot {
	seen := make(chan []telemetry.Snapshot, 1)
	p.tell(func(*Lesson) { seen <- p.feed().All() })

	select {
	case all := <-seen:
		return all
	case <-p.ctx.Done():
		return nil
	}
}

// Hold shows a result card in place of the lab, until the learner goes on. nil withdraws it.
func (p *page) Hold(result *card.Card, found *moment.Found) {
	p.tell(func(l *Lesson) {
		counts := l.Result.HasTable() && result.HasTable() // a running trial must not undo the learner's choice
		l.Result = p.host.Stage().Card(result, found)
		if !counts {
			l.Watching, l.Front = false, Unchosen
		}
	})
}

// OnCall makes the page that of an incident, and brings it to the front: the learner may be investigating elsewhere.
func (p *page) OnCall() {
	p.tell(func(l *Lesson) {
		l.OnCall, l.Place = true, "on call"
		p.host.Front()
	})
}

func (p *page) Workbench(w *lessonport.Workbench) { p.tell(func(l *Lesson) { l.Workbench = w }) }

func (p *page) Clear(title string) {
	p.flush()
	p.tell(func(l *Lesson) { l.Text, l.Title = pane.Step{}, cell.Sanitize(title) })
}

func (p *page) Diagram(d sequence.Diagram) {
	p.flush()
	p.tell(func(l *Lesson) { l.Text.Diagram(d) })
}
