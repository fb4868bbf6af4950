package course

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The keys of the last screens. Each has one meaning on all of them.
const (
	keyContinue = console.KeyEnter
	keyKeep     = "k"
	keyWrite    = "w"
	keyIncident = "i"
	keyBack     = "b"
	keySteps    = "g"
	keyMore     = "m"
	keyBook     = "c"
	keyPath     = "p"
	keyYes      = console.KeyYes
	keyStop     = console.KeyStop
)

// askKey asks until the learner enters keyContinue, keyStop or one of the other keys. A closed input and Ctrl-C count
// as keyStop.
func (n *navigator) askKey(ctx context.Context, prompt string, others ...string) string {
	key, err := n.ws.AskKey(ctx, prompt, append(others, keyStop)...)
	if err != nil {
		return keyStop
	}
	return key
}

// finish shows the last screen of a lesson, again after each detour. It returns the lab to continue with, or "" if the
// learner stops or has reached the end of the path.
func (n *navigator) finish(ctx context.Context, session *lessonrun.Session, steps []lesson.Step) (string, error) {
	for advice := ""; ; {
		screen, err := n.loadLastScreen(ctx, session.Lab, steps)
		if err != nil {
			return "", err
		}
		key, err := n.offer(ctx, screen, advice)
		if err != nil {
			return "", err
		}

		returns := true
		advice = ""
		switch key {
		case keyBook:
			n.order = bookOrder
		case keyPath:
			n.order = pathOrder
		case keyBack:
			returns, err = n.outcome(ctx, session.Lab, steps, session.PlayFrom(ctx, len(steps)-1))
		case keySteps:
			returns, err = n.outcome(ctx, session.Lab, steps, n.playChosenStep(ctx, session))
		case keyIncident:
			advice, err = n.poseIncident(ctx, session)
			returns = err == nil && ctx.Err() == nil
		default:
			return n.goOn(ctx, session, screen, key)
		}
		if !returns {
			return "", err
		}
	}
}

// offer shows a last screen, and returns the first key that leads away from it. Advice, if any, is its first line.
func (n *navigator) offer(ctx context.Context, screen lastScreen, advice string) (string, error) {
	text := screen.markdown(n.ws.Page != nil)
	if advice != "" {
		text = "**" + advice + "**\n" + text
	}

	for {
		n.turn()
		if err := n.ws.Markdown(text); err != nil {
			return "", err
		}
		if key := n.askKey(ctx, screen.prompt(), screen.keys()...); key != keyMore {
			return key, nil
		}
		text = screen.more + "\n\n" + screen.onward()
	}
}

// playChosenStep lists the steps, and plays the lesson from the one that the learner chooses, if any.
func (n *navigator) playChosenStep(ctx context.Context, session *lessonrun.Session) error {
	n.turn()
	at, err := session.ChooseStep(ctx)
	if err != nil || at == lesson.NoStep {
		return err
	}
	return session.PlayFrom(ctx, at)
}

// poseIncident is like practise for an incident in the lab of a lesson.
func (n *navigator) poseIncident(ctx context.Context, session *lessonrun.Session) (string, error) {
	if err := session.Vacate(ctx); err != nil {
		return "", err
	}
	defer n.clearPage()
	return n.practise(ctx, selection{solveIncident, session.Lab.Slug})
}

// goOn ends a lesson with a key of its last screen, and returns the same as finish.
func (n *navigator) goOn(
	ctx context.Context, session *lessonrun.Session, screen lastScreen, key string,
) (string, error) {
	goesOn, err := n.leave(ctx, session, screen, key)
	if err != nil || !goesOn {
		return "", err
	}

	n.farewell = ""
	if screen.next.lab() == "" {
		return "", n.end(ctx, screen.next.path)
	}
	return screen.next.lab(), nil
}

// leave does with a finished lab what a key stands for, and reports whether the learner continues.
func (n *navigator) leave(
	ctx context.Context, session *lessonrun.Session, screen lastScreen, key string,
) (goesOn bool, err error) {
	if (key == keyContinue || key == keyKeep) && session.HasNoLab(ctx) {
		return true, nil // the lesson had been finished before, and has not started the lab
	}
	if key == keyContinue && !session.OwnsLab(ctx) {
		key = n.confirmRemoval(ctx, session.Lab.Project.Name)
	}

	switch name := session.Lab.Project.Name; key {
	case keyStop:
		n.farewell = strings.TrimSpace(fmt.Sprintf("%s\n%s, and `ddsctl lab down %s` removes this lab.",
			n.farewell, screen.next.continuation(), name)) // after the summary of an incident
		return false, nil
	case keyWrite:
		return n.write(ctx, session, screen.next, screen.program)
	case keyKeep:
		n.ws.Say("%s keeps running; `ddsctl lab down %[1]s` removes it.", name)
		return true, nil
	}
	return true, session.RemoveLab(ctx)
}

// confirmRemoval asks before a lab is removed that no lesson has started, because it may hold the learner's data. It
// returns keyYes, keyKeep or keyStop.
func (n *navigator) confirmRemoval(ctx context.Context, name string) string {
	n.ws.Tell("%s was running before the lesson, so it may hold your data. Remove it anyway?", name)
	key := n.askKey(ctx, "[y: remove it, Enter or k: keep it, q: stop] ", keyYes, keyKeep)
	if key == keyContinue {
		return keyKeep
	}
	return key
}
