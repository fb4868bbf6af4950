package exercise

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// whyDisturbed is the reason of a check whose verdict a busy machine can have changed. It does not give that away.
const whyDisturbed = "the measurement was disturbed"

// weigh applies what hostload.Weigh has said about the failure of a check.
func (c *Check) weigh(o hostload.Outcome) {
	c.weight = o
	if o == hostload.Excused || o == hostload.Doubtful {
		c.Verdict, c.Why = expect.Unknown, whyDisturbed
	}
}

// strainOf returns the warning for a check whose verdict the machine has left unknown, or "". It may have changed a
// figure, or kept it from being measured at all.
func strainOf(c Check, s *Sample) string {
	if s == nil || c.Verdict != expect.Unknown || s.Idle != "" || c.Unsimulated {
		return ""
	}
	if s.WasDisturbed() {
		return StrainDisturbed
	}
	if c.Why == whyUnlike && s.Disturbance.Warning() == "" {
		return "the machine was not busy: if this happens again, remove the lab, and start it afresh."
	}
	return s.Disturbance.Warning()
}

// AtClientLimit returns the workloads whose figures in the evidence a limit of ddsctl's client has made worse.
func (e Evidence) AtClientLimit() []string {
	var seen []telemetry.Snapshot
	if e.Measure != nil {
		seen = slices.Clone(e.Measure.Snapshots)
	}
	for _, sample := range e.Checks {
		seen = append(seen, sample.Snapshots...)
	}
	return telemetry.AtClientLimit(seen)
}

// outcomeOf returns what a sample with a grade says about the learner's work.
func outcomeOf(c Check, s Sample) hostload.Outcome {
	switch {
	case c.Verdict == expect.Holds, c.Unsimulated: // another try would change neither
		return hostload.Held
	case s.WasDisturbed() && s.Spoilt != trial.Unseen: // whoever has changed the lab has to stop first
		return hostload.Doubtful
	case c.weight != hostload.Inconclusive:
		return c.weight
	case strainOf(c, &s) != "":
		return hostload.Inconclusive
	}
	return hostload.Failed // or it is unknown for a reason that another try does not remove
}

// settled takes samples by the rule of hostload.Settle, and returns the one that counts.
func (c *collector) settled(ctx context.Context, take func() Sample, grade func(Sample) Check) Sample {
	try := 0
	sample, outcome, _ := hostload.Settle(func(again string) (Sample, hostload.Outcome, error) {
		try++
		c.say.repeats(repetition{why: again, try: try})
		if c.options.Repeating != nil && again != "" {
			c.options.Repeating(again)
		}
		s := take()
		return s, outcomeOf(grade(s), s), ctx.Err() // the caller reports the end of ctx
	})
	c.say.repeats(repetition{})
	if outcome == hostload.Missed {
		sample.Problem = ""
		sample.note(check.Unmeasured(errors.New(hostload.NotRepeated)))
	}
	return sample
}

// noteDisturbance records how the lab's programs have waited for a processor since the steps of a sample began.
// A figure only depends on its window.
func (c *collector) noteDisturbance(begin time.Time, sample *Sample) {
	switch {
	case len(sample.Snapshots) > 0:
		begin = sample.From
	case c.seen == nil || time.Since(begin) < time.Second: // a quick result is not about time
		return
	}
	sample.Disturbance = hostload.Of(c.seen.Since(begin))
}

// byTester reports whether a check runs the tester of a program or a design. The tester says what kind of failure it
// has found, so the package that reads its output weighs that failure, and repeats the check.
func byTester(c format.Check) bool {
	inStep := func(s format.Step) bool { return check.IsTester(s.Run) }
	inHistory := c.History != nil && check.IsTester(c.History.Command)
	return check.IsTester(c.Command) || inHistory || slices.ContainsFunc(c.Steps, inStep)
}

// weighFigure weighs an expectation that has failed.
func weighFigure(e expect.Expectation, r expect.Result, waits hostload.Disturbance) hostload.Outcome {
	if e.InDoubt(r, waits) {
		return hostload.Excused
	}
	f := hostload.Failure{Waits: waits}
	if e.InDoubt(r, hostload.Starving) {
		f.Kind = hostload.Late
	}
	return hostload.Weigh(f)
}

// failureOf describes a step or a command that has failed with a message.
func failureOf(s Sample, message string) hostload.Failure {
	f := hostload.Failure{Kind: hostload.Unclear, Waits: s.Disturbance}
	if s.Late || check.TimedOut(message) {
		f.Kind = hostload.Late
	}
	return f
}

// missOf describes a number that is out of its range. One that has to be exact is wrong, however near it is.
func missOf(want format.Range, number float64, waits hostload.Disturbance) hostload.Failure {
	if want.Min != nil && want.Max != nil && *want.Min == *want.Max {
		return hostload.Failure{Kind: hostload.Wrong}
	}
	return hostload.Miss(hostload.Other, number, check.Nearest(want, number), waits)
}

// countMiss describes a count of a history that is out of its range. Too few operations are a lack of throughput.
func countMiss(name string, want format.Range, count float64, waits hostload.Disturbance) hostload.Failure {
	isWork := name == string(history.OK) || name == "operations"
	if isWork && want.Min != nil && want.Max == nil {
		return hostload.Miss(hostload.Throughput, count, *want.Min, waits)
	}
	return missOf(want, count, waits)
}
