package study

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/classlabs"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The keys of the last screens. Each has one meaning on all of them.
const (
	keyContinue = ""
	keyKeep     = "k"
	keyWrite    = "w"
	keyYes      = "y"
	keyStop     = "q"
)

// askKey asks until the learner enters keyContinue, keyStop or one of the other keys. A closed input and Ctrl-C count
// as keyStop.
func (c *course) askKey(ctx context.Context, prompt string, others ...string) string {
	for {
		line, err := c.ws.Ask(ctx, prompt)
		switch key := strings.ToLower(strings.TrimSpace(line)); {
		case err != nil, key == keyStop, key == "quit", key == "exit":
			return keyStop
		case key == keyContinue, slices.Contains(others, key):
			return key
		}
		c.ws.Tell("Press Enter, or type one of the keys in the last line first.")
	}
}

// finish shows the last screen of a lesson. It returns the lab to continue with, or "" if the learner stops or has
// reached the end of the path.
func (c *course) finish(ctx context.Context, t *teacher, steps []lesson.Step) (string, error) {
	p, err := loadPath(ctx, c.store)
	if err != nil {
		return "", err
	}
	text, err := c.result(t, steps)
	if err != nil {
		return "", err
	}
	program, offer, err := programOf(ctx, t.lab)
	if err != nil {
		return "", err
	}
	briefs, err := loadBriefs(ctx, p)
	if err != nil {
		return "", err
	}

	text += " " + p.onward() + "\n" + offer
	if name := nextBrief(briefs); name != "" && p.next() != "" { // at the end, the final project comes first
		text += fmt.Sprintf("\nYou are ready to design a system yourself: `ddsctl design %s`.\n", name)
	}
	if c.ws.Page != nil {
		text += p.overview()
	}
	c.turn()
	if err := t.Show(text); err != nil {
		return "", err
	}

	goesOn, err := c.leave(ctx, t, p, program)
	switch {
	case err != nil || !goesOn:
		return "", err
	case p.next() == "":
		return "", c.end(ctx, p)
	}
	return p.next(), nil
}

// result returns the heading of a lesson's last screen, and the learner's points.
func (c *course) result(t *teacher, steps []lesson.Step) (string, error) {
	done, err := c.store.Load(t.lab.Slug)
	if err != nil {
		return "", err
	}

	var total score.Total
	if t.lab.Format != nil {
		total = score.For(t.lab.Slug, t.lab.ClassVersion()).Sum(t.lab.Format.Exercises, done)
	}
	text := fmt.Sprintf("\n## %s is finished\n\nYou have %s of %d points.",
		t.lab.Title, console.Points(total.Points), total.Worth)
	if len(stepsLeft(steps, done)) > 0 {
		text += fmt.Sprintf(" `ddsctl learn %s` returns to what you have left open.", quote.Path(classlabs.Ref(t.lab)))
	}
	return text, nil
}

// leave asks what to do with a finished lab, and reports whether the learner continues.
func (c *course) leave(ctx context.Context, t *teacher, p path, program *implement.Pattern) (goesOn bool, err error) {
	prompt, keys := "[Enter: remove this lab and continue, k: keep it and continue, q: stop] ", []string{keyKeep}
	if program != nil {
		prompt = "[Enter: remove this lab and continue, k: keep it, w: write it, q: stop] "
		keys = append(keys, keyWrite)
	}

	key := c.askKey(ctx, prompt, keys...)
	l, _, err := t.running(ctx)
	if isAbsent := err == nil && l.Name == ""; isAbsent && (key == keyContinue || key == keyKeep) {
		return true, nil // the lesson had been finished before, and has not started the lab
	}
	if key == keyContinue && t.started == nil && !t.startedEarlier(ctx) {
		key = c.confirmRemoval(ctx, t.lab.Project.Name)
	}

	switch name := t.lab.Project.Name; key {
	case keyStop:
		onward := "continues with " + p.next()
		if p.next() == "" {
			onward = "looks back on your path"
		}
		c.farewell = fmt.Sprintf("`ddsctl learn` %s, and `ddsctl lab down %s` removes this lab.", onward, name)
		return false, nil
	case keyWrite:
		return c.write(ctx, t, p, program)
	case keyKeep:
		c.ws.Say("%s keeps running; `ddsctl lab down %[1]s` removes it.", name)
		return true, nil
	}
	return true, c.remove(ctx, t)
}

// confirmRemoval asks before a lab is removed that no lesson has started, because it may hold the learner's data. It
// returns keyYes, keyKeep or keyStop.
func (c *course) confirmRemoval(ctx context.Context, name string) string {
	c.ws.Tell("%s was running before the lesson, so it may hold your data. Remove it anyway?", name)
	key := c.askKey(ctx, "[y: remove it, Enter or k: keep it, q: stop] ", keyYes, keyKeep)
	if key == keyContinue {
		return keyKeep
	}
	return key
}

func (c *course) remove(ctx context.Context, t *teacher) error {
	follow(ctx, c.ws, "")
	if t.started != nil {
		return t.started.Cleanup(ctx)
	}

	result, err := c.ws.Down(ctx, t.lab.Project.Name, lifecycle.DownOptions{})
	if err == nil {
		c.ws.SayDown(result)
	}
	return err
}
