package lessonrun

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Run implements lesson.Lab.
func (s *Session) Run(ctx context.Context, command string) error {
	return s.runTyped(ctx, command, io.Discard)
}

// runTyped runs a line from the prompt, and writes a copy of its output to printed.
func (s *Session) runTyped(ctx context.Context, command string, printed io.Writer) error {
	s.early.dismiss()                  // the command may undo what was rehearsed
	if !shell.NeedsTerminal(command) { // the time in an editor is the longest without a measurement
		s.nextImages.Pause()
		s.cards.trials.stop()
	} else {
		printed = io.Discard // with a copy, the program would lose the terminal
	}

	execute := func(ctx context.Context, line string) error { return s.RunLine(ctx, line, printed) }
	prompt := shell.Prompt{Console: s.ws.Console, Terminal: s.terminal, Of: "lesson", Execute: execute}
	return prompt.Run(ctx, command)
}

// HasTool reports whether a word is the name of one of the lab's tools, or of a client in its shell.
func (d *labDriver) HasTool(name string) bool { return d.tools.Has(name) || labshell.Has(name) }

// withTools returns a text in which the lab's tools are called by their names. It explains each name once.
func (d *labDriver) withTools(markdown string) string {
	short, used := d.tools.Shorten(markdown)
	for _, name := range used {
		if !slices.Contains(d.known, name) {
			d.known = append(d.known, name)
			short += fmt.Sprintf("\nIn this lesson, `%s` stands for `%s`.\n", name, d.tools.Spelled(name))
		}
	}
	return short
}

// sharedStage is a sessionStage that can leave a command of a step to the learner.
type sharedStage struct {
	sessionStage
	session *Session
}

// RunLines runs commands of the guide, shows each with its output, and returns what they have printed.
func (s sharedStage) RunLines(ctx context.Context, lines []string) (string, error) {
	return s.RunShown(ctx, lines, s.session.shell.Capture)
}

// RunTyped runs a line from the prompt, and returns what it has printed.
func (s sharedStage) RunTyped(ctx context.Context, line string) (string, error) {
	var printed labenv.TailBuffer
	err := s.session.runTyped(ctx, line, &printed)
	return printed.Take(), err
}

// Confirm checks and shows the claims of a step whose commands have run.
func (s sharedStage) Confirm(ctx context.Context, step lesson.Step, printed string) error {
	checked, err := s.ConfirmClaims(ctx, *step.Declared, printed)
	if err != nil {
		return err
	}

	if s.cards.step.Comparison != nil {
		s.nextImages.Pause() // a trial follows
	}
	s.cards.verdict.Claims, s.cards.verdict.Output = checked.Results, checked.Printed
	s.cards.show(ctx)
	return nil
}

// Remember adds lines to the history of the prompt. Only a screen has one.
func (s sharedStage) Remember(lines []string) bool {
	if s.Env.Page == nil {
		return false
	}
	for _, line := range lines {
		s.Env.Page.Remember(s.Abbreviated(line))
	}
	return true
}
