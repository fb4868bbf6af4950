// Package perform carries out a step of a lesson: it establishes the state, runs the commands and checks the claims.
package perform

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// Stage carries out the steps of a lesson that declare a state and claims, or that depend on timing. It is the same
// for a learner and for `lab test`.
type Stage struct {
	Env     labenv.Env
	Project string
	Performer
}

// Performer is what differs between a learner's lesson and `lab test`.
type Performer interface {
	// RestoreFiles heals the lab, and starts its original files with a variant.
	RestoreFiles(ctx context.Context, variant string) error
	// Abbreviated returns a command line as the learner would type it.
	Abbreviated(line string) string
	// Echo shows a command line that is about to run among others.
	Echo(line string)
	// RunLine runs a command line, and writes a copy of its output to printed.
	RunLine(ctx context.Context, line string, printed io.Writer) error
	ShowClaims(checked Claims)
}

// Establish implements lesson.Stage.
func (s Stage) Establish(ctx context.Context, declared format.LessonStep) error {
	if err := s.RestoreFiles(ctx, declared.Variant); err != nil {
		return err
	}
	return s.Arrange(ctx, declared.Needs)
}

// Arrange heals the lab, restores its traffic, and carries out what a step needs.
func (s Stage) Arrange(ctx context.Context, needs []format.Step) error {
	l, err := s.Env.Find(ctx, s.Project)
	if err != nil || l.Attached() {
		return err
	}
	return s.Env.Using(ctx, l, "lab", func(lab labenv.LiveLab, doing func(activity.Activity)) error {
		return exercise.Arrange(ctx, lab, needs, exercise.Options{Progress: doing})
	})
}

// Perform implements lesson.Stage.
func (s Stage) Perform(ctx context.Context, step lesson.Step) error {
	if step.Declared == nil || len(step.Declared.Claims) == 0 {
		return s.RunAll(ctx, step.Commands, io.Discard)
	}
	var printed labenv.TailBuffer
	keep := io.Discard
	if slices.ContainsFunc(step.Declared.Claims, func(c format.Claim) bool { return c.Prints != "" }) {
		keep = &printed
	}
	if err := s.RunAll(ctx, step.Commands, keep); err != nil {
		return err
	}
	_, err := s.ConfirmClaims(ctx, *step.Declared, printed.Take())
	return err
}

// ConfirmClaims checks and shows the claims of a step whose commands have run.
func (s Stage) ConfirmClaims(ctx context.Context, step format.LessonStep, printed string) (checked Claims, err error) {
	l, err := s.Env.Find(ctx, s.Project)
	if err != nil {
		return checked, err
	}
	err = s.Env.Using(ctx, l, "measuring", func(lab labenv.LiveLab, doing func(activity.Activity)) (err error) {
		left := ClaimWindow(step)
		if early, ok := lab.(*WatchedLab); ok && !early.since.IsZero() {
			left -= time.Since(early.since)
		}
		left = max(left, time.Second)
		doing(activity.Activity{Text: fmt.Sprintf("the checks follow in about %.0f s", left.Seconds())})
		checked, err = checkClaims(ctx, step, printed, lab)
		return cmp.Or(err, ctx.Err())
	})
	if err == nil {
		s.ShowClaims(checked)
	}
	return checked, err
}

// RunAll runs command lines until one fails, and writes a copy of their output to printed.
func (s Stage) RunAll(ctx context.Context, lines []string, printed io.Writer) error {
	for _, line := range lines {
		// Otherwise, nothing would show which of several commands has printed what.
		if len(lines) > 1 && !guidetext.DiscardsOutput(line) {
			s.Echo(line)
		}
		if err := s.RunLine(ctx, line, printed); err != nil {
			return fmt.Errorf("`%s`: %w", line, err)
		}
	}
	return nil
}

var scenarioRun = lazyre.New(`ddsctl scenario run ([a-z0-9-]+)`)

// Takes implements lesson.Stage.
func (Stage) Takes(s lesson.Step) time.Duration {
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
	return takes + ClaimWindow(*s.Declared)
}
