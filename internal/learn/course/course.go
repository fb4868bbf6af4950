// Package course leads a learner through the catalogue: the map, the path from one lesson to the next, and its end.
package course

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Screen opens the dashboard for a lesson. play gets a workspace that prints to the lesson's page.
type Screen func(ctx context.Context, play func(context.Context, *workspace.Workspace) error) error

// StartError is why the lesson of a lab could not begin.
type StartError struct {
	error
	Ref string
}

func (e StartError) Unwrap() error { return e.error }

// navigator leads a learner from lab to lab.
type navigator struct {
	ws       *workspace.Workspace
	terminal *console.Console // that of ws, unless that is a page
	store    progress.Store
	images   *lessonrun.Prefetch // still provides the images of the lesson that comes next; it may be nil
	order    order
	farewell string // how to continue; it is printed after the screen has closed
}

func newNavigator(ws *workspace.Workspace, terminal *console.Console) *navigator {
	return &navigator{ws: ws, terminal: terminal, store: progress.New("", nil)}
}

// Learn plays lessons, starting with the lab that ref names or, without one, the next lab of the learner's path.
// Without a screen, it prints them as scrolling text. trust is about the lab that ref names.
func Learn(ctx context.Context, ws *workspace.Workspace, ref string, restart, trust bool, screen Screen) error {
	_, reads := console.Terminal(ws.Stdin)
	_, shows := console.Terminal(ws.Stdout)
	if !reads || !shows {
		return printLesson(ctx, ws, ref, trust)
	}
	return onScreen(ctx, ws, screen, func(ctx context.Context, c *navigator) error {
		return c.play(ctx, ref, restart, trust)
	})
}

// onScreen runs a course on a screen, which may be nil, and then prints its farewell.
func onScreen(
	ctx context.Context, ws *workspace.Workspace, screen Screen, run func(context.Context, *navigator) error,
) error {
	farewell := ""
	play := func(ctx context.Context, on *workspace.Workspace) error {
		c := newNavigator(on, ws.Console)
		defer func() { farewell = c.farewell }()
		return run(ctx, c)
	}
	var err error
	if screen == nil {
		err = play(ctx, ws)
	} else {
		err = screen(ctx, play)
	}
	if farewell != "" {
		ws.Say("%s", farewell)
	}
	return err
}

// printLesson prints all steps of a lab. The default is the next one of the path.
func printLesson(ctx context.Context, ws *workspace.Workspace, ref string, trust bool) error {
	if ref == "" {
		p, err := loadPath(ctx, progress.New("", nil))
		if err != nil {
			return err
		}
		if p.next() == "" {
			p.route = wholeBook
		}
		if ref = p.next(); ref == "" {
			ws.Say("you have finished every lab. `ddsctl learn LAB --restart` repeats one.")
			return nil
		}
	}
	lab, steps, err := lessonrun.Open(ctx, ref, trust)
	if err != nil {
		return err
	}
	if err := lessonrun.PersonalSteps(ctx, ws.Console, lab, steps); err != nil {
		return err
	}
	_, offer, err := programOf(ctx, lab)
	if err != nil {
		return err
	}
	return ws.Markdown(lesson.Outline(lessonrun.WithCurvesAsText(lab.Format, steps)) + offer)
}

// play plays one lesson after another, until the learner stops.
func (n *navigator) play(ctx context.Context, ref string, restart, trust bool) (err error) {
	defer func() { n.images.Pause() }()
	if ref != "" {
		n.order = namedOrder
	} else if ref, err = n.startFromMap(ctx); err != nil {
		return err
	}
	for ; ref != ""; restart, trust = false, false {
		trust = trust || lessonrun.RunsTrusted(ctx, n.ws, ref)
		lab, steps, err := lessonrun.Open(ctx, ref, trust)
		if err != nil {
			return err
		}
		if lab, err = lessonrun.AdaptToRunning(ctx, n.ws, lab, steps); err != nil {
			return StartError{err, ref}
		}
		if restart {
			if err := n.store.ForgetSteps(lab.Slug); err != nil {
				return err
			}
		}
		if ref, err = n.teach(ctx, lab, steps, trust); err != nil {
			return err
		}
	}
	return nil
}

// turn starts a page that is not a step.
func (n *navigator) turn() {
	if n.ws.Page != nil {
		n.ws.Page.Turn(0, 0)
	}
}

// teach plays the lesson of one lab, and returns the lab to continue with, or "" to stop.
func (n *navigator) teach(
	ctx context.Context, lab *labs.Lab, steps []lesson.Step, trusted bool,
) (next string, err error) {
	p, err := loadPath(ctx, n.store)
	if err != nil {
		return "", err
	}

	n.order = n.order.resolved(p, lab.Slug)
	upcoming := p.after(lab.Slug).sequelTo(lab.Slug, n.order).lab()
	options := lessonrun.Options{Terminal: n.terminal, Trusted: trusted, Place: p.place(lab.Slug), Images: n.images}
	options.NextImages = lessonrun.PrefetchImages(ctx, n.ws, upcoming)
	session, err := lessonrun.NewSession(ctx, n.ws, lab, steps, options)
	if err != nil {
		return "", err
	}
	defer func() {
		n.images.Pause()
		n.images = options.NextImages
		if err != nil || next != upcoming || next == "" {
			n.images.Pause()
		}
		err = errors.Join(err, session.Close())
	}()

	if ended, err := n.outcome(ctx, lab, steps, session.Play(ctx)); !ended {
		return "", err
	}

	options.NextImages.Resume(ctx)
	return n.finish(ctx, session, steps)
}

// outcome takes the result of playing steps, and reports whether they have come to their end. If the learner has
// stopped, it sets the farewell and returns no error.
func (n *navigator) outcome(ctx context.Context, lab *labs.Lab, steps []lesson.Step, err error) (bool, error) {
	if ctx.Err() != nil || errors.Is(err, lesson.ErrStopped) || errors.Is(err, io.EOF) {
		n.farewell = n.stopped(lab, steps)
		return false, nil
	}
	return err == nil, err
}

// stopped returns how to go on after the learner has stopped a lesson.
func (n *navigator) stopped(lab *labs.Lab, steps []lesson.Step) string {
	onward := fmt.Sprintf("`ddsctl learn %s` continues here", quote.Path(handout.Ref(lab)))
	if done, err := n.store.Load(lab.Slug); err == nil && len(lessonrun.StepsLeft(steps, done)) == 0 {
		onward = "You have finished this lesson: `ddsctl learn` continues your path"
	}
	return fmt.Sprintf("\nyour progress is saved. %s, and `ddsctl lab down %s` removes the lab.",
		onward, lab.Project.Name)
}

// TeachRunning plays the lesson of a running lab on a page of the dashboard, and returns the lab to continue with, or
// "" to stop. terminal is for programs that need it.
func TeachRunning(
	ctx context.Context, ws *workspace.Workspace, terminal *console.Console, project string,
) (string, error) {
	l, err := ws.Find(ctx, project)
	if err != nil {
		return "", err
	}
	lab, steps, err := lessonrun.OfRunning(ctx, ws, l)
	if err != nil {
		return "", err
	}
	c := newNavigator(ws, terminal)
	c.order = namedOrder
	next, err := c.teach(ctx, lab, steps, l.Asked().Trust)
	c.images.Pause()
	if c.farewell != "" {
		ws.Say("%s", c.farewell)
	}
	return next, err
}
