package grader

import (
	"cmp"
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Grade is the result of an attempt, with the evidence that it is based on. The evidence is zero if the attempt was
// refused before its checks counted.
type Grade struct {
	exercise.Result
	Evidence exercise.Evidence
	// Ending is how far the attempt has come.
	Ending Ending
}

// Ending is how far an attempt has come.
type Ending int

// The endings of an attempt.
const (
	Complete Ending = iota
	Rejected        // the files have failed before the lab was used
	Stopped         // the learner has pressed Ctrl-C
)

// Attempt collects evidence, grades it and stores the attempt.
func Attempt(
	ctx context.Context, ws *workspace.Workspace, l *Lab, ex format.Exercise, answer string,
) (Grade, error) {
	return attempt(ctx, labenv.Of(ws), l, ex, answer, nil)
}

// attempt is like Attempt. If measured is not nil, it is the measurement for this answer.
func attempt(
	ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise, answer string, measured *exercise.Sample,
) (Grade, error) {
	if l.Format.Design != nil {
		return Grade{}, hint.Wrap(fmt.Errorf("%s is a round of a brief, which needs a design", ex.ID),
			"`ddsctl design %s DIR` runs it", quote.Path(handout.Ref(l.Lab)))
	}
	if l.Format.Implement != nil {
		return Grade{}, hint.Wrap(fmt.Errorf("%s is a stage of a program, which has to be started for it",
			ex.ID),
			"`ddsctl implement %s DIR` runs it", quote.Path(l.Implementation()))
	}
	if err := cmp.Or(l.requireUnlocked(ex), l.requireSeen(ex)); err != nil {
		return Grade{}, err
	}
	source, err := l.keepSource(ex)
	if err != nil {
		return Grade{}, err
	}
	if err := l.simulateOwn(ctx, env, ex); err != nil {
		return Grade{}, err
	}
	if l.Simulation.Rejects() {
		return l.reject(ctx, ex, source)
	}
	if failure := l.Unapplied(ctx, env, ex); failure != nil {
		return Grade{Result: *failure}, l.Sheet().NoteFailure(ex, *failure)
	}
	if open := l.openPrediction(ex); open != "" && open != answer {
		outcome := "is measured again"
		if !NeedsLab(ex) {
			outcome = "counts"
		}
		env.Say("your prediction %s has no verdict yet, so it %s instead of %s", open, outcome, answer)
		answer = open
	}
	changes := l.changesBeyondTasks(ctx, ex) // the learner may go on editing during the checks
	evidence, err := collect(ctx, env, l, ex, answer, measured)
	if err != nil {
		l.keepInterrupted(ctx, ex, answer)
		return Grade{}, err
	}
	if ex.Edit != nil {
		labcopy.Remember(l.Lab)
	}
	if failure := l.OutOfScope(ex, exercise.Grade(ex, evidence), changes); failure != nil {
		return Grade{Result: *failure}, l.Sheet().NoteFailure(ex, *failure)
	}
	evidence.Source = source
	result, err := l.record(ex, evidence)
	l.keepPrediction(ex, answer, result)
	if !result.Passed() {
		result.Obstacles = obstacles(ctx, env, l, ex)
	}
	return Grade{Result: result, Evidence: evidence}, err
}

// reject returns the grade of files that have failed a simulated check. Without a running lab, it earns no points, and
// is not stored.
func (l *Lab) reject(ctx context.Context, ex format.Exercise, source []exercise.SourceFile) (Grade, error) {
	grade := Grade{Result: l.Simulation.Result, Evidence: l.Simulation.Evidence, Ending: Rejected}
	if l.Running == nil {
		grade.DropPoints()
		return grade, nil
	}

	labcopy.Remember(l.Lab)
	if grade.Points > 0 {
		if failure := l.OutOfScope(ex, grade.Result, l.changesBeyondTasks(ctx, ex)); failure != nil {
			return Grade{Result: *failure, Ending: Rejected}, l.Sheet().NoteFailure(ex, *failure)
		}
	}

	var err error
	grade.Evidence.Source = source
	grade.Result, err = l.record(ex, grade.Evidence)
	return grade, err
}

// keepSource keeps the files of a task for the learner's class, and returns them. It returns nil for another exercise.
func (l *Lab) keepSource(ex format.Exercise) ([]exercise.SourceFile, error) {
	if ex.Edit == nil || l.Folder() == nil {
		return nil, nil
	}

	source := workbench.Files{Absolute: l.Source}.SourceOf(ex.Edit.Files)
	return source, l.Sheet().KeepSource(ex, source)
}

// collect returns the evidence for an attempt. For a number, it reuses an earlier measurement of the same lab if it
// can.
func collect(
	ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise, answer string, measured *exercise.Sample,
) (exercise.Evidence, error) {
	if !NeedsLab(ex) || measured != nil {
		evidence, err := exercise.Collect(ctx, nil, ex, answer, exercise.Options{Slug: l.Slug, Measured: measured})
		if err != nil || exercise.Grade(ex, evidence).Strain == "" {
			return evidence, err
		}
	}
	if l.notRunning != nil {
		return exercise.Evidence{}, fmt.Errorf("%s needs the running lab: %w", ex.ID, l.notRunning)
	}
	if l.Running == nil {
		return exercise.Evidence{}, hint.Wrap(fmt.Errorf("%s needs the running lab, and %s is not running", ex.ID,
			l.Slug), "start it with `ddsctl lab up %s`", l.Slug)
	}
	if ex.Predict != nil { // an answer that makes no sense must not change the lab
		if err := exercise.CheckAnswer(ex, answer); err != nil {
			return exercise.Evidence{}, err
		}
	}
	if evidence, ok := l.reuse(ctx, ex, answer); ok {
		return evidence, nil
	}
	if err := prepare(ctx, env, l, ex); err != nil {
		return exercise.Evidence{}, err
	}
	if evidence, ok := l.reuse(ctx, ex, answer); ok { // the lab is the same again
		return evidence, nil
	}
	return CollectLive(ctx, env, l, ex, answer)
}

// progressLabel returns what precedes the progress of an attempt. The page of a lesson names the exercise already, and
// needs its one line for the progress.
func progressLabel(env labenv.Env, ex format.Exercise) string {
	if env.Page != nil {
		return ""
	}
	return ex.ID
}

// CollectLive collects evidence from the running lab as it is.
func CollectLive(
	ctx context.Context, env labenv.Env, l *Lab, ex format.Exercise, answer string,
) (exercise.Evidence, error) {
	var evidence exercise.Evidence
	label := progressLabel(env, ex)
	err := env.Using(ctx, *l.Running, label, func(lab labenv.LiveLab, doing func(activity.Activity)) (err error) {
		defer labenv.Chart(env.Console)()
		options := exercise.Options{Slug: l.Slug, Folder: l.Folder(), Workloads: l.Workloads(), Progress: doing}
		options.Simulation = l.Simulation
		evidence, err = exercise.Collect(ctx, lab, ex, answer, options)
		return err
	})
	return evidence, err
}

// record grades evidence, and stores the attempt if it counts.
func (l *Lab) record(ex format.Exercise, evidence exercise.Evidence) (exercise.Result, error) {
	result := l.Sheet().Grade(ex, evidence)
	l.keepMeasurement(ex, evidence, result.Verdict)
	if l.IsUnchanged && !result.Passed() && !l.Sheet().Improves(result, ex) {
		return result, nil
	}

	_, err := l.Sheet().Record(ex, evidence, result)
	return result, err
}

// NeedsLab reports whether an exercise measures the running lab.
func NeedsLab(ex format.Exercise) bool {
	if ex.Predict != nil {
		return ex.Predict.Number != nil
	}
	return true
}

// Reveal prints the answer and the explanation. With keep, it does not tell the learner's class.
func Reveal(ctx context.Context, con *console.Console, l *Lab, ex format.Exercise, keep bool) error {
	return reveal(ctx, con, l, ex, keep, func(c format.Choice) string { return c.Key })
}

// reveal is like Reveal, and introduces a right choice with its label.
func reveal(
	ctx context.Context, con *console.Console, l *Lab, ex format.Exercise, keep bool, label func(format.Choice) string,
) error {
	if _, err := l.Sheet().Reveal(ex); err != nil {
		return err
	}
	if !keep {
		defer l.Sheet().Submit(ctx, con, false)
	}
	if p := ex.Predict; p != nil && p.Number == nil {
		for _, choice := range p.Choices {
			if p.Answer.Is(ex.ID, choice.Key) {
				con.Tell("%s: %s", label(choice), choice.Text)
			}
		}
	}
	return sayWhy(con, ex)
}

// Hint takes the next hint of an exercise and prints it.
func Hint(ctx context.Context, con *console.Console, l *Lab, ex format.Exercise) error {
	number, state, err := l.Sheet().Hint(ex)
	if err != nil {
		return fmt.Errorf("%s: %w", ex.ID, err)
	}
	text := ex.Hints[number-1].Text
	if err := con.Markdown(text + FilesNote(l.Lab, text)); err != nil {
		return err
	}

	warning := ""
	if cost := nextHintCost(ex, state); cost > 0 {
		warning = "; the next one costs " + plural.Count(cost, "point")
	}
	con.Say("hint %d of %d%s%s", number, len(ex.Hints), paidWords(state), warning)
	l.Sheet().Submit(ctx, con, false)
	return nil
}

// nextHintCost returns the points that the learner would pay for another hint.
func nextHintCost(ex format.Exercise, state progress.Exercise) int {
	isSettled := state.Passed != nil || state.Revealed != nil
	if isSettled || state.Hints >= len(ex.Hints) {
		return 0
	}
	return ex.Hints[state.Hints].Cost
}
