package exercise

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// CheckAnswer returns an error for an invalid answer to a question: an unknown choice, or a number that cannot be read, is
// ambiguous, has a unit that does not fit, or is out of range. Such an answer does not count as an attempt.
func CheckAnswer(ex format.Exercise, answer string) error {
	_, err := read(ex, answer)
	return err
}

// read returns the canonical form of an answer.
func read(ex format.Exercise, text string) (string, error) {
	canonical, err := answer.Read(ex, text)
	if err == nil {
		return canonical, nil
	}
	next := Form(ex)
	if _, ambiguous := errors.AsType[*answer.AmbiguousError](err); ambiguous {
		next = "Answer again with one of these spellings."
	}
	return "", hint.Wrap(fmt.Errorf("%s: %w", ex.ID, err), "%s This did not count as an attempt.", next)
}

// parseNumber parses the answer in evidence. Older versions stored it as it was typed, with a decimal comma or the
// question's unit.
func parseNumber(text, unit string) (float64, error) {
	text = strings.TrimSpace(text)
	text = strings.TrimSpace(strings.TrimSuffix(text, unit))
	text = strings.ReplaceAll(text, ",", ".")
	v, err := strconv.ParseFloat(text, 64)
	if err == nil && (math.IsNaN(v) || math.IsInf(v, 0)) {
		err = strconv.ErrRange
	}
	return v, err
}

// Grade grades the evidence for an exercise. Evidence that passed a released version of a built-in exercise still passes.
func Grade(ex format.Exercise, e Evidence) Result {
	if e.Seed != "" {
		return gradePersonal(ex, e)
	}
	return gradeKeepingPoints(ex, e)
}

// gradeKeepingPoints grades by today's criteria, unless the evidence earns more by the released ones that it is for.
func gradeKeepingPoints(ex format.Exercise, e Evidence) Result {
	result := gradeBy(ex, e)
	result.Criteria = fingerprintOf(ex)
	if result.Passed() {
		return result
	}

	rules := rulesFor(ex, e)
	timedOut := result.timedOut()
	for _, released := range rules {
		then := gradeBy(released, e)
		then.Criteria = fingerprintOf(released)
		if then.Passed() {
			return then
		}
		timedOut = timedOut || then.timedOut()
		replaces := then.Points > result.Points || needsOtherSample(ex, released)
		if e.Criteria != "" && replaces { // without a fingerprint, a part may fit by chance
			result = then
		}
	}

	if timedOut || (len(rules) == 0 && !e.isFor(ex)) { // a class stores only results that name their criteria
		result.Criteria = ""
	}
	return result
}

// needsOtherSample reports whether only one of two versions of a question takes its number from a command. Neither can
// then read the other's evidence.
func needsOtherSample(ex, released format.Exercise) bool {
	byCommand := func(ex format.Exercise) bool {
		return ex.Predict != nil && ex.Predict.Number != nil && ex.Predict.Number.Measure.Command != nil
	}
	return byCommand(ex) != byCommand(released)
}

func (r Result) timedOut() bool {
	return slices.ContainsFunc(r.Checks, func(c Check) bool { return c.timedOut })
}

func gradeBy(ex format.Exercise, e Evidence) Result {
	result := Result{Exercise: ex.ID, Worth: ex.Worth(), Checks: []Check{}}
	switch {
	case ex.Predict != nil && ex.Predict.Number != nil:
		result.Checks = append(result.Checks, gradeNumber(ex, e))
		result.Strain = strainOf(result.Checks[0], e.Measure)
	case ex.Predict != nil:
		result.Checks = append(result.Checks, gradeChoice(ex, e))
	default:
		checks := ex.Checks()
		total := 0
		for _, c := range checks {
			total += max(1, c.Weight)
		}
		for i, c := range checks {
			var sample Sample
			if i < len(e.Checks) {
				sample = e.Checks[i]
			} else {
				sample.Problem = "it was not evaluated"
			}
			result.Checks = append(result.Checks, gradeCheck(c, sample, float64(ex.Worth())*float64(max(1, c.Weight))/float64(total)))
			result.Strain = cmp.Or(strainOf(result.Checks[i], &sample), result.Strain)
		}
	}
	result.Verdict = expect.Holds
	for _, c := range result.Checks {
		result.Points += c.Points
		if !c.Unsimulated {
			result.Verdict = check.Worse(result.Verdict, c.Verdict)
		}
	}
	settleGaps(ex, &result)
	if allOrNothing(ex) && result.Verdict != expect.Holds {
		result.DropPoints()
	}
	result.Points = math.Round(result.Points*100) / 100
	return result
}

// DropPoints takes the points from a result and its checks.
func (r *Result) DropPoints() {
	r.Points = 0
	for i := range r.Checks {
		r.Checks[i].Points = 0
	}
}

func gradeChoice(ex format.Exercise, e Evidence) Check {
	c := Check{Text: check.AnswerPrefix + e.Answer, Verdict: expect.Fails}
	if ex.Predict.Answer.Is(ex.ID, e.Answer) {
		c.Verdict, c.Points = expect.Holds, float64(ex.Worth())
	} else {
		c.mistake = e.Answer
	}
	return c
}

// spoiled returns why a sample cannot be evaluated, or "" if it can.
func spoiled(s Sample) string {
	switch {
	case s.Problem != "":
		return s.Problem
	case s.Blunt != "":
		return "the fault " + s.Blunt + " had no effect"
	}
	return ""
}

// measuredOf returns the measured value of a sample, or the reason why there is none.
func measuredOf(m format.Measure, s Sample) (float64, string) {
	scale := cmp.Or(m.Scale, 1)
	if m.Command != nil {
		r := check.Figure{}.JudgeCommand(counting(*m.Command), s.output())
		if r.Value == nil {
			return 0, cmp.Or(r.Why, "the measurement has no number; "+check.Contrast("", r.Measured))
		}
		return *r.Value * scale, ""
	}
	if m.History != nil {
		v, why := countIn(*m.History, m.Count, s)
		return v * scale, why
	}
	value, err := expect.CompileValue(m.Value)
	if err != nil {
		return 0, err.Error()
	}
	v, ok := value.Measure(runOf(s))
	if !ok {
		return 0, "no measurement of " + m.Value
	}
	return v * scale, ""
}

func runOf(s Sample) expect.Run {
	return expect.Run{Start: s.From, End: s.To, Snapshots: s.Snapshots}
}

// counting returns the command of a measurement as one that must print any number.
func counting(command format.Command) format.Command {
	command.Number = &format.Range{}
	return command
}

// gradeCheck grades one check, which is worth the given number of points.
func gradeCheck(task format.Check, s Sample, points float64) Check {
	c := Check{Text: task.Text, Verdict: expect.Unknown, Why: spoiled(s)}
	figure := check.Figure{Name: task.Figure, Unit: task.Unit}
	weigh := func(f hostload.Failure) {
		if !byTester(task) {
			c.weigh(hostload.Weigh(f))
		}
	}
	switch {
	case s.Skipped:
		c.Why = check.Skipped
	case c.Why != "":
		// If a step fails or a node is down, the learner can fix it, so the check fails. A fault without effect or a
		// failure of ddsctl leaves the result unknown.
		if s.Problem != "" && !s.Unmeasured {
			c.Verdict = expect.Fails
			weigh(failureOf(s, s.Problem))
		}
	case gapOf(task, s) != "":
		return unsimulated(task, gapOf(task, s))
	case task.Expect != "":
		e, err := expect.Compile(task.Expect)
		if err != nil {
			c.Why = err.Error()
			return c
		}
		r := figure.JudgeExpectation(e, runOf(s))
		c.Verdict, c.Expected, c.Measured, c.Why = r.Verdict, r.Expected, r.Measured, r.Why
		if r.Verdict == expect.Fails || e.InDoubt(r, s.Disturbance) {
			c.weigh(weighFigure(e, r, s.Disturbance))
		}
	case task.Command != nil:
		g := figure.JudgeCommand(*task.Command, s.output())
		c.Verdict, c.Expected, c.Measured = g.Verdict, g.Expected, g.Measured
		if g.Verdict == expect.Fails && g.Value != nil {
			weigh(missOf(*task.Command.Number, *g.Value, s.Disturbance))
		} else if g.Verdict == expect.Fails {
			finding, _ := check.SplitReport(s.Output)
			weigh(failureOf(s, finding))
		}
	case task.File != nil:
		c.Verdict, c.Why = gradeFile(*task.File, s)
	case task.Throughout != nil:
		c.Verdict, c.Why = gradeThroughout(*task.Throughout, s)
	case task.History != nil:
		c = gradeHistory(*task.History, s)
	case task.Survive != nil:
		c = gradeSurvival(*task.Survive, s)
	}
	c.Text = task.Text
	if c.Verdict == expect.Holds && s.Idle != "" {
		c = Check{Text: task.Text, Verdict: expect.Unknown, Why: "not shown, because " + s.Idle}
	}
	if c.Verdict == expect.Holds {
		c.Points = points
	}
	return c
}

func gradeFile(file format.FileCheck, s Sample) (expect.Verdict, string) {
	match, err := regexp.Compile(file.Match)
	if err != nil {
		return expect.Unknown, err.Error()
	}
	for i, line := range strings.Split(strings.ReplaceAll(s.File, "\r\n", "\n"), "\n") {
		if match.MatchString(line) {
			if file.Absent {
				return expect.Fails, fmt.Sprintf("line %d of %s still reads: %s", i+1, file.Path, strings.TrimSpace(line))
			}
			return expect.Holds, ""
		}
	}
	if file.Absent {
		return expect.Holds, ""
	}
	return expect.Fails, "no line in " + file.Path + " says so"
}

func withUnit(v float64, unit string) string {
	text := strconv.FormatFloat(v, 'g', 4, 64)
	if math.Abs(v) >= 1000 { // without an exponent
		text = strconv.FormatFloat(v, 'f', 0, 64)
	}
	if unit != "" {
		text += " " + unit
	}
	return text
}

func allOrNothing(ex format.Exercise) bool {
	return ex.Do != nil && ex.Do.All || ex.Edit != nil && ex.Edit.All
}
