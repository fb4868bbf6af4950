package lesson

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// callsTool reports whether a line begins with one of the lab's tools, and has arguments.
func (p Player) callsTool(line string) bool {
	name, _, hasArguments := strings.Cut(line, " ")
	return hasArguments && p.Lab.HasTool(name)
}

// SharedStage is the part of a Stage that leaves one command of a step to the learner.
type SharedStage interface {
	// RunLines runs commands of the guide, shows each with its output, and returns what they have printed.
	RunLines(ctx context.Context, lines []string) (printed string, err error)
	// RunTyped is like the Run of a Lab, but also returns what the command has printed.
	RunTyped(ctx context.Context, line string) (printed string, err error)
	// Confirm checks and shows the claims of a step whose commands have run.
	Confirm(ctx context.Context, s Step, printed string) error
	// Remember adds lines to the history of the prompt, and reports whether it has one.
	Remember(lines []string) bool
}

// typedAt returns the index of the command that the learner types, or -1 if there is none.
func (p Player) typedAt(s Step) int {
	if p.Stage == nil || s.Declared == nil || s.Declared.Typed == nil {
		return -1
	}
	return slices.IndexFunc(s.Commands, func(line string) bool {
		return strings.Contains(line, s.Declared.Typed.Command)
	})
}

// turnEnd is how the learner's turn in a step has ended.
type turnEnd int

const (
	turnSolved    turnEnd = iota // their command has shown what the step is about
	turnDeclined                 // they want the guide's command to run
	turnRestarted                // they want the state in which their turn began
)

// performWithLearner is like performOnce, but the learner types the command at an index.
func (p Player) performWithLearner(ctx context.Context, s Step, at int) (bool, error) {
	if err := p.establish(ctx, s); err != nil {
		return p.performed(ctx, s, err)
	}
	before, err := p.Stage.RunLines(ctx, s.Commands[:at])
	if err != nil {
		return p.performed(ctx, s, err)
	}

	own, end, err := p.learnersTurn(ctx, s, at)
	switch {
	case err != nil:
		return false, err
	case end == turnRestarted:
		return p.performWithLearner(ctx, s, at)
	case end == turnDeclined: // from the start, because their attempts may have changed the lab
		return p.performOnce(ctx, s)
	}

	after, err := p.Stage.RunLines(ctx, s.Commands[at+1:])
	if err == nil {
		err = p.Stage.Confirm(ctx, s, before+own+after)
	}
	return p.performed(ctx, s, err)
}

// learnersTurn runs the learner's commands until one prints what the step claims, and returns that output.
func (p Player) learnersTurn(ctx context.Context, s Step, at int) (string, turnEnd, error) {
	task := "\n**Your turn.** " + strings.TrimSpace(s.Declared.Typed.Text)
	if at > 0 && p.Stage.Remember(s.Commands[:at]) {
		task += " Ctrl-P recalls earlier commands, so that you can edit one."
	}
	err := p.Screen.Show(task + "\n")

	for revealed := false; err == nil; {
		offer := "type the command, Enter: show it, s: skip typing"
		if revealed {
			offer = "type the command, or Enter: run it"
		}
		var line string
		line, err = p.ask(ctx, offer)

		switch {
		case err != nil:
		case line == "s", line == "skip", line == "" && revealed:
			return "", turnDeclined, nil
		case line == "r":
			return "", turnRestarted, nil
		case line == "", line == "c", line == "h", line == "hint":
			revealed = true
			err = p.Screen.Show(listing(s.Commands[at : at+1]))
		case isKey(line):
			err = p.try(ctx, line)
		default:
			printed, failure := p.Stage.RunTyped(ctx, strings.TrimSpace(strings.TrimPrefix(line, "$")))
			if ctx.Err() != nil || decides(*s.Declared, printed) {
				return printed, turnSolved, ctx.Err()
			}
			err = p.Screen.Show(notYet(*s.Declared.Typed, failure))
		}
	}
	return "", turnDeclined, err
}

// decides reports whether an output confirms the claim that the learner's command is about.
func decides(step format.LessonStep, printed string) bool {
	return slices.ContainsFunc(step.Claims, func(c format.Claim) bool {
		if c.Text != step.Typed.Claim || c.Prints == "" {
			return false
		}
		match, err := regexp.Compile(c.Prints)
		return err == nil && (match.MatchString(printed) || match.MatchString(strings.TrimSpace(printed)))
	})
}

// notYet returns what to tell a learner whose command has shown something else. failure may be nil.
func notYet(typed format.Typed, failure error) string {
	if failure != nil {
		return fmt.Sprintf("The command failed: %v.\n", failure)
	}
	return fmt.Sprintf("Still to show: *%s*. If your command has changed something, `r` starts the step again.\n",
		typed.Claim)
}
