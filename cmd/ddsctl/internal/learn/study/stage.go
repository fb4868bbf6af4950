package study

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/chore"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// stage carries out the steps of a lesson that declare a state and claims, or that depend on timing. It is the same
// for a learner and for `lab test`.
type stage struct {
	env     environment
	project string
	performer
}

// performer is what differs between a learner's lesson and `lab test`.
type performer interface {
	// restoreFiles heals the lab, and starts its original files with a variant.
	restoreFiles(ctx context.Context, variant string) error
	// abbreviated returns a command line as the learner would type it.
	abbreviated(line string) string
	// echo shows a command line that is about to run among others.
	echo(line string)
	// run runs a command line, and writes a copy of its output to printed.
	run(ctx context.Context, line string, printed io.Writer) error
	showClaims(checked checkedClaims)
}

func (t *tutor) restoreFiles(ctx context.Context, variant string) error {
	l, err := openLab(ctx, t.env, t.project)
	if err != nil || !l.isOurs() {
		return err
	}
	return restoreLab(ctx, t.env, l, "this step", variant)
}

func (t *tutor) abbreviated(line string) string {
	short, _ := t.tools.Shorten(line)
	return short
}

func (t *tutor) echo(line string) { t.env.Say("$ %s", t.abbreviated(line)) }

func (t *tutor) showClaims(checked checkedClaims) { checked.say(t.env.Console) }

// Establish implements lesson.Stage.
func (s stage) Establish(ctx context.Context, declared format.LessonStep) error {
	if err := s.restoreFiles(ctx, declared.Variant); err != nil {
		return err
	}
	return s.arrange(ctx, declared.Needs)
}

// arrange heals the lab, restores its traffic, and carries out what a step needs.
func (s stage) arrange(ctx context.Context, needs []format.Step) error {
	l, err := s.env.find(ctx, s.project)
	if err != nil || l.Attached() {
		return err
	}
	return s.env.using(ctx, l, "lab", func(lab liveLab, doing func(string)) error {
		return exercise.Arrange(ctx, lab, needs, exercise.Options{Progress: doing})
	})
}

// Perform implements lesson.Stage.
func (s stage) Perform(ctx context.Context, step lesson.Step) error {
	if step.Declared == nil || len(step.Declared.Claims) == 0 {
		return s.runAll(ctx, step.Commands, io.Discard)
	}
	var printed tail
	keep := io.Discard
	if slices.ContainsFunc(step.Declared.Claims, func(c format.Claim) bool { return c.Prints != "" }) {
		keep = &printed
	}
	if err := s.runAll(ctx, step.Commands, keep); err != nil {
		return err
	}
	_, err := s.confirm(ctx, *step.Declared, printed.take())
	return err
}

// confirm checks and shows the claims of a step whose commands have run.
func (s stage) confirm(ctx context.Context, step format.LessonStep, printed string) (checked checkedClaims, err error) {
	l, err := s.env.find(ctx, s.project)
	if err != nil {
		return checked, err
	}
	err = s.env.using(ctx, l, "measuring", func(lab liveLab, doing func(string)) (err error) {
		left := claimWindow(step)
		if early, ok := lab.(*watchedLab); ok && !early.since.IsZero() {
			left -= time.Since(early.since)
		}
		doing(fmt.Sprintf("the checks follow in about %.0f s", max(left, time.Second).Seconds()))
		checked, err = checkClaims(ctx, step, printed, lab)
		return cmp.Or(err, ctx.Err())
	})
	if err == nil {
		s.showClaims(checked)
	}
	return checked, err
}

func (s stage) runAll(ctx context.Context, lines []string, printed io.Writer) error {
	for _, line := range lines {
		// Otherwise, nothing would show which of several commands has printed what.
		if len(lines) > 1 && !chore.Discards(line) {
			s.echo(line)
		}
		if err := s.run(ctx, line, printed); err != nil {
			return fmt.Errorf("`%s`: %w", line, err)
		}
	}
	return nil
}

var scenarioRun = regexp.MustCompile(`ddsctl scenario run ([a-z0-9-]+)`)

// Takes implements lesson.Stage.
func (stage) Takes(s lesson.Step) time.Duration {
	takes := s.Pauses()
	for _, run := range scenarioRun.FindAllStringSubmatch(strings.Join(s.Commands, "\n"), -1) {
		if found, err := library.Open(run[1]); err == nil {
			takes += found.Scenario.Length() * time.Duration(max(1, len(found.Scenario.Compare)))
		}
	}
	if s.Declared == nil {
		return takes
	}
	for _, need := range s.Declared.Needs {
		takes += need.Wait.Std()
	}
	return takes + claimWindow(*s.Declared)
}
