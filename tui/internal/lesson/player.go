package lesson

import (
	"context"
	"sync"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Stage is the lab on display, as a lesson uses it.
type Stage interface {
	// Watched returns its feed.
	Watched() *feed.Feed
	// Card completes a result card with the step's view at its moment.
	Card(result *card.Card, found *moment.Found) *card.Card
	// Restudy loads its exercises again.
	Restudy() tea.Cmd
}

// Host is the dashboard, as a lesson uses it. Its functions are called on the dashboard's goroutine.
type Host struct {
	Stage func() Stage
	// Front opens the page of the lesson.
	Front func()
	// Follow shows another lab for a course, or none for nil.
	Follow func(*port.Session) tea.Cmd
	// Ended gets the lab to start next, or "".
	Ended func(next string) tea.Cmd
}

// Player plays the lessons of all labs, or one course.
type Player struct {
	// Course is a lesson that starts and chooses its labs itself, or nil.
	Course lessonport.Lesson

	ctx     context.Context
	home    port.Home
	host    Host
	lessons map[string]*Lesson // by project; a course has none
	wg      sync.WaitGroup
}

// NewPlayer returns a player whose lessons end with the context.
func NewPlayer(ctx context.Context, course lessonport.Lesson, home port.Home, host Host) *Player {
	return &Player{Course: course, ctx: ctx, home: home, host: host, lessons: map[string]*Lesson{}}
}

// Of returns the course or a project's lesson, or nil if it has not started.
func (p *Player) Of(project string) *Lesson {
	if p.Course != nil {
		project = ""
	}
	return p.lessons[project]
}

// Put makes a lesson that of a project.
func (p *Player) Put(project string, l *Lesson) { p.lessons[project] = l }

// Play starts or continues the course, or else the lesson of a session. It returns nil if there is neither.
func (p *Player) Play(s *port.Session) tea.Cmd {
	l := New()
	plays, project, home := p.Course, "", p.home
	if plays == nil {
		plays, project, home = s.Lesson, s.Project, nil
	}
	if plays == nil {
		return nil
	}

	ctx, cancel := context.WithCancel(p.ctx)
	l.out, l.cancel = make(chan screen.Result, 64), cancel
	p.Put(project, l)
	shown := newPage(ctx, l, p.host, home)
	p.wg.Go(func() {
		defer close(l.out)
		defer cancel()
		next, err := plays.Play(ctx, shown)
		shown.flush()

		ended := func() tea.Cmd {
			l.Over, l.Err, l.Prompt = true, err, ""
			return p.host.Ended(next)
		}
		select { // also after the learner has cancelled the context
		case l.out <- ended:
		case <-p.ctx.Done():
		}
	})
	return l.Next()
}

// Close ends all lessons, and waits for them.
func (p *Player) Close() {
	for _, l := range p.lessons {
		l.cancel()
	}
	p.wg.Wait()
}
