package lesson

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// jumpError means that the learner has chosen another step.
type jumpError struct{ to int }

func (e jumpError) Error() string { return fmt.Sprintf("go to step %d", e.to+1) }

// PlayFrom leads the learner from the step at an index to the end, also through finished steps. Unfinished steps before
// it stay open.
func (p Player) PlayFrom(ctx context.Context, steps []Step, at int) error {
	for _, s := range steps[:at] {
		if p.Bookmark.Finished(s) {
			continue
		}
		if err := p.Bookmark.PassOver(s); err != nil {
			return err
		}
	}

	if steps[at].continues() { // what ran before it is not what it was written for
		steps = slices.Clone(steps)
		steps[at].Declared = &format.LessonStep{}
	}
	p.jumped = true
	return p.playFrom(ctx, steps, at)
}

// continues reports whether a step has commands for the lab as the previous commands have left it.
func (s Step) continues() bool { return s.Declared == nil && len(s.Commands) > 0 }

// entryTo returns the index of the step with which the state for the commands of another one begins.
func entryTo(steps []Step, at int) int {
	entry := at
	for i := at - 1; i >= 0 && steps[entry].continues(); i-- {
		if len(steps[i].Commands) > 0 {
			entry = i
		}
	}
	return entry
}

// NoStep is the choice of a learner who goes to no other step.
const NoStep = -1

// ChooseStep lists the steps for a learner who is at none of them, and returns the index of the one that they choose,
// or NoStep. It returns ErrStopped if they stop.
func (p Player) ChooseStep(ctx context.Context, steps []Step) (int, error) {
	p.steps, p.at = steps, NoStep
	return p.choose(ctx)
}

// offerJump returns a jumpError if the learner chooses a step.
func (p Player) offerJump(ctx context.Context) error {
	to, err := p.choose(ctx)
	if err != nil || to == NoStep {
		return err
	}
	return jumpError{to}
}

func (p Player) choose(ctx context.Context) (int, error) {
	if err := p.Screen.Show(p.contents()); err != nil {
		return NoStep, err
	}
	to, err := p.askForStep(ctx)
	if err != nil || to == NoStep {
		return NoStep, err
	}

	if entry := entryTo(p.steps, to); entry != to {
		text := fmt.Sprintf("Step %d builds on the commands that begin in step %d.", to+1, entry+1)
		if key, err := p.askKey(ctx, text, fmt.Sprintf("Enter: go to step %d", entry+1)); err != nil || key != "" {
			return NoStep, err
		}
		to = entry
	}
	return p.warnOfSpoilers(ctx, to)
}

// contents lists the steps, in Markdown.
func (p Player) contents() string {
	var b strings.Builder
	b.WriteString("\n")
	for i, s := range p.steps {
		var notes []string
		switch {
		case s.Exercise == nil:
		case s.Exercise.Predict != nil:
			notes = append(notes, "question")
		default:
			notes = append(notes, "task")
		}
		if i == p.at {
			notes = append(notes, "you are here")
		} else if p.Bookmark.Finished(s) {
			notes = append(notes, "done")
		}

		fmt.Fprintf(&b, "%d. %s", i+1, s.Title)
		if len(notes) > 0 {
			fmt.Fprintf(&b, " *(%s)*", strings.Join(notes, ", "))
		}
		b.WriteString("\n")
	}
	return b.String()
}

// askForStep returns the index of the step whose number the learner enters, or NoStep.
func (p Player) askForStep(ctx context.Context) (int, error) {
	for {
		line, err := p.askPlainly(ctx, fmt.Sprintf("1 to %d: go to that step, Enter: stay here", len(p.steps)))
		if err != nil || line == "" {
			return NoStep, err
		}
		if number, err := strconv.Atoi(line); err == nil && number >= 1 && number <= len(p.steps) {
			return number - 1, nil
		}
		if err := p.Screen.Show(fmt.Sprintf("Type the number of a step, from 1 to %d.\n", len(p.steps))); err != nil {
			return NoStep, err
		}
	}
}

// warnOfSpoilers lets the learner decide again if a step lies behind open questions, and returns their decision.
func (p Player) warnOfSpoilers(ctx context.Context, to int) (int, error) {
	var open []int
	var numbers []string
	for i, s := range p.steps[:to] {
		if p.isOpenQuestion(ctx, s) {
			open, numbers = append(open, i), append(numbers, strconv.Itoa(i+1))
		}
	}
	if len(open) == 0 {
		return to, nil
	}

	questions, answers := "the question in step "+numbers[0], "its answer"
	if last := len(numbers) - 1; last > 0 {
		questions = fmt.Sprintf("the questions in steps %s and %s", strings.Join(numbers[:last], ", "), numbers[last])
		answers = "their answers"
	}
	text := fmt.Sprintf("You have not answered %s. **Step %d and the later ones may give %s away.** "+
		"You can still earn the points afterwards.", questions, to+1, answers)
	offer := fmt.Sprintf("Enter: go to step %d first, y: go to step %d anyway", open[0]+1, to+1)

	switch key, err := p.askKey(ctx, text, offer, "y"); {
	case err != nil, key == "n":
		return NoStep, err
	case key == "y":
		return to, nil
	}
	return open[0], nil
}

// isOpenQuestion reports whether a step asks a question to which the learner has not committed an answer.
func (p Player) isOpenQuestion(ctx context.Context, s Step) bool {
	if s.Exercise == nil || s.Exercise.Predict == nil || p.Bookmark.Finished(s) {
		return false
	}
	prediction, _ := p.Tasks.Recall(ctx, *s.Exercise)
	return prediction == "" && !p.Tasks.Settled(ctx, *s.Exercise)
}

// askKey shows a text until the learner enters an empty line, n, or one of the other keys.
func (p Player) askKey(ctx context.Context, text, offer string, others ...string) (string, error) {
	for {
		if err := p.Screen.Show("\n" + text + "\n"); err != nil {
			return "", err
		}
		key, err := p.askPlainly(ctx, offer+", n: stay here")
		if err != nil || key == "" || key == "n" || slices.Contains(others, key) {
			return key, err
		}
	}
}

// askPlainly is like ask for a prompt at which no command runs, and only the key to stop has its usual meaning.
func (p Player) askPlainly(ctx context.Context, offer string) (string, error) {
	line, err := p.Screen.Ask(ctx, "["+offer+", q: stop] ")
	line = strings.ToLower(strings.TrimSpace(line))
	if err == nil && slices.Contains([]string{"q", "quit", "exit"}, line) {
		err = ErrStopped
	}
	return line, err
}
