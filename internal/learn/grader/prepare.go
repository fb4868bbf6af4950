package grader

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// prepare brings the running lab into the state that an exercise is about, or returns an error that names what is in
// the way.
func prepare(ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise) error {
	if l.Running.Attached() || ex.Do != nil { // the state of the lab is the solution of a task
		return nil
	}
	if l.AboutCopy(ex) {
		return l.requireSetting(ex)
	}
	return RestoreLab(ctx, env, l, subject(ex), ex.Variant)
}

// subject returns what a message calls the current exercise. A lesson never shows its ID.
func subject(ex format.Exercise) string {
	if ex.Predict != nil {
		return "this question"
	}
	return "this task"
}

// requireSetting returns an error if an exercise is about the learner's copy, and that is not running as it must.
func (l *Lab) requireSetting(ex format.Exercise) error {
	need := exercise.SettingOf(ex, l.Format.Exercises)
	folder, asked := l.Folder(), l.Running.Asked().Asked
	switch {
	case ex.Edit != nil && folder != nil && asked.Variant != need.Variant:
		return l.wrongVariant(ex, asked.Variant)
	case ex.Edit != nil && l.backToCopy() != "":
		return hint.Wrap(fmt.Errorf("%s: %w", ex.ID, exercise.ErrNoFolder), "%s", l.backToCopy())
	case need.Solution != "" && folder == nil:
		err := fmt.Errorf("%s needs your copy of the lab with the solution of %q, and that copy is not running",
			subject(ex), need.Solution)
		dir := cmp.Or(labcopy.Find(l.Lab), "DIR")
		return hint.Wrap(err, "start your copy again: `ddsctl lab up %s`", quote.Path(dir))
	case need.Solution != "":
		return l.requireSolution(ex, need.Solution)
	}
	return nil
}

func (l *Lab) wrongVariant(ex format.Exercise, running string) error {
	command := "ddsctl lab up " + quote.Path(l.Source)
	if ex.Variant != "" {
		err := fmt.Errorf("%s needs your copy with the variant %q, which is not running", subject(ex), ex.Variant)
		return hint.Wrap(err, "`%s --variant %s`", command, ex.Variant)
	}
	err := fmt.Errorf("%s needs your own files, but the lab is running its variant %q", subject(ex), running)
	return hint.Wrap(err, "start your files without it: `%s`", command)
}

// requireSolution returns an error if the learner's copy has changed since it passed a task.
func (l *Lab) requireSolution(ex format.Exercise, solution string) error {
	text, err := l.Sheet().Evidence(solution)
	if err != nil || text == nil {
		return err
	}
	var passed exercise.Evidence
	if err := json.Unmarshal(text, &passed); err != nil {
		return nil // evidence of another version cannot be compared
	}
	if changed := passed.SolutionChanged(l.Folder()); len(changed) > 0 {
		err := fmt.Errorf("%s needs your solution of %q, but %s has changed since then",
			subject(ex), solution, strings.Join(changed, ", "))
		return hint.Wrap(err, "restore it, run `ddsctl lab apply`, and pass `ddsctl exercise check %s` again", solution)
	}
	return nil
}

// RestoreLab heals the lab and starts it with its original files and the variant that what, an exercise or a step, is
// about. It also replaces stopped, removed and additional nodes.
func RestoreLab(ctx context.Context, env labenv.Env, l *Lab, what, variant string) error {
	if err := env.HealLab(ctx, *l.Running); err != nil {
		return err
	}
	again := l.Running.Again()
	changed, err := l.ChangedFiles()
	if err != nil {
		return err
	}
	if note := l.RestoreNote(what, variant, len(changed) > 0); note != "" {
		env.Say("%s", note)
	}
	if len(changed) > 0 {
		labcopy.Remember(l.Lab)
		again = l.Running.AgainFrom(l.Original())
	}
	again.Source.Variant = variant
	return l.restart(ctx, env, again, what)
}

// RestoreNote returns a line about the files or the variant that RestoreLab replaces, or "" if they stay.
func (l *Lab) RestoreNote(what, variant string, edited bool) string {
	switch running := l.Running.Asked().Variant; {
	case edited:
		uses := "the original lab"
		if variant != "" {
			uses = fmt.Sprintf("the design %q", variant)
		}
		return fmt.Sprintf("%s uses %s, which now replaces your copy. "+
			"`ddsctl lab up %s` starts your copy again.", what, uses, quote.Path(labcopy.Nearby(l.Source)))
	case running == variant:
		return ""
	case variant == "":
		return fmt.Sprintf("%s uses the original lab, so the design %q ends now.", what, running)
	}
	return fmt.Sprintf("%s uses the design %q, which starts now.", what, variant)
}

// restart brings the running lab back to a request, and reads it again.
func (l *Lab) restart(ctx context.Context, env labenv.Env, again workspace.Request, what string) error {
	var late *ready.TimeoutError
	if err := env.Update(ctx, env.Console, again); errors.As(err, &late) {
		// The learner may have caused it, for example by locking a table.
		env.Say("%s is still not ready: %s is measured on the lab as it is now", late.Service, what)
	} else if err != nil {
		return fmt.Errorf("restore the lab for %s: %w", what, err)
	}
	restored, err := OpenLab(ctx, env, l.Running.Name)
	if err != nil {
		return err
	}
	restored.inLesson = l.inLesson
	*l = *restored
	return nil
}

// obstacles returns what may be in the way of a task that failed.
func obstacles(ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise) []string {
	if ex.Do == nil || l.Source == "" || !l.IsOurs() {
		return nil
	}
	opened, err := env.Connect(ctx, *l.Running)
	if err != nil {
		return nil
	}
	defer func() { _ = opened.Close() }()
	faults, err := opened.Faults(ctx)
	if err != nil {
		return nil
	}
	return exercise.Obstacles(ex, l.Running.Asked().Variant, faults)
}

// RestoreOriginal heals a running lab, and starts its original files with a variant, for a step of a lesson.
func RestoreOriginal(ctx context.Context, env labenv.Env, project, variant string) error {
	l, err := OpenLab(ctx, env, project)
	if err != nil || !l.IsOurs() {
		return err
	}
	return RestoreLab(ctx, env, l, "this step", variant)
}
