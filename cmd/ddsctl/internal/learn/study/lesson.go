package study

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/classlabs"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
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

// course leads a learner from lab to lab.
type course struct {
	ws       *workspace.Workspace
	terminal *console.Console // that of ws, unless that is a page
	store    progress.Store
	ahead    *ahead // still provides the images of the lesson that comes next; it may be nil
	farewell string // how to continue; it is printed after the screen has closed
}

func newCourse(ws *workspace.Workspace, terminal *console.Console) *course {
	return &course{ws: ws, terminal: terminal, store: progress.New("", nil)}
}

// Learn plays lessons, starting with the lab that ref names or, without one, the next lab of the learner's path. Without
// a screen, it prints them as scrolling text. trust is about the lab that ref names.
func Learn(ctx context.Context, ws *workspace.Workspace, ref string, restart, trust bool, screen Screen) error {
	_, reads := console.Terminal(ws.Stdin)
	_, shows := console.Terminal(ws.Stdout)
	if !reads || !shows {
		return printLesson(ctx, ws, ref, trust)
	}
	return onScreen(ctx, ws, screen, func(ctx context.Context, c *course) error {
		return c.play(ctx, ref, restart, trust)
	})
}

// onScreen runs a course on a screen, which may be nil, and then prints its farewell.
func onScreen(
	ctx context.Context, ws *workspace.Workspace, screen Screen, run func(context.Context, *course) error,
) error {
	farewell := ""
	play := func(ctx context.Context, on *workspace.Workspace) error {
		c := newCourse(on, ws.Console)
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
	lab, steps, err := openLesson(ctx, ref, trust)
	if err != nil {
		return err
	}
	if err := personalSteps(ctx, ws.Console, lab, steps); err != nil {
		return err
	}
	_, offer, err := programOf(ctx, lab)
	if err != nil {
		return err
	}
	return ws.Markdown(lesson.Outline(steps) + offer)
}

// play plays one lesson after another, until the learner stops.
func (c *course) play(ctx context.Context, ref string, restart, trust bool) (err error) {
	defer func() { c.ahead.pause() }()
	if ref == "" {
		if ref, err = c.startFromMap(ctx); err != nil {
			return err
		}
	}
	for ; ref != ""; restart, trust = false, false {
		trust = trust || runsTrusted(ctx, c.ws, ref)
		lab, steps, err := openLesson(ctx, ref, trust)
		if err != nil {
			return err
		}
		if lab, err = runningLesson(ctx, c.ws, lab, steps); err != nil {
			return StartError{err, ref}
		}
		if restart {
			if err := c.store.ForgetSteps(lab.Slug); err != nil {
				return err
			}
		}
		if ref, err = c.teach(ctx, lab, steps, trust); err != nil {
			return err
		}
	}
	return nil
}

// turn starts a page that is not a step.
func (c *course) turn() {
	if c.ws.Page != nil {
		c.ws.Page.Turn(0, 0)
	}
}

// runningLesson adapts a lesson to its lab if that is running or stopped. Otherwise it returns the lab unchanged.
func runningLesson(ctx context.Context, ws *workspace.Workspace, lab *labs.Lab, steps []lesson.Step) (*labs.Lab, error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return nil, err
	}
	running := workspace.Having(all, workspace.Running, workspace.Stopped)
	if l, ok := workspace.Only(running); ok && l.Slug == lab.Slug {
		running = []workspace.Lab{l} // the default decides among several copies
	}
	l, err := workspace.Pick(running, lab.Slug)
	if err != nil || l.Source != lab.Source || l.Attached() {
		return lab, nil // it is not running, or more than once
	}
	if l.Asked().FreePorts { // a stopped lab has no ports yet
		if l, err = ws.Resume(ctx, l); err != nil {
			return nil, err
		}
	}
	return lessonOf(ctx, ws, l, lab, steps)
}

// lessonOf returns the lab as it is running, if it was started with another name. If it runs with free ports, the commands of the steps get them, so that
// they do not reach another lab.
func lessonOf(ctx context.Context, ws *workspace.Workspace, l workspace.Lab, lab *labs.Lab, steps []lesson.Step) (*labs.Lab, error) {
	if l.Asked().FreePorts {
		usePorts(ctx, lab, steps, ws.AddressesOf(ctx, l))
	}
	if l.Name == lab.Project.Name {
		return lab, nil
	}
	return l.Asked().Read(ctx, l.Ref())
}

// usePorts replaces the lab's own ports in the commands of the steps with the ports at which it can be reached.
func usePorts(ctx context.Context, lab *labs.Lab, steps []lesson.Step, list []workspace.Address) {
	for i, s := range steps {
		commands := make([]format.Try, len(s.Commands))
		for k, command := range s.Commands {
			commands[k].Run = command
		}
		commands = workspace.AtFreePorts(ctx, lab, commands, list)
		steps[i].Commands = nil
		for _, command := range commands {
			steps[i].Commands = append(steps[i].Commands, command.Run)
		}
	}
}

func stepsOf(lab *labs.Lab) []lesson.Step {
	steps := lesson.Of(lab.Guide(), lab.Format)
	for i, s := range steps {
		switch {
		case s.Exercise == nil:
		case s.Exercise.Edit != nil: // the learner's copy has the files
			steps[i].Text += scopeNote(*s.Exercise)
			if lab.Implementation() != "" {
				steps[i].Afterwards = fmt.Sprintf("\nTo write this pattern yourself, run `ddsctl implement %s`.\n",
					quote.Path(classlabs.Ref(lab)))
			}
		default:
			steps[i].Text += FilesNote(lab, s.Text)
		}
	}
	return steps
}

// teach plays the lesson of one lab, and returns the lab to continue with, or "" to stop.
func (c *course) teach(ctx context.Context, lab *labs.Lab, steps []lesson.Step, trusted bool) (next string, err error) {
	p, err := loadPath(ctx, c.store)
	if err != nil {
		return "", err
	}
	if err := personalSteps(ctx, c.ws.Console, lab, steps); err != nil {
		return "", err
	}
	t, err := newTeacher(c.ws, lab, c.store)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, t.close()) }()
	t.trust(trusted)
	upcoming := p.after(lab.Slug).next()
	h := &host{teacher: t, course: c, steps: steps, ahead: imagesAhead(ctx, c.ws, upcoming)}
	h.holder.ws, h.holder.lab = c.ws, &Lab{Lab: lab}
	h.holder.trials = comparer{env: t.env, project: t.project, slug: lab.Slug}
	defer func() {
		c.ahead.pause()
		c.ahead = h.ahead
		if err != nil || next != upcoming || next == "" {
			c.ahead.pause()
		}
	}()
	performing := hostStage{stage: stage{t.env, t.project, t}, ahead: h.ahead, early: &h.early, holder: &h.holder}
	if c.ws.Page != nil {
		performing.capture = t.shell.Capture
		c.ws.Page.Place(p.place(lab.Slug))
		follow(ctx, c.ws, lab.Project.Name)
	}
	player := lesson.Player{Screen: h, Lab: h, Tasks: h, Bookmark: bookmark{c.store, lab.Slug, steps}, Turn: h.turn,
		Stage: sharedStage{performing, h}}
	err = player.Play(ctx, steps)
	h.holder.trials.stop()
	h.early.dismiss()
	h.early.closing.Wait()
	if ctx.Err() != nil || errors.Is(err, lesson.ErrStopped) || errors.Is(err, io.EOF) {
		c.farewell = c.stopped(t.lab, steps)
		return "", nil
	}
	if err != nil {
		return "", err
	}
	h.ahead.resume(ctx)
	return c.finish(ctx, t, steps)
}

// stopped returns how to go on after the learner has stopped a lesson.
func (c *course) stopped(lab *labs.Lab, steps []lesson.Step) string {
	onward := fmt.Sprintf("`ddsctl learn %s` continues here", quote.Path(classlabs.Ref(lab)))
	if done, err := c.store.Load(lab.Slug); err == nil && len(stepsLeft(steps, done)) == 0 {
		onward = "You have finished this lesson: `ddsctl learn` continues your path"
	}
	return fmt.Sprintf("\nyour progress is saved. %s, and `ddsctl lab down %s` removes the lab.",
		onward, lab.Project.Name)
}

// TeachRunning plays the lesson of a running lab on a page of the dashboard, and returns the lab to continue with, or ""
// to stop. terminal is for programs that need it.
func TeachRunning(ctx context.Context, ws *workspace.Workspace, terminal *console.Console, project string) (string, error) {
	l, err := ws.Find(ctx, project)
	if err != nil {
		return "", err
	}
	lab, steps, err := lessonIn(ctx, ws, l)
	if err != nil {
		return "", err
	}
	c := newCourse(ws, terminal)
	next, err := c.teach(ctx, lab, steps, l.Asked().Trust)
	c.ahead.pause()
	if c.farewell != "" {
		ws.Say("%s", c.farewell)
	}
	return next, err
}

// RunGuideLine runs a command line of a running lab's guide, as its lesson does.
func RunGuideLine(ctx context.Context, ws *workspace.Workspace, project, line string) error {
	l, err := ws.Find(ctx, project)
	if err != nil {
		return err
	}
	lab, steps, err := lessonIn(ctx, ws, l)
	if err != nil {
		return err
	}
	if err := requireAllowed(ctx, ws, l, lab, steps, line); err != nil {
		return err
	}
	t, err := newTeacher(ws, lab, progress.New("", nil))
	if err != nil {
		return err
	}
	t.trust(l.Asked().Trust)
	return errors.Join(t.Run(ctx, line), t.close())
}

// lessonIn returns a running lab and the steps of its lesson.
func lessonIn(ctx context.Context, ws *workspace.Workspace, l workspace.Lab) (*labs.Lab, []lesson.Step, error) {
	lab, steps, err := openLesson(ctx, l.Ref(), l.Asked().Trust)
	if err != nil {
		return nil, nil, err
	}
	lab, err = lessonOf(ctx, ws, l, lab, steps)
	return lab, steps, err
}
