package study

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Run implements lesson.Lab.
func (h *host) Run(ctx context.Context, command string) error {
	return h.runTyped(ctx, command, io.Discard)
}

// runTyped runs a line from the prompt, and writes a copy of its output to printed.
func (h *host) runTyped(ctx context.Context, command string, printed io.Writer) error {
	h.early.dismiss()                  // the command may undo what was rehearsed
	if !shell.NeedsTerminal(command) { // the time in an editor is the longest without a measurement
		h.ahead.pause()
		h.holder.trials.stop()
	} else {
		printed = io.Discard // with a copy, the program would lose the terminal
	}

	execute := func(ctx context.Context, line string) error { return h.run(ctx, line, printed) }
	prompt := shell.Prompt{Console: h.ws.Console, Terminal: h.course.terminal, Of: "lesson", Execute: execute}
	return prompt.Run(ctx, command)
}

// HasTool reports whether a word is the name of one of the lab's tools.
func (t *teacher) HasTool(name string) bool { return t.tools.Has(name) }

// withTools returns a text in which the lab's tools are called by their names. It explains each name once.
func (t *teacher) withTools(markdown string) string {
	short, used := t.tools.Shorten(markdown)
	for _, name := range used {
		if !slices.Contains(t.known, name) {
			t.known = append(t.known, name)
			short += fmt.Sprintf("\nIn this lesson, `%s` stands for `%s`.\n", name, t.tools.Spelled(name))
		}
	}
	return short
}

// sharedStage is a hostStage that can leave a command of a step to the learner.
type sharedStage struct {
	hostStage
	host *host
}

// RunLines runs commands of the guide, shows each with its output, and returns what they have printed.
func (s sharedStage) RunLines(ctx context.Context, lines []string) (string, error) {
	d := &digest{performer: s.performer, env: s.env, capture: s.host.shell.Capture}
	running := s.stage
	running.performer = d

	var printed tail
	err := running.runAll(ctx, lines, &printed)
	for _, r := range d.ran {
		d.tell(r)
	}
	return printed.take(), err
}

// RunTyped runs a line from the prompt, and returns what it has printed.
func (s sharedStage) RunTyped(ctx context.Context, line string) (string, error) {
	var printed tail
	err := s.host.runTyped(ctx, line, &printed)
	return printed.take(), err
}

// Confirm checks and shows the claims of a step whose commands have run.
func (s sharedStage) Confirm(ctx context.Context, step lesson.Step, printed string) error {
	checked, err := s.confirm(ctx, *step.Declared, printed)
	if err != nil {
		return err
	}

	if s.holder.step.Comparison != nil {
		s.ahead.pause() // a trial follows
	}
	s.holder.verdict.Claims, s.holder.verdict.Output = checked.results, checked.printed
	s.holder.show(ctx)
	return nil
}

// Remember adds lines to the history of the prompt. Only a screen has one.
func (s sharedStage) Remember(lines []string) bool {
	if s.env.Page == nil {
		return false
	}
	for _, line := range lines {
		s.env.Page.Remember(s.abbreviated(line))
	}
	return true
}
