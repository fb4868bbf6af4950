// Package lab is one lab while it is on display: its feed, the means to change it, and the choices that all pages
// share, such as the selected node. Opening a lab creates a new Lab, so nothing has to be reset.
package lab

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	drawn "github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/control"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Services last as long as the dashboard.
type Services struct {
	Context context.Context
	Screen  *screen.Screen
	Queue   *action.Queue
	Lessons *lesson.Player
	Home    port.Home // nil during a replay
}

// Lab is the lab on display.
type Lab struct {
	// Absent is set if there is no lab to show: in the picker, and between the labs of a course.
	Absent bool

	Feed    *feed.Feed
	Actions *control.Actions
	Design  *control.Design
	Trials  *control.Trials

	// Graph has the selected node, and the places of all nodes.
	Graph    *topology.View
	Views    Views
	Workload Workload
	Recorded Recorded
	Study    feed.Study

	services Services
	shells   map[string]bool // whether a container has a shell, by ID
}

// Left is what the dashboard keeps of a lab that it has shown before.
type Left struct {
	past  *feed.Past
	graph *topology.View
}

// Open starts to follow a session, or returns an absent lab for nil. left is what Close has returned for the same lab,
// or the zero value.
func Open(services Services, s *port.Session, left Left) *Lab {
	l := &Lab{Absent: s == nil, Graph: left.graph, services: services, shells: map[string]bool{}}
	if l.Absent {
		s = &port.Session{}
	}

	l.Feed = feed.New(services.Context, s, services.Screen.Now, left.past)
	l.Feed.OnSeek(l.follow)
	l.Actions = control.NewActions(services.Queue, l.Feed, services.Screen)
	l.Design = control.NewDesign(services.Context, l.Actions, l.Feed, services.Screen, services.Home)
	l.Trials = control.NewTrials(services.Context, l.Actions, l.Design, l.Feed, services.Screen, l.showViewOf)
	l.Describe(s.Source)

	if left.past == nil {
		l.Graph = topology.NewView(l.Feed.Memory)
	}
	l.Views = newViews(s.Views, l.Feed.Archive())

	if !l.Absent {
		l.Feed.Start()
	}
	return l
}

// Describe takes what a source knows besides its Snapshots: the lab's design, or what a recording plays.
func (l *Lab) Describe(source port.Source) {
	if source == nil { // there is no lab
		return
	}

	if l.services.Lessons.Course == nil { // a course changes its labs itself
		l.Design.Use(source)
	}
	l.Trials.Use(source)
	if played := source.Recording(); played != nil {
		l.Recorded.Steps = played.Steps
		l.Feed.Replays(played.Steps)
	}
}

// Close stops following the lab. Its jobs and its lesson go on.
func (l *Lab) Close() Left {
	left := Left{l.Feed.Keep(), l.Graph}
	l.Feed.Close()
	return left
}

// Project returns the name of the running lab.
func (l *Lab) Project() string { return l.Feed.Session.Project }

// About returns one sentence about what the lab does, or "".
func (l *Lab) About() string { return cell.Sanitize(cmp.Or(l.Design.About, l.Feed.Session.About)) }

// Watched implements lesson.Stage.
func (l *Lab) Watched() *feed.Feed { return l.Feed }

// Lesson returns the lab's lesson, or the course. It is nil if that has not started.
func (l *Lab) Lesson() *lesson.Lesson { return l.services.Lessons.Of(l.Project()) }

// Process takes in news from the feed.
func (l *Lab) Process(news any) tea.Cmd {
	switch news := news.(type) {
	case telemetry.Snapshot:
		return l.take(news)
	case []pane.LogLine:
		l.Feed.Log(news)
	case feed.Lost:
		l.Feed.Lose(news)
	case feed.Ended:
		l.Feed.End()
	case feed.Study:
		l.Study = news
	case feed.Replaced:
		l.Actions.Switched()
		if views := l.Feed.Session.Views; !reflect.DeepEqual(views, news.Old.Views) {
			l.Views = newViews(views, l.Feed.Archive())
			if e, found := l.Trials.Latest(); found && l.Trials.UnderWay(e) {
				l.showViewOf(e)
			}
		}
	}
	return nil
}

func (l *Lab) take(s telemetry.Snapshot) tea.Cmd {
	var shown func(telemetry.Snapshot) telemetry.Snapshot
	playing := l.Lesson()
	if playing != nil && playing.Workbench != nil {
		shown = lesson.WithoutIdleClient
	}
	if !l.Feed.Take(s, shown) {
		return nil
	}

	if !l.Feed.Paused() {
		l.follow()
		if l.Feed.Recorded() && (l.AtResult() || l.Trials.AwaitsKey()) {
			l.Feed.Pause()
		}
		l.Trials.Open()
	}
	if playing != nil {
		playing.Measured.Add(s)
	}

	cmd := tea.Batch(l.Actions.Follow(s), l.findShells(), l.Design.Follow(s))
	if l.WhyNoDesign() != "" || playing.Running() { // a lesson applies its files itself
		return cmd
	}
	return tea.Batch(cmd, l.Design.ApplySaved())
}

// follow adapts the choices to the moment on display.
func (l *Lab) follow() {
	l.Workload.follow(l.Feed.Snapshot, l.Graph.Selected())
	l.followStep()
	l.Trials.Follow()
}

// Restudy loads the exercises again.
func (l *Lab) Restudy() tea.Cmd {
	study := l.Feed.Session.Study
	if study == nil {
		return nil
	}

	load := func() ([]pane.Exercise, error) { return study.Exercises(l.services.Context) }
	return screen.RunAsync(load, func(exercises []pane.Exercise, _ error) tea.Cmd {
		if exercises != nil {
			l.Study.Exercises = exercises
		}
		return nil
	})
}

// Data returns the moment on display for the panels, with its nodes as the topology shows them. While a command may be
// recreating containers, it has no project, so that no panel advises to restore them.
func (l *Lab) Data() pane.Data {
	f, look := l.Feed, l.services.Screen.Look.Theme
	s := drawn.WithMissing(f.Snapshot)
	s.Nodes = slices.Clone(s.Nodes)
	for i, n := range s.Nodes {
		s.Nodes[i].Health = symptom.HealthWith(symptom.Kind(f.Memory.Strains()[n.Name].Word), n.Health)
	}
	if len(l.services.Queue.Running()) > 0 {
		s.Project = ""
	}

	now := l.services.Screen.Now()
	if f.Paused() || f.Session.Replay {
		now = s.Time
	}
	return pane.Data{Snapshot: s, History: f.History, Now: now, Strains: f.Memory.Strains(), Shells: l.shells,
		Braille: look.Braille, ASCII: look.ASCII, Color: !look.NoColor}
}
