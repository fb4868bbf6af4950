package lessonrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// StepsOf returns the steps of a lab's lesson.
func StepsOf(lab *labs.Lab) []lesson.Step {
	steps := lesson.Of(lab.Guide(), lab.Format)
	for i, s := range steps {
		switch {
		case s.Exercise == nil:
		case s.Exercise.Edit != nil: // the learner's copy has the files
			steps[i].Text += grader.ScopeNote(*s.Exercise)
			if lab.Implementation() != "" {
				steps[i].Afterwards = fmt.Sprintf("\nTo write this program yourself, run `ddsctl implement %s`.\n",
					quote.Path(handout.Ref(lab)))
			}
		default:
			steps[i].Text += grader.FilesNote(lab, s.Text)
		}
	}
	return steps
}

// Open reads a lab, and returns it with the steps of its lesson.
func Open(ctx context.Context, ref string, trusted bool) (*labs.Lab, []lesson.Step, error) {
	var source workspace.Source
	source.Trust = trusted
	lab, err := source.Read(ctx, ref)
	if err != nil {
		return nil, nil, err
	}
	if lab.Format != nil && lab.Format.Implement != nil {
		return nil, nil, hint.Wrap(fmt.Errorf("%s has stages instead of a lesson", lab.Slug),
			"run `ddsctl implement %s`", quote.Path(ref))
	}
	if lab.IsBrief() {
		return nil, nil, hint.Wrap(fmt.Errorf("%s has rounds instead of a lesson", lab.Slug),
			"run `ddsctl design %s`", quote.Path(ref))
	}
	steps := StepsOf(lab)
	if !trusted && lesson.NeedsTrust(ctx, lab) {
		for i, s := range steps {
			if len(s.Commands) > 0 {
				steps[i].Withheld = fmt.Sprintf("These commands come from a folder, so Enter does not run them. "+
					"Type those that you accept. If you trust the lab's author with this machine, "+
					"use `ddsctl learn %s --trust`.",
					quote.Path(handout.Ref(lab)))
			}
		}
	}
	return lab, steps, nil
}

// CommandsOf returns the command lines of all steps.
func CommandsOf(steps []lesson.Step) []string {
	var all []string
	for _, s := range steps {
		all = append(all, s.Commands...)
	}
	return all
}

// DeclarationOf returns what a lab's lesson declares for a step, which may be nothing. That does not apply to the
// personal form of an exercise, because its figures and its faults may differ.
func DeclarationOf(lab *format.Lab, s lesson.Step) format.LessonStep {
	switch {
	case s.Declared != nil:
		return *s.Declared
	case lab == nil || s.Exercise == nil || s.Exercise.Drawn != nil:
		return format.LessonStep{}
	}
	for _, declared := range lab.Lesson {
		if declared.Exercise == s.Exercise.ID {
			return declared
		}
	}
	return format.LessonStep{}
}

// PersonalSteps puts the learner's own form of the questions into the steps of a lesson.
func PersonalSteps(ctx context.Context, con *console.Console, lab *labs.Lab, steps []lesson.Step) error {
	if _, err := grader.FetchSeeds(ctx, con, lab); err != nil {
		return err
	}
	own, err := grader.Personal(ctx, lab)
	if err != nil {
		return err
	}
	for _, asked := range StepsOf(own) {
		if asked.Exercise != nil && asked.Exercise.Drawn != nil {
			isAsked := func(s lesson.Step) bool { return s.Exercise != nil && s.Exercise.ID == asked.Exercise.ID }
			if i := slices.IndexFunc(steps, isAsked); i >= 0 {
				steps[i] = asked
			}
		}
	}
	return nil
}
