package labtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// exercise tests an exercise, and one personal form of it if it has parameters. The error is in the findings, too.
func (t *tester) exercise(ctx context.Context, ex format.Exercise) ([]Finding, error) {
	found, err := t.form(ctx, ex)
	if grader.NeedsLab(ex) {
		solved := found[len(found)-1].Verdict == expect.Holds
		found = append(found, t.concludeStep(ctx, lesson.Step{Exercise: &ex}, solved)...)
	}
	if err != nil || ex.Personal == nil {
		return found, err
	}
	personal, err := ex.For("lab test")
	if err != nil {
		return append(found, Finding{Step: ex.ID, Kind: kindSolution, Text: "it has a personal form",
			Verdict: expect.Fails, Detail: describe(err)}), err
	}
	more, err := t.form(ctx, personal)
	for _, f := range more {
		for _, name := range slices.Sorted(maps.Keys(personal.Drawn.Parameters)) {
			f.Step += " " + name + "=" + personal.Drawn.Parameters[name]
		}
		found = append(found, f)
	}
	return found, err
}

// givenNumber returns the author's answer to a question, or "" if there is none for this form.
func (t *tester) givenNumber(ex format.Exercise) string {
	if ex.Drawn != nil {
		return ""
	}
	return t.solutions[ex.ID].Number
}

func (t *tester) form(ctx context.Context, ex format.Exercise) ([]Finding, error) {
	if !grader.NeedsLab(ex) {
		f := Finding{Step: ex.ID, Kind: kindSolution, Text: "one of the choices is right", Verdict: expect.Holds}
		if _, ok := ex.Predict.Answer.Reveal(ex.ID, ex.Predict.Choices); !ok {
			f.Verdict = expect.Fails
		}
		return []Finding{f}, nil
	}
	wrong := Finding{Step: ex.ID, Kind: kindUntouched, Text: "the untouched lab earns no points",
		Verdict: expect.Unknown}
	right := Finding{Step: ex.ID, Kind: kindSolution, Text: "the solution passes", Verdict: expect.Unknown}
	mistakes := t.untriedMistakes(ex)
	if ex.Predict != nil {
		wrong.Text = "a wrong answer fails"
		if t.givenNumber(ex) == "" {
			right.Text = "the lab measures an answer"
		}
	}
	dir := t.original
	if (&grader.Lab{Lab: t.lab}).AboutCopy(ex) {
		dir = t.edited
	}
	var err error
	if i := slices.IndexFunc(ex.Needs, func(id string) bool { return t.unsolved[id] }); i >= 0 {
		wrong.Detail = "not tested, because it needs the solution of " + ex.Needs[i]
		right.Detail = wrong.Detail
	} else if err = t.restore(ctx, dir, ex.Variant); err == nil {
		if ex.Predict != nil {
			err = t.number(ctx, ex, &wrong, &right)
		} else {
			err = t.task(ctx, ex, &wrong, mistakes, &right)
		}
	}
	if err != nil {
		right.Verdict, right.Detail = expect.Fails, describe(err)
	}
	if right.Verdict == expect.Holds {
		right.Seconds = t.waited.Round(time.Second).Seconds()
	}
	t.unsolved[ex.ID] = ex.Predict == nil && right.Verdict != expect.Holds
	return slices.Concat([]Finding{wrong}, mistakes, []Finding{right}), err
}

// running returns the lab under test, with the files that it runs now.
func (t *tester) running(ctx context.Context) (*grader.Lab, error) {
	running, err := t.stage.Env.Find(ctx, t.stage.Project)
	if err != nil {
		return nil, err
	}
	files, ok := t.stage.Env.Definition(ctx, running)
	if !ok {
		return nil, fmt.Errorf("cannot read the files of %s any more", running.Name)
	}
	return &grader.Lab{Lab: files, Running: &running}, nil
}

// attempt collects the evidence for an exercise. A task with do is checked in the state that the lab is in.
func (t *tester) attempt(
	ctx context.Context, l *grader.Lab, ex format.Exercise, answer string,
) (exercise.Evidence, error) {
	began := time.Now()
	defer func() { t.waited = time.Since(began) }()
	var err error
	t.evidence, err = grader.CollectLive(ctx, t.stage.Env, l, ex, answer)
	return t.evidence, err
}

// gradeNow grades by the exercise as it is written, and not by a released one of the same name.
func gradeNow(ex format.Exercise, e exercise.Evidence) exercise.Result {
	e.Lab = ""
	return exercise.Grade(ex, e)
}

// checkMeasure is the next step for an author whose question has measured an unexpected number.
const checkMeasure = "if an idle machine measures the same, check the question's measure, its scale and its solution"

// number measures the answer to a question once, and grades several answers by it.
func (t *tester) number(ctx context.Context, ex format.Exercise, wrong, right *Finding) error {
	given, extremes := t.givenNumber(ex), extremesOf(*ex.Predict.Number)
	l, err := t.running(ctx)
	if err != nil {
		return err
	}
	evidence, err := t.attempt(ctx, l, ex, cmp.Or(given, anyAnswer(ex)))
	if err != nil {
		return err
	}
	try := recording.Solution
	if given == "" {
		try = recording.Measured
	}
	t.recordAttempt(try, 0, gradeNow(ex, evidence))
	if given == "" { // any answer will do, so it does not matter whether its verdict is in doubt
		evidence.Measure.Disturbance = hostload.Disturbance{}
	}
	r := gradeNow(ex, evidence)
	c := r.Checks[0]
	isDisturbed := r.Verdict == expect.Unknown && hostload.ExcusesLateness(evidence.Measure.Disturbance)
	switch {
	case given != "" && c.Measured != "" && !r.Passed() && !isDisturbed:
		far := fmt.Sprintf("the lab measured %s, which is too far from %s", c.Measured, given)
		return errors.New(sentence(far, evidence.Measure.Disturbance.Warning(), checkMeasure))
	case r.Verdict == expect.Unknown && c.Measured != "" && t.lab.Format.Answers != "":
		right.Detail = sentence(comparison(c.Expected, c.Measured), r.Strain, checkMeasure)
		return nil
	case r.Verdict == expect.Unknown:
		right.Detail = sentence(c.Why, r.Strain)
		return nil
	case t.lab.Format.Answers == "": // it may be a learner's copy
		right.Verdict = expect.Holds
	default:
		right.Verdict, right.Detail = expect.Holds, fmt.Sprintf("measured %s, accepts %s", c.Measured, c.Expected)
	}
	wrong.Verdict, wrong.Detail = expect.Fails, "every valid answer passes: reduce the tolerance"
	for _, answer := range extremes {
		evidence.Answer = answer
		if gradeNow(ex, evidence).Verdict == expect.Fails {
			wrong.Verdict, wrong.Detail = expect.Holds, ""
		}
	}
	for _, evidence.Answer = range wrongNumbersOf(ex) {
		if gradeNow(ex, evidence).Passed() {
			wrong.Verdict, wrong.Detail = expect.Fails, "the wrong number "+evidence.Answer+" passes"
		}
	}
	return nil
}

// wrongNumbersOf returns the typical mistakes that a question names, as they are in evidence.
func wrongNumbersOf(ex format.Exercise) (numbers []string) {
	control, _ := answer.ControlOf(ex) // the linter reports one that cannot be read
	if control == nil {
		return nil
	}
	for _, wrong := range control.Wrong {
		numbers = append(numbers, strconv.FormatFloat(wrong, 'f', -1, 64))
	}
	return numbers
}

// extremesOf returns the smallest and the largest answer to a question, as they are in evidence.
func extremesOf(n format.Number) []string {
	const unbounded = 1e15
	var answers []string
	for _, bound := range []*float64{cmp.Or(n.Min, new(-unbounded)), cmp.Or(n.Max, new(unbounded))} {
		answers = append(answers, strconv.FormatFloat(*bound, 'f', -1, 64))
	}
	return answers
}

// anyAnswer returns a valid answer to a question about a number.
func anyAnswer(ex format.Exercise) string {
	for _, answer := range extremesOf(*ex.Predict.Number) {
		if exercise.CheckAnswer(ex, answer) == nil {
			return answer
		}
	}
	return "0"
}

func outcomeOf(c exercise.Check) string {
	return c.Text + ": " + sentence(comparison(c.Expected, c.Measured), c.Why)
}

// failures describes the checks that do not hold, one on each line.
func failures(r exercise.Result) string {
	var lines []string
	for _, c := range r.Checks {
		if c.Verdict != expect.Holds {
			lines = append(lines, outcomeOf(c))
		}
	}
	if len(lines) > 0 && r.Strain != "" {
		lines = append(lines, r.Strain)
	}
	return strings.Join(lines, "\n")
}

// commonestError returns a further line for failures, which names how most requests have failed in the checks that do
// not hold. It is "" if none has.
func commonestError(r exercise.Result, e exercise.Evidence) string {
	rates := map[string]float64{}
	for i, c := range r.Checks[:min(len(r.Checks), len(e.Checks))] {
		if c.Verdict == expect.Holds {
			continue
		}
		for _, s := range e.Checks[i].Snapshots {
			for _, t := range s.Traffic {
				for kind, rate := range t.Errors {
					rates[kind] += rate
				}
			}
		}
	}
	if len(rates) == 0 {
		return ""
	}
	byRate := func(a, b string) int { return cmp.Compare(rates[a], rates[b]) }
	return "\nthe most frequent kind of failed request: " + slices.MaxFunc(slices.Sorted(maps.Keys(rates)), byRate)
}
