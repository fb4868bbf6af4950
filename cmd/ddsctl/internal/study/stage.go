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

	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// stage carries out the steps of a lesson that declare a state and claims, or that depend on timing.
type stage struct{ *teacher }

// Establish implements lesson.Stage.
func (t stage) Establish(ctx context.Context, declared format.LessonStep) error {
	l, err := openLab(ctx, t.ws, t.lab.Project.Name)
	if err != nil || l.running == nil || l.running.Attached() {
		return err
	}
	if err := restoreLab(ctx, t.ws, l, "this step", declared.Variant); err != nil {
		return err
	}
	opened, err := t.ws.OpenLive(ctx, *l.running)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	show := t.ws.Progress()
	defer show.Close()
	defer show.Drop("step")
	tell := func(text string) { show.Update("step", "preparing", output.Working, text) }
	return exercise.Arrange(ctx, opened, declared.Needs, exercise.Options{Progress: tell})
}

// Perform implements lesson.Stage.
func (t stage) Perform(ctx context.Context, s lesson.Step) error {
	var printed strings.Builder
	keep := io.Discard
	if s.Declared != nil && slices.ContainsFunc(s.Declared.Claims, func(c format.Claim) bool { return c.Prints != "" }) {
		keep = &printed
	}
	for _, command := range s.Commands {
		if err := t.run(ctx, command, keep); err != nil {
			return fmt.Errorf("`%s`: %w", command, err)
		}
	}
	if s.Declared == nil || len(s.Declared.Claims) == 0 {
		return nil
	}
	l, err := t.ws.Find(ctx, t.lab.Project.Name)
	if err != nil {
		return err
	}
	opened, err := t.ws.OpenLive(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	show := t.ws.Progress()
	show.Update("step", "measuring", output.Working, "until the lab shows it")
	checked, err := checkClaims(*s.Declared, printed.String(), opened.Snapshots(ctx))
	show.Drop("step")
	show.Close()
	if err != nil || ctx.Err() != nil {
		return cmp.Or(err, ctx.Err())
	}
	checked.say(t.ws.Console)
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
