package tui

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/command"
	"github.com/ddsctl/ddsctl/tui/internal/lab"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/page/picker"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Options configure the dashboard.
type Options struct {
	Theme     theme.Options
	AutoTheme bool // ask the terminal for its background colour
	Home      Home
	Commander Commander
	// Session is the lab to open first; nil opens the picker.
	Session *Session
	// Course is a lesson that starts and chooses its labs itself. The dashboard opens on its page and ends with it.
	Course lessonport.Lesson
	Now    func() time.Time
	// Choose is the lab of the catalogue to select in the picker, or "".
	Choose string
	// Still disables animations.
	Still bool
	// Heard is called with every Snapshot, Resized with every new size of the terminal. Both can be nil.
	Heard   func(telemetry.Snapshot) error
	Resized func(width, height int)
	// Opened is called with every lab that the dashboard begins to show. It can be nil.
	Opened func(*Session)
	// SelectedAt returns the node that is selected at a time, for frames without a terminal. It may be nil.
	SelectedAt func(time.Time) string
}

// Model is the dashboard. It implements Bubble Tea's model: it routes messages to the lab and the page on display, and
// arranges the screen.
type Model struct {
	options  Options
	services lab.Services
	screen   *screen.Screen
	redraw   redraw

	picker  *picker.Picker
	picking bool
	left    map[string]lab.Left // by project
	typed   []string

	// These three are replaced whenever another lab is shown.
	lab      *lab.Lab
	tabs     *page.Tabs
	commands *command.Commands

	mouseOff bool
	quitting bool
}

// New returns a dashboard. Its goroutines end when Close is called or the context ends.
func New(ctx context.Context, o Options) *Model {
	if o.Now == nil {
		o.Now = time.Now
	}
	m := &Model{options: o, left: map[string]lab.Left{}, redraw: redraw{dirty: true}}
	m.screen = screen.New(screen.NewLook(o.Theme, o.AutoTheme), o.Now)
	m.screen.Still = o.Still

	m.services = lab.Services{Context: ctx, Screen: m.screen, Home: o.Home}
	m.services.Queue = action.NewQueue(ctx, o.Commander, o.Now)
	m.services.Lessons = lesson.NewPlayer(ctx, o.Course, o.Home, lesson.Host{
		Stage:  func() lesson.Stage { return m.lab },
		Front:  func() { m.tabs.Open(page.Learn) },
		Follow: m.follow,
		Ended:  m.lessonEnded,
	})
	m.picker = picker.New(m.services, picker.Host{Lab: func() *lab.Lab { return m.lab }, Show: m.show}, o.Choose)

	if o.Course != nil {
		m.show(nil)
		m.tabs.Open(page.Learn)
		return m
	}
	m.show(o.Session)
	m.picking = o.Session == nil
	return m
}

// Init starts the dashboard.
func (m *Model) Init() tea.Cmd {
	cmds := []tea.Cmd{second(), m.lab.Feed.Next()}
	if m.options.AutoTheme {
		cmds = append(cmds, tea.RequestBackgroundColor)
	}
	if m.picking {
		cmds = append(cmds, m.picker.Load())
	}
	if m.options.Course != nil {
		cmds = append(cmds, m.services.Lessons.Play(m.lab.Feed.Session))
	}
	return tea.Batch(cmds...)
}

// Close stops everything that the dashboard has started, and waits for it.
func (m *Model) Close() {
	m.lab.Feed.Close()
	m.services.Lessons.Close()
	m.services.Queue.Close()
}

// show replaces the lab on display by a session, or by none for nil.
func (m *Model) show(s *Session) tea.Cmd {
	if m.lab != nil {
		m.left[m.lab.Project()] = m.lab.Close()
	}
	var left lab.Left
	if s != nil && m.options.Course == nil { // in a course, the nodes of another variant would stay in the topology
		left = m.left[s.Project]
	}
	if s != nil && m.options.Opened != nil {
		m.options.Opened(s)
	}

	m.lab, m.picking = lab.Open(m.services, s, left), false
	m.commands = &command.Commands{Labs: m.picker, Words: m.words, History: &m.typed}
	m.tabs = page.NewTabs(page.Env{Services: m.services, Lab: m.lab, Palette: m.commands.Propose}, pages)
	m.commands.Env = m.tabs.Env()
	return m.lab.Feed.Next()
}

// pick leaves the lab for the picker.
func (m *Model) pick() tea.Cmd {
	before := m.lab.Project()
	m.show(nil)
	m.picking, m.screen.Overlay = true, nil
	return m.picker.Visit(before)
}

// follow shows the lab that a course has chosen, on the same page.
func (m *Model) follow(s *Session) tea.Cmd {
	open := m.tabs.Name()
	cmd := m.show(s)
	clear(m.left)
	m.tabs.Open(open)
	return cmd
}

// lessonEnded quits after a course. After the lesson of a lab, it goes on with that of the next one, if there is one.
func (m *Model) lessonEnded(next string) tea.Cmd {
	switch {
	case m.options.Course != nil:
		return m.quit()
	case next == "":
		return nil
	}

	return m.picker.Start(next, act.Up(next), func() tea.Cmd {
		m.tabs.Open(page.Learn)
		return m.services.Lessons.Play(m.lab.Feed.Session)
	})
}

// page returns the page on display.
func (m *Model) page() page.Page {
	if m.picking {
		return m.picker
	}
	return m.tabs.Page()
}
