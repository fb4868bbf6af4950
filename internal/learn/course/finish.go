package course

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The keys of the last screens. Each has one meaning on all of them.
const (
	keyContinue = console.KeyEnter
	keyKeep     = "k"
	keyWrite    = "w"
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

// finish shows the last screen of a lesson. It returns the lab to continue with, or "" if the learner stops or has
// reached the end of the path.
func (n *navigator) finish(ctx context.Context, session *lessonrun.Session, steps []lesson.Step) (string, error) {
	p, err := loadPath(ctx, n.store)
	if err != nil {
		return "", err
	}
	text, err := n.result(session, steps)
	if err != nil {
		return "", err
	}
	program, offer, err := programOf(ctx, session.Lab)
	if err != nil {
		return "", err
	}
	briefs, err := loadBriefs(ctx, p)
	if err != nil {
		return "", err
	}

	text += " " + Onward(p.next()) + "\n" + offer
	if name := nextBrief(briefs); name != "" && p.next() != "" { // at the end, the final project comes first
		text += fmt.Sprintf("\nYou are ready to design a system yourself: `ddsctl design %s`.\n", name)
	}
	if n.ws.Page != nil {
		text += p.overview()
	}
	n.turn()
	if err := session.Show(text); err != nil {
		return "", err
	}

	goesOn, err := n.leave(ctx, session, p, program)
	switch {
	case err != nil || !goesOn:
		return "", err
	case p.next() == "":
		return "", n.end(ctx, p)
	}
	return p.next(), nil
}

// result returns the heading of a lesson's last screen, and the learner's points.
func (n *navigator) result(session *lessonrun.Session, steps []lesson.Step) (string, error) {
	done, err := n.store.Load(session.Lab.Slug)
	if err != nil {
		return "", err
	}

	var total score.Total
	if session.Lab.Format != nil {
		total = score.For(session.Lab.Slug, session.Lab.ClassVersion()).Sum(session.Lab.Format.Exercises, done)
	}
	text := fmt.Sprintf("\n## %s is finished\n\nYou have %s of %d points.",
		session.Lab.Title, console.Points(total.Points), total.Worth)
	if len(lessonrun.StepsLeft(steps, done)) > 0 {
		text += fmt.Sprintf(" `ddsctl learn %s` returns to what you have left open.",
			quote.Path(handout.Ref(session.Lab)))
	}
	return text, nil
}

// leave asks what to do with a finished lab, and reports whether the learner continues.
func (n *navigator) leave(
	ctx context.Context, session *lessonrun.Session, p path, program *implement.Pattern,
) (goesOn bool, err error) {
	prompt, keys := "[Enter: remove this lab and continue, k: keep it and continue, q: stop] ", []string{keyKeep}
	if program != nil {
		prompt = "[Enter: remove this lab and continue, k: keep it, w: write it, q: stop] "
		keys = append(keys, keyWrite)
	}

	key := n.askKey(ctx, prompt, keys...)
	if (key == keyContinue || key == keyKeep) && session.HasNoLab(ctx) {
		return true, nil // the lesson had been finished before, and has not started the lab
	}
	if key == keyContinue && !session.OwnsLab(ctx) {
		key = n.confirmRemoval(ctx, session.Lab.Project.Name)
	}

	switch name := session.Lab.Project.Name; key {
	case keyStop:
		n.farewell = fmt.Sprintf("%s, and `ddsctl lab down %s` removes this lab.", Continuation(p.next()), name)
		return false, nil
	case keyWrite:
		return n.write(ctx, session, p, program)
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
