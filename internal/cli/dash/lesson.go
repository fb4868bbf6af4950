package dash

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// pageConsole returns a console that prints to a page of the dashboard.
func pageConsole(page lessonport.LessonPage) *console.Console {
	con := plainConsole(page)
	con.Page = page.(console.Page) // the dashboard has only one kind of page
	return con
}

// dashLesson plays the lesson of a running lab in the dashboard.
type dashLesson struct {
	config   workspace.Config
	terminal *console.Console
}

// Play leads the learner through the lab.
func (d dashLesson) Play(ctx context.Context, page lessonport.LessonPage) (string, error) {
	ws := workspace.New(d.config, pageConsole(page))
	defer ws.Close()
	return course.TeachRunning(ctx, ws, d.terminal, d.config.DefaultLab)
}

// LessonScreen returns the dashboard as the screen of `ddsctl learn`.
func LessonScreen(ws *workspace.Workspace, execute Executor) course.Screen {
	return func(ctx context.Context, play func(context.Context, *workspace.Workspace) error) error {
		if err := console.RequireForeground(ws.Stdout); err != nil {
			return err
		}

		options, err := dashLook(ws.Console, dashOptions{theme: "auto"})
		if err != nil {
			return err
		}
		course := &dashCourse{config: ws.Config, adjusted: ws.Adjusted, play: play}
		home := &dashHome{ws: ws, interval: collect.DefaultInterval, past: newDashPast()}
		options.Home = home
		options.Commander, options.Course = filteredCommander{dashCommander{ws.Config, execute}, home}, course
		if err := tui.Run(ctx, options, tui.Terminal{Out: ws.Stdout}); err != nil {
			return err
		}
		return course.err
	}
}

// dashCourse plays the lessons of `ddsctl learn`, and keeps their error until the screen has closed.
type dashCourse struct {
	adjusted *workspace.Adjusted
	config   workspace.Config
	play     func(context.Context, *workspace.Workspace) error
	err      error
}

// Play leads the learner from lab to lab.
func (d *dashCourse) Play(ctx context.Context, page lessonport.LessonPage) (string, error) {
	ws := workspace.New(d.config, pageConsole(page))
	defer ws.Close()
	ws.Adjusted = d.adjusted
	if err := d.play(ctx, ws); ctx.Err() == nil || !errors.Is(err, context.Canceled) {
		d.err = err
	}
	return "", d.err
}
