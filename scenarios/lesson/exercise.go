package lesson

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// keepsLab reports whether the lab stays as it is while a step is shown, because the learner has only gone back to it.
func (p Player) keepsLab(s Step) bool { return !p.jumped && p.Bookmark.Finished(s) }

// begin prepares the lab for an exercise that is shown. A task on the running lab to which the learner has gone back is
// left as they have solved it.
func (p Player) begin(ctx context.Context, s Step) (stop func(), err error) {
	ex := *s.Exercise
	if ex.Predict != nil && !s.repeated && !p.keepsLab(s) {
		return p.Tasks.Anticipate(ctx, ex), nil
	}
	if ex.Predict == nil && (ex.Edit != nil || !p.keepsLab(s)) {
		err = p.Tasks.Prepare(ctx, ex)
	}
	return func() {}, err
}

// exercise asks a question or sets a task until it is passed or skipped.
func (p Player) exercise(ctx context.Context, s Step, number string) error {
	ex := *s.Exercise
	watching, stopWatching := context.WithCancel(ctx)
	defer stopWatching()
	shown, keys := relabelled(ex)
	text, files := s.Text+"\n"+details(shown), p.copyFor(watching, ex)
	if files != nil {
		text = files.instructions(ex) + files.Adapt(s.Text) + "\n" + details(ex)
	}
	if err := p.Screen.Show(heading(number, s.Title) + text); err != nil {
		return err
	}
	if ex.Predict == nil && p.isDone(ctx, s) {
		if err := p.explainAgain(ctx, ex); err != nil {
			return err
		}
	}
	stop, err := p.begin(ctx, s)
	if err != nil {
		return err
	}
	defer stop()
	prompt := "your answer, h: hint, s: skip"
	if ex.Predict == nil {
		prompt = "type commands, Enter: check, h: hint, s: skip"
	}
	if files != nil && checksOnSave(ex) {
		prompt = "save a file, or Enter: check, h: hint, s: skip"
	}
	for {
		open, offer := p.mayLeaveOpen(ex), prompt
		if open {
			offer = strings.Replace(prompt, "h: hint", "n: later, h: hint", 1)
		}
		line, err := p.askOrSave(ctx, files, offer, shown.Choices()...)
		key := keyOf(shown, keys, line)
		saved := errors.Is(err, errSaved)
		if err != nil && !saved {
			return err
		}
		answered := false
		err = nil
		switch {
		case saved && !checksOnSave(ex):
			err = p.Tasks.Apply(ctx, ex)
		case key != "":
			line, answered = key, true
		case ex.Predict == nil && (line == "" || line == "r"):
			answered = true
		case open && (line == "n" || line == "next"):
			return errLeftOpen
		case line == "s" || line == "skip":
			stop()
			if err := p.Tasks.Reveal(ctx, ex); err != nil {
				return err
			}
			return p.finish(ctx, s, files)
		case line == "h" || line == "hint":
			err = p.Tasks.Hint(ctx, ex)
		case files != nil && isRestore(line):
			p.Tasks.RestoreFile(ctx, ex, strings.TrimSpace(line[1:]))
		case ex.Predict == nil || isCommand(line) || p.callsTool(line):
			stop()
			err = p.try(ctx, line)
		default:
			why := refusal(shown, line)
			if answered = why == ""; !answered {
				err = p.Screen.Show(why)
			}
		}
		if answered {
			passed, err := p.attempt(ctx, s, line)
			if err != nil {
				return err
			}
			if passed && s.predicts {
				stop()
				return p.predicted(ctx, s)
			}
			if passed {
				return p.finish(ctx, s, files)
			}
		}
		if err != nil {
			return err
		}
	}
}

// errLeftOpen means that the learner goes on, and keeps an exercise for later.
var errLeftOpen = errors.New("left open")

func (p Player) waitsFor(ctx context.Context, s Step) string {
	if s.Exercise != nil {
		return p.Tasks.WaitsFor(ctx, *s.Exercise)
	}
	return ""
}

// postpone leaves an exercise open without asking it, because it could not be graded before a task is solved.
func (p Player) postpone(ctx context.Context, s Step, number, task string) error {
	text := fmt.Sprintf("This step runs on your solution of *%s*, which you have left for later. "+
		"It keeps its points, and the lesson returns to both when you start it again.\n", task)
	if err := p.Screen.Show(heading(number, s.Title) + text); err != nil {
		return err
	}
	if err := p.pause(ctx); err != nil {
		return err
	}
	return errLeftOpen
}

// mayLeaveOpen reports whether the learner can go on without giving up the points. For a question, that is not offered
// before an attempt, because the next step may show the answer.
func (p Player) mayLeaveOpen(ex format.Exercise) bool {
	return ex.Predict == nil || p.Tasks.Undecided(ex)
}

// finish waits while the learner reads an explanation. If they stop there, the exercise is not asked again.
// files is nil unless the lesson keeps a copy for the exercise.
func (p Player) finish(ctx context.Context, s Step, files *Copy) error {
	if s.repeated { // the step around it goes on
		return nil
	}
	if err := p.giveVerdict(ctx, s); err != nil {
		return err
	}
	if err := p.Bookmark.Finish(s); err != nil {
		return err
	}
	if s.code != "" {
		if err := p.Screen.Show(s.code + s.Afterwards); err != nil {
			return err
		}
	}
	if s.Exercise.Predict != nil {
		return p.pause(ctx)
	}
	return p.revise(ctx, *s.Exercise, files)
}

// revise lets the learner go on working on a task that they have passed or skipped, until they continue. A check that
// fails now takes no points away. files may be nil.
func (p Player) revise(ctx context.Context, ex format.Exercise, files *Copy) error {
	prompt := "Enter: continue"
	if p.Tasks.Solution(ctx, ex) != "" {
		prompt += ", d: our solution"
	}

	for {
		line, err := p.askOrSave(ctx, files, prompt)
		saved := errors.Is(err, errSaved)
		switch {
		case saved && !checksOnSave(ex):
			err = p.Tasks.Apply(ctx, ex)
		case saved, line == "r":
			_, err = p.Tasks.Attempt(ctx, ex, "")
		case err != nil, line == "", line == "s", line == "skip":
			return err
		case line == "h", line == "hint":
			err = p.Tasks.Hint(ctx, ex)
		case line == "d" && p.Tasks.Solution(ctx, ex) != "":
			err = p.Screen.Show(strings.TrimSuffix(p.Tasks.Solution(ctx, ex), "\n") + "\n")
		case files != nil && isRestore(line):
			p.Tasks.RestoreFile(ctx, ex, strings.TrimSpace(line[1:]))
		default:
			err = p.try(ctx, line)
		}
		if err != nil {
			return err
		}
	}
}

// refusal returns what to tell a learner whose answer cannot be graded, or "" if it can.
func refusal(shown format.Exercise, line string) string {
	_, err := answer.Read(shown, line)
	if ambiguous, ok := errors.AsType[*answer.AmbiguousError](err); ok {
		return fmt.Sprintf("Do you mean `%s`? Enter it in one of these ways. Nothing has counted yet.\n",
			strings.Join(ambiguous.Spellings, "` or `"))
	}
	if err == nil {
		return ""
	}
	form := exercise.Form(shown) + " To run a command, start it with `$`.\n"
	if line == "" {
		return form
	}
	return fmt.Sprintf("That did not count: %v. %s", err, form)
}

// isCommand reports whether a line at a question is a command and not an answer.
func isCommand(line string) bool {
	return strings.HasPrefix(line, "$") || strings.HasPrefix(line, "ddsctl ") || strings.HasPrefix(line, "curl ")
}

// conditions lists what the checks of a task measure. If they also read its files, those checks are only counted: they
// guard what the task's text forbids to change, and a verdict names the one that fails.
func conditions(checks []format.Check) string {
	var measured, inFiles []string
	for _, c := range checks {
		if c.File == nil {
			measured = append(measured, c.Text)
		} else {
			inFiles = append(inFiles, c.Text)
		}
	}
	const maxListed = 2
	if len(measured) > 0 && len(inFiles) > maxListed {
		inFiles = []string{fmt.Sprintf("the files meet %d more conditions", len(inFiles))}
	}
	return strings.Join(append(measured, inFiles...), "; ")
}

// details describes the choices of a question and the form of its answer, or the checks of a task.
func details(ex format.Exercise) string {
	var b strings.Builder
	if ex.Predict != nil {
		for _, c := range ex.Predict.Choices {
			fmt.Fprintf(&b, "\n- **%s**: %s", c.Key, c.Text)
		}
		fmt.Fprintf(&b, "\n\n%s ", exercise.Form(ex)) // the points follow in this row, to save a page
	} else {
		b.WriteString("\nTo pass: " + conditions(ex.Checks()) + ". ")
	}
	points := "points"
	if ex.Worth() == 1 {
		points = "point"
	}
	fmt.Fprintf(&b, "%s\n", strings.TrimSpace(fmt.Sprintf("*%d %s.* %s", ex.Worth(), points, exercise.Takes(ex))))
	return b.String()
}
