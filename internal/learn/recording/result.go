package recording

import (
	"cmp"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Number returns the number that decides a task, rounded as in a verdict. It returns nil if the task declares none, or
// if the attempt has not passed.
func (a Attempt) Number(r *moment.Result) *float64 {
	if r == nil || !a.Result.Passed() || r.Check < 1 || r.Check > len(a.Evidence.Checks) {
		return nil
	}

	number := measure(r, a.Evidence.Checks[r.Check-1])
	if number == nil {
		return nil
	}
	return new(numfmt.Rounded(*number * cmp.Or(r.Scale, 1)))
}

// measure returns the number in the sample of a check, or nil.
func measure(r *moment.Result, s exercise.Sample) *float64 {
	switch source := r.Source; {
	case source.Command != nil:
		return check.Judge(*source.Command, check.Output{Exit: s.Exit, Text: s.Output}).Value
	case source.History != nil:
		model := history.Model(source.History.Model)
		checked, err := history.Check(s.History, model, history.Options{})
		if err != nil || model.Counted(r.Count) != nil {
			return nil
		}
		return new(float64(checked.Counts[r.Count]))
	}

	e, err := expect.Compile(r.Source.Expect)
	if err != nil {
		return nil
	}
	return e.Judge(expect.Run{Start: s.From, End: s.To, Snapshots: s.Snapshots}).Value
}

// resultOf returns the number that decides a step's task, and the earlier measurement that it is compared with. Each
// can be nil.
func (r Recording) resultOf(step moment.Step, earlier []moment.Played) (number, before *float64) {
	if step.Result == nil {
		return nil, nil
	}

	for _, n := range r.Notes {
		if n.Step == step.Name && n.Attempt != nil && n.Attempt.Try == Solution {
			number = n.Attempt.Number(step.Result)
			break
		}
	}
	for _, other := range earlier {
		if other.Name == step.Result.Before {
			before = moment.NumberOn(other.Card)
		}
	}
	return number, before
}
