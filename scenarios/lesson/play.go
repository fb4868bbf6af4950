package lesson

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

// Screen shows texts and asks the learner.
type Screen interface {
	// Show shows a text in Markdown.
	Show(markdown string) error
	// Ask shows a prompt and returns the line that the learner enters. It returns io.EOF if there is no more input.
	Ask(ctx context.Context, prompt string) (string, error)
}

// Lab is the lab of the lesson.
type Lab interface {
	// Start starts the lab if it is not running.
	Start(ctx context.Context) error
	// Run runs a command line and shows its output. It returns an error if the command fails.
	Run(ctx context.Context, command string) error
	// Look shows the current figures of the lab.
	Look(ctx context.Context) error
	// HasTool reports whether a word is the name of a program of its nodes that the prompt runs.
	HasTool(name string) bool
}

// Tasks grades the lesson's exercises.
type Tasks interface {
	Copier
	Explainer

	// WaitsFor returns the title of the task that must be solved before an exercise can be graded, or "".
	WaitsFor(ctx context.Context, ex format.Exercise) string
	// Prepare brings the lab into the state that a task starts with.
	Prepare(ctx context.Context, ex format.Exercise) error
	// Anticipate starts on a question while the learner reads it. It starts what gives nothing away, and returns at
	// once. The next Attempt continues from there. stop cancels it and waits until it has ended. It may be called more
	// than once, and after Attempt.
	Anticipate(ctx context.Context, ex format.Exercise) (stop func())
	// Attempt grades an answer, or the current state of the lab for a task, and shows the result. It reports whether the exercise is passed.
	Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error)
	// Undecided reports whether the last attempt at an exercise has ended without a verdict.
	Undecided(ex format.Exercise) bool
	// Settled reports whether the learner has passed an exercise, or has asked for its answer.
	Settled(ctx context.Context, ex format.Exercise) bool
	// Hint shows the next hint.
	Hint(ctx context.Context, ex format.Exercise) error
	// Reveal shows the answer and the explanation. The exercise then earns no more points.
	Reveal(ctx context.Context, ex format.Exercise) error
}

// Bookmark remembers where the learner stopped.
type Bookmark interface {
	// Finished reports whether the learner has finished a step.
	Finished(step Step) bool
	// Finish records that the learner has finished a step.
	Finish(step Step) error
	// PassOver records that the learner has gone to a later step without finishing this one, which stays open.
	PassOver(step Step) error
}

// Player plays lessons.
type Player struct {
	Screen   Screen
	Lab      Lab
	Tasks    Tasks
	Bookmark Bookmark
	// Stage can be nil. Then declarations are ignored, and each command waits for the learner.
	Stage Stage
	// Turn is called before each step with its number, starting with 1, and the number of steps. It can be nil.
	Turn func(number, steps int)

	steps  []Step
	at     int  // the index of the current step
	jumped bool // the learner has chosen a step, so the lab may be in the state of any other
}

// ErrStopped means that the learner stopped before the end of the lesson.
var ErrStopped = errors.New("the lesson was stopped")

// errBack means that the learner wants to see the previous step again.
var errBack = errors.New("back")

// Play leads the learner through the steps, starting with the first unfinished one.
func (p Player) Play(ctx context.Context, steps []Step) error {
	at := slices.IndexFunc(steps, func(s Step) bool { return !p.Bookmark.Finished(s) })
	if at < 0 {
		return nil
	}
	if at > 0 {
		const text = "You continue with step %d of %d. `b` goes back one step, and `g` to any step.\n"
		if err := p.Screen.Show(fmt.Sprintf(text, at+1, len(steps))); err != nil {
			return err
		}
	}
	return p.playFrom(ctx, steps, at)
}

// playFrom leads the learner from a step to the end. Unless they have jumped, it leaves out finished steps that lie
// ahead: the lesson had another order when the learner began it, or they have left an earlier step for later.
func (p Player) playFrom(ctx context.Context, steps []Step, at int) error {
	for furthest := at; at < len(steps); {
		p.steps, p.at = steps, at
		step := p.placed(steps, at)
		if at > furthest && !p.jumped && p.Bookmark.Finished(step) {
			at++
			continue
		}
		furthest = max(furthest, at)
		p.turn()
		if at == len(steps)-1 && step.onlyText() { // nothing is left to do, even if the learner stops here
			if err := p.Bookmark.Finish(step); err != nil {
				return err
			}
		}
		err := p.step(ctx, step, fmt.Sprintf("%d/%d", at+1, len(steps)))
		if err == nil || errors.Is(err, errLeftOpen) {
			if stopped := p.leave(ctx, step); stopped != nil {
				err = stopped
			}
		}
		chosen, jumps := errors.AsType[jumpError](err)
		switch {
		case jumps:
			return p.PlayFrom(ctx, steps, chosen.to)
		case errors.Is(err, errBack):
			at = max(0, at-1)
			continue
		case errors.Is(err, errLeftOpen):
			at++
			continue
		case err != nil:
			return err
		}
		if err := p.Bookmark.Finish(step); err != nil {
			return err
		}
		at++
	}
	return nil
}

// turn starts the page of the current step.
func (p Player) turn() {
	if p.Turn != nil {
		p.Turn(p.at+1, len(p.steps))
	}
}

func (p Player) step(ctx context.Context, s Step, number string) error {
	if s.Exercise != nil || s.Declared != nil || len(s.Commands) > 0 && !starts(s.Commands[0]) {
		if err := p.Lab.Start(ctx); err != nil {
			return err
		}
	}
	if s.verdict != nil {
		s.Text += p.reminder(ctx, s.verdict.question)
	}
	if task := p.waitsFor(ctx, s); task != "" {
		return p.postpone(ctx, s, number, task)
	}
	if s.Exercise != nil && s.Exercise.Predict != nil && p.isDone(ctx, s) {
		return p.review(ctx, s, number)
	}
	if s.predicts {
		return p.predict(ctx, s, number)
	}
	if s.Exercise != nil {
		return p.exercise(ctx, s, number)
	}
	if err := p.Screen.Show(heading(number, s.Title) + s.Text + "\n"); err != nil {
		return err
	}
	if s.Withheld != "" {
		return p.byHand(ctx, s)
	}
	if p.Stage != nil && s.asOne() {
		return p.perform(ctx, s)
	}
	if err := p.establish(ctx, s); err != nil {
		return err
	}
	for _, command := range s.Commands {
		if err := p.command(ctx, command); err != nil {
			return err
		}
	}
	if err := p.conclude(ctx, s); err != nil {
		return err
	}
	return p.offer(ctx, "m", "the book and more", func() string { return s.more })
}

// conclude shows what follows the commands of a step.
func (p Player) conclude(ctx context.Context, s Step) error {
	if s.Declared == nil || s.Declared.Show == "" { // a declared step has claims instead
		if slices.ContainsFunc(s.Commands, guidetext.ChangesLab) {
			if err := p.Lab.Look(ctx); err != nil {
				return err
			}
		}
	}
	if err := p.giveVerdict(ctx, s); err != nil {
		return err
	}
	if s.Afterwards != "" {
		if err := p.Screen.Show("\n" + s.Afterwards + "\n"); err != nil {
			return err
		}
	}
	if s.code == "" {
		return nil
	}
	return p.Screen.Show(s.code)
}

func heading(number, title string) string { return fmt.Sprintf("\n## %s  %s\n\n", number, title) }

// starts reports whether a command starts the lab.
func starts(command string) bool { return strings.HasPrefix(command, "ddsctl lab up ") }

// pause waits until the learner continues.
func (p Player) pause(ctx context.Context) error {
	for {
		line, err := p.ask(ctx, "Enter: continue")
		if err != nil || line == "" || line == "s" || line == "skip" {
			return err
		}
		if err := p.try(ctx, line); err != nil {
			return err
		}
	}
}

// offer is like pause, but also lets a key show a text, unless that is empty.
func (p Player) offer(ctx context.Context, key, label string, text func() string) error {
	for text() != "" {
		line, err := p.ask(ctx, "Enter: continue, "+key+": "+label)
		switch {
		case err != nil, line == "", line == "s", line == "skip":
			return err
		case line == key:
			err = p.Screen.Show(strings.TrimSuffix(text(), "\n") + "\n") // it may have changed in the meantime
		default:
			err = p.try(ctx, line)
		}
		if err != nil {
			return err
		}
	}
	return p.pause(ctx)
}

// command offers a command of the guide until it has succeeded or the learner skips it.
func (p Player) command(ctx context.Context, command string) error {
	for {
		if err := p.Screen.Show(listing([]string{command})); err != nil {
			return err
		}
		line, err := p.ask(ctx, "Enter: run it, s: skip it")
		switch {
		case err != nil:
			return err
		case line == "s" || line == "skip":
			return nil
		case line != "":
			if err := p.try(ctx, line); err != nil {
				return err
			}
			if strings.TrimPrefix(line, prompt) == command {
				return nil
			}
			continue
		}
		err = p.Lab.Run(ctx, command)
		if err == nil || ctx.Err() != nil {
			return err
		}
		if err := p.Screen.Show(fmt.Sprintf("The command failed: %v. Press Enter to run it again, or enter `s` to skip it.\n", err)); err != nil {
			return err
		}
	}
}

const help = "" +
	"- *Enter* continues, or runs the command that is shown.\n" +
	"- `l` shows the current metrics of the lab.\n" +
	"- `b` goes back to the previous step. If `b` is one of the answers, enter `back`.\n" +
	"- `g` or `steps` lists all steps, and goes to the one that you choose.\n" +
	"- `r` runs the commands of a step again, or checks a task again. `c` lists all commands of a step.\n" +
	"- `h` shows a hint for a question or a task, and `s` skips it and shows the explanation.\n" +
	"- `n` leaves a task for later, or a question that has had no verdict. You can still earn its points.\n" +
	"- `u FILE` restores a file of a task. After the task, `d` shows our solution.\n" +
	"- `q` or Ctrl-C stops. `ddsctl learn` continues where you stopped.\n" +
	"- Anything else is a command, such as `ddsctl fault list`. At a question, start it with `$`.\n" +
	"- On a screen, Tab completes a command or a file, and Ctrl-P and Ctrl-N recall earlier commands.\n"

// ask shows a prompt, and handles what works everywhere: help, figures, going to another step, and stopping. Keys
// that are answers to a question are returned.
func (p Player) ask(ctx context.Context, prompt string, answers ...string) (string, error) {
	for {
		line, err := p.Screen.Ask(ctx, "["+prompt+", ?: help] ")
		if err != nil {
			return "", err
		}
		if line = strings.TrimSpace(line); slices.Contains(answers, line) {
			return line, nil
		}
		switch line {
		case "?", "help":
			err = p.Screen.Show(help)
		case "l", "look":
			err = p.Lab.Look(ctx)
		case "b", "back":
			return "", errBack
		case "g", "steps":
			err = p.offerJump(ctx)
		case "q", "quit", "exit":
			return "", ErrStopped
		default:
			return line, nil
		}
		if err != nil {
			return "", err
		}
	}
}

// try runs a command that the learner has typed. A failure is shown, but does not end the lesson.
func (p Player) try(ctx context.Context, line string) error {
	if isKey(line) {
		return p.Screen.Show(whyInactive(line))
	}

	err := p.Lab.Run(ctx, strings.TrimSpace(strings.TrimPrefix(line, "$")))
	if err == nil || ctx.Err() != nil {
		return err
	}
	return p.Screen.Show(fmt.Sprintf("The command failed: %v.\n", err))
}
