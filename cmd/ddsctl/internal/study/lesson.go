package study

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui"
)

// Learn plays lessons, starting with the lab that ref names or, without one, the first unfinished lab.
func Learn(ctx context.Context, ws *workspace.Workspace, ref string, restart bool) error {
	store := progress.New("", nil)
	if ref == "" {
		next, err := unfinished(ctx, store, "")
		if err != nil {
			return err
		}
		if next == "" {
			ws.Say("you have finished every lab. `ddsctl learn LAB --restart` repeats one.")
			return nil
		}
		ref = next
	}
	_, reads := console.Terminal(ws.Stdin)
	_, shows := console.Terminal(ws.Stdout)
	for ref != "" {
		lab, err := workspace.Source{}.Open(ctx, ref)
		if err != nil {
			return err
		}
		steps := stepsOf(lab)
		if !reads || !shows {
			return ws.Markdown(lesson.Outline(steps))
		}
		if lab, err = runningLesson(ctx, ws, lab, steps); err != nil {
			return err
		}
		if restart {
			if err := store.ForgetSteps(lab.Slug); err != nil {
				return err
			}
		}
		ref, err = teach(ctx, ws, lab, steps, store)
		if err != nil {
			return err
		}
	}
	return nil
}

// runningLesson adapts a lesson to its lab if it is running. Otherwise it returns the lab unchanged.
func runningLesson(ctx context.Context, ws *workspace.Workspace, lab *labs.Lab, steps []lesson.Step) (*labs.Lab, error) {
	running, err := ws.Running(ctx)
	if err != nil {
		return nil, err
	}
	l, err := workspace.Pick(running, lab.Slug)
	if err != nil || l.Source != lab.Source || l.Attached() {
		return lab, nil //nolint:nilerr // it is not running, or more than once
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
	return l.Asked().Open(ctx, l.Ref())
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
		if s.Exercise != nil {
			steps[i].Text += FilesNote(lab, s.Text)
		}
	}
	return steps
}

// teach plays the lesson of one lab, and returns the lab to continue with, or "" to stop.
func teach(ctx context.Context, ws *workspace.Workspace, lab *labs.Lab, steps []lesson.Step, store progress.Store) (next string, err error) {
	t, err := newTeacher(ws, lab, store)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, t.close()) }()
	player := lesson.Player{Screen: t, Lab: t, Tasks: t, Bookmark: bookmark{store, lab.Slug, steps}, Stage: stage{t}}
	if page, ok := ws.Stdout.(tui.LessonPage); ok {
		player.Turn = page.Turn
	}
	err = player.Play(ctx, steps)
	if ctx.Err() != nil || errors.Is(err, lesson.ErrStopped) || errors.Is(err, io.EOF) {
		ws.Say("\nyour progress is saved. `ddsctl learn %s` continues here, and `ddsctl lab down %s` removes the lab.", t.ref(), lab.Project.Name)
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return t.finish(ctx)
}

// finish shows the result of a finished lesson, and asks whether to continue with the next lab.
func (t *teacher) finish(ctx context.Context) (string, error) {
	done, err := t.store.Load(t.lab.Slug)
	if err != nil {
		return "", err
	}
	earned, worth := 0.0, 0
	if t.lab.Format != nil {
		for _, ex := range t.lab.Format.Exercises {
			earned, worth = earned+done.Of(ex.ID).Best, worth+ex.Worth()
		}
	}
	text := fmt.Sprintf("\n## %s is finished\n\nYou have %s of %d points.", t.lab.Title, console.Points(earned), worth)
	next, err := unfinished(ctx, t.store, t.lab.Slug)
	if err != nil {
		return "", err
	}
	if next == "" {
		return "", t.Show(text + "\n")
	}
	if err := t.Show(text + fmt.Sprintf(" The next lab is `%s`.\n", next)); err != nil {
		return "", err
	}
	return t.leave(ctx, next)
}

// leave asks whether to continue with the next lab, and returns it, or "" to stop. It removes the finished lab if the
// lesson started it. Otherwise the lab may hold the learner's data, and is only removed on request.
func (t *teacher) leave(ctx context.Context, next string) (string, error) {
	name, prompt := t.lab.Project.Name, "[Enter: remove this lab and continue, q: stop] "
	if t.started == nil {
		prompt = "[Enter: continue, d: remove this lab and continue, q: stop] "
	}
	line, err := t.Ask(ctx, prompt)
	switch line = strings.TrimSpace(line); {
	case err != nil, line != "" && line != "d":
		t.ws.Say("`ddsctl learn` continues with %s, and `ddsctl lab down %s` removes this lab.", next, name)
		return "", nil //nolint:nilerr // the learner has closed the input, or pressed Ctrl-C
	case t.started != nil:
		return next, t.started.Cleanup(ctx)
	case line == "d":
		result, err := t.ws.Down(ctx, name, lifecycle.DownOptions{})
		if err == nil {
			t.ws.SayDown(result)
		}
		return next, err
	}
	t.ws.Say("%s keeps running; `ddsctl lab down %[1]s` removes it.", name)
	return next, nil
}

// unfinished returns the next lab of the catalogue whose lesson is not finished. It prefers labs after the given one, and without one, a lab that the
// learner has started. It returns "" if all are finished.
func unfinished(ctx context.Context, store progress.Store, after string) (string, error) {
	entries, err := labs.Catalogue()
	if err != nil {
		return "", err
	}
	at := slices.IndexFunc(entries, func(e labs.Entry) bool { return e.Slug == after }) + 1
	entries = append(slices.Clone(entries[at:]), entries[:at]...)
	first := ""
	for _, e := range entries {
		done, err := store.Load(e.Slug)
		if err != nil {
			return "", err
		}
		if first != "" && len(done.Steps) == 0 {
			continue
		}
		if len(done.Steps) > 0 {
			lab, err := workspace.Source{}.Open(ctx, e.Slug)
			if err != nil {
				return "", err
			}
			if len(stepsLeft(stepsOf(lab), done)) == 0 {
				continue
			}
		}
		if after != "" || len(done.Steps) > 0 {
			return e.Slug, nil
		}
		first = e.Slug
	}
	return first, nil
}

// TeachRunning plays the lesson of a running lab, and returns the lab to continue with, or "" to stop.
func TeachRunning(ctx context.Context, ws *workspace.Workspace, project string) (string, error) {
	lab, steps, err := lessonIn(ctx, ws, project)
	if err != nil {
		return "", err
	}
	return teach(ctx, ws, lab, steps, progress.New("", nil))
}

// RunGuideLine runs a command line of a running lab's guide, as its lesson does.
func RunGuideLine(ctx context.Context, ws *workspace.Workspace, project, line string) error {
	lab, _, err := lessonIn(ctx, ws, project)
	if err != nil {
		return err
	}
	t, err := newTeacher(ws, lab, progress.New("", nil))
	if err != nil {
		return err
	}
	return errors.Join(t.Run(ctx, line), t.close())
}

// lessonIn returns a running lab and the steps of its lesson.
func lessonIn(ctx context.Context, ws *workspace.Workspace, project string) (*labs.Lab, []lesson.Step, error) {
	l, err := ws.Find(ctx, project)
	if err != nil {
		return nil, nil, err
	}
	lab, err := workspace.Source{}.Open(ctx, l.Ref())
	if err != nil {
		return nil, nil, err
	}
	steps := stepsOf(lab)
	lab, err = lessonOf(ctx, ws, l, lab, steps)
	return lab, steps, err
}
