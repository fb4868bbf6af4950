package grader

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// shownChanges limits the changes in a message. One anchor can change many services.
const shownChanges = 3

// Unapplied returns the failure of a task whose files are not those that the lab runs, or nil. Some of its checks would
// judge one system, and some another.
func (l *Lab) Unapplied(ctx context.Context, env labenv.Env, ex format.Exercise) *exercise.Result {
	if ex.Edit == nil || l.applied || !l.IsOurs() || l.Folder() == nil || l.requireSetting(ex) != nil {
		return nil
	}
	services := env.OutdatedServices(ctx, *l.Running)
	if len(services) == 0 {
		return nil
	}
	apply := applyCommand(l.Source, ex)
	return unmet(ex, "the lab runs your files",
		fmt.Sprintf("the running lab differs from them in %s: run `%s`", strings.Join(services, ", "), apply))
}

// applyCommand returns the command that makes the lab run a copy for an exercise.
func applyCommand(dir string, ex format.Exercise) string {
	command := "ddsctl lab apply " + quote.Path(dir)
	if ex.Variant != "" {
		command += " --variant " + ex.Variant
	}
	return command
}

// changesBeyondTasks compares a learner's copy with the catalogue. With another lab.yaml, the copy comes from another
// version or is a lab of its own, and there is nothing to compare.
func (l *Lab) changesBeyondTasks(ctx context.Context, ex format.Exercise) []offtask.Change {
	if ex.Predict != nil || l.Format.CopyOf == "" {
		return nil
	}
	changed, err := l.ChangedFiles()
	original, known := OriginalOf(ctx, l.Lab)
	if err != nil || !known || slices.Contains(changed, labs.FormatFile) {
		return nil
	}
	return offtask.Beyond(original, l.Lab, changed, ex)
}

// ScopeNote tells the learner beforehand that a task allows only some settings. Their names would give it away.
func ScopeNote(ex format.Exercise) string {
	if ex.Edit == nil || len(ex.Edit.Settings) == 0 {
		return ""
	}
	return "\n\nChange only the settings of this task: the check refuses other changes."
}

// OutOfScope returns the failure of a task that has earned points with changes that no task is about, or nil. If the
// checks have failed anyway, their own messages are more helpful.
func (l *Lab) OutOfScope(ex format.Exercise, graded exercise.Result, changes []offtask.Change) *exercise.Result {
	if graded.Points == 0 || len(changes) == 0 {
		return nil
	}
	var names []string
	for _, c := range changes[:min(len(changes), shownChanges)] {
		names = append(names, c.String())
	}
	if more := len(changes) - shownChanges; more > 0 {
		names = append(names, fmt.Sprintf("and %d more", more))
	}
	return unmet(ex, "your copy changes only what the tasks are about",
		fmt.Sprintf("undo your changes of %s. Then apply your copy. `ddsctl lab show %s %s` prints the original",
			strings.Join(names, ", "), l.Slug, changes[0].File))
}

// unmet returns the result of a task for which a condition of all its checks does not hold.
func unmet(ex format.Exercise, condition, why string) *exercise.Result {
	return &exercise.Result{Exercise: ex.ID, Verdict: expect.Fails, Worth: ex.Worth(),
		Checks: []exercise.Check{{Text: condition, Verdict: expect.Fails, Why: why}}}
}
