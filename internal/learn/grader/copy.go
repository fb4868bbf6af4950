package grader

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// backToCopy returns how to start a copy that is not running, or "" if there is no such copy.
func (l *Lab) backToCopy() string {
	dir := labcopy.Find(l.Lab)
	if dir == "" || l.Folder() != nil {
		return ""
	}
	return fmt.Sprintf("you already have a copy of the lab, but it is not running: "+
		"edit it, and start it with `ddsctl lab apply %s`", quote.Path(dir))
}

// AboutCopy reports whether an exercise is a task with files, or needs the solution of one.
func (l *Lab) AboutCopy(ex format.Exercise) bool {
	return ex.Edit != nil || slices.ContainsFunc(l.Format.Exercises, func(other format.Exercise) bool {
		return other.Edit != nil && slices.Contains(ex.Needs, other.ID)
	})
}

// keepsCopy reports whether an exercise of a lesson starts with the learner's copy instead of the original lab. A task
// with files does not start a copy, which may be half edited.
func (l *Lab) keepsCopy(ex format.Exercise) bool {
	return l.AboutCopy(ex) && (l.Folder() != nil || ex.Edit == nil && labcopy.Find(l.Lab) != "")
}

// noteFor returns a line about what establish changes, or "" if the learner need not know.
func (l *Lab) noteFor(ex format.Exercise) string {
	switch {
	case !l.keepsCopy(ex):
		changed, _ := l.ChangedFiles() // establish reports the error
		return l.RestoreNote(subject(ex), ex.Variant, len(changed) > 0)
	case l.Folder() == nil:
		return fmt.Sprintf("%s uses your copy in %s, which starts now.", subject(ex), labcopy.Find(l.Lab))
	}
	return l.RestoreNote(subject(ex), ex.Variant, false)
}

// establish heals the lab, and starts the files and the variant that an exercise of a lesson is about.
func establish(ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise) error {
	if !l.keepsCopy(ex) {
		return RestoreLab(ctx, env, l, subject(ex), ex.Variant)
	}
	if err := env.HealLab(ctx, *l.Running); err != nil {
		return err
	}
	return runCopy(ctx, env, l, ex)
}

// runCopy starts the learner's copy with the variant of an exercise, unless it is running like that.
func runCopy(ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise) error {
	note, again := l.noteFor(ex), l.Running.Again()
	if note == "" {
		return nil
	}
	env.Say("%s", note)
	if l.Folder() == nil {
		again = l.Running.AgainFrom(labcopy.Find(l.Lab))
	}
	again.Source.Variant = ex.Variant
	return l.restart(ctx, env, again, subject(ex))
}
