package exercise

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

const (
	// minLead is the time between the last change and a window from which the window is not about that change.
	minLead = 2 * time.Second
	// maxSteadyWindow is the longest window that may end early. A longer one was chosen for something slow or rare.
	maxSteadyWindow = 20 * time.Second
	// maxMargin is the part of a question's tolerance that the uncertainty of a shortened window may use.
	maxMargin = 0.5
	// endless is the length of a window whose rest cannot be predicted from its beginning.
	endless = time.Duration(math.MaxInt64)
	// minFailing is the shortest window for a failure. A shorter one would not show that the machine is busy.
	minFailing = 2 * time.Second
)

func windowOf(d workload.Duration) time.Duration { return cmp.Or(d.Std(), defaultWindow) }

// steady reports whether each part of a window can stand for the whole: the traffic is even, and the window contains no
// event. A restart, a fault that ends by itself and a command may all cause one at any time.
func (c *collector) steady(steps []format.Step, settle, window time.Duration) bool {
	lead := minLead
	for _, step := range steps {
		switch spec, _ := fault.Parse(step.Inject); {
		case step.Run != nil, fault.TraitsOf(spec.Kind).Instant, spec.For > 0:
			return false
		case step.Wait > 0 || step.Until != "":
			lead += step.Wait.Std()
		default:
			lead = 0
		}
	}
	uneven := slices.ContainsFunc(c.options.Workloads, func(w workload.Spec) bool { return !w.Manual && !even(w) })
	return !uneven && lead+settle >= minLead && window <= maxSteadyWindow
}

// even reports whether the rate of a workload stays the same.
func even(w workload.Spec) bool {
	return slices.Contains([]workload.Process{"", workload.ProcessConstant, workload.ProcessPoisson}, w.Arrival.Process)
}

// watchNumber collects the Snapshots for a question, until the uncertainty of the value is small against the
// tolerance. That does not depend on the answer, so the sample is also valid for other answers.
func (c *collector) watchNumber(ctx context.Context, n format.Number, sample *Sample) {
	m, window := n.Measure, windowOf(n.Measure.Window)
	value, err := expect.CompileValue(m.Value) // grading reports a mistake in the text
	steady := err == nil && !c.options.Personal && c.steady(m.Steps, settleOf(m), window)
	c.watch(ctx, time.Now(), window, sample, value, func(run expect.Run) bool {
		if !steady {
			return false
		}
		margin, known := value.Margin(run, window)
		measured, _ := value.Measure(run)
		scale := math.Abs(cmp.Or(m.Scale, 1))
		return known && margin*scale <= maxMargin*answer.Allowed(n.Tolerance, measured*scale)
	})
	telemetry.ForEvidence(sample.Snapshots, func(s telemetry.Snapshot) telemetry.Snapshot {
		less := value.Reduce(s)
		if c.options.Personal {
			less.Traffic = s.Traffic
		}
		return less
	})
}

// watchCheck collects the Snapshots for an expectation, until its verdict is certain.
func (c *collector) watchCheck(ctx context.Context, check format.Check, sample *Sample) {
	window := windowOf(check.Window)
	e, err := expect.Compile(check.Expect) // grading reports a mistake in the text
	steady := err == nil && c.steady(check.Steps, 0, window)
	from := time.Now()
	if !c.shared.IsZero() {
		from = from.Add(-min(window, from.Sub(c.shared)))
	}
	// If a failed window is followed by another one, ending it early would give the solution more chances.
	lastChance := check.Within == 0 && c.shared.IsZero()
	c.watch(ctx, from, window, sample, e, func(run expect.Run) bool {
		if err == nil && e.Certain(run, endless) {
			return final(e, run, lastChance)
		}
		return steady && e.Certain(run, window)
	})
	telemetry.ForEvidence(sample.Snapshots, e.Reduce)
}

// final reports whether a verdict that no later value can change needs no more evidence. The rest of the window may
// still show that a fault has no effect, or that a miss is too large for a busy machine to explain.
func final(e expect.Expectation, run expect.Run, mayFail bool) bool {
	r := e.Judge(run)
	if r.Verdict == expect.Fails && (!mayFail || run.End.Sub(run.Start) < minFailing) {
		return false
	}
	unverified := func(f telemetry.Fault) bool { return f.Verified != string(wire.Yes) }
	faults := run.Snapshots[len(run.Snapshots)-1].Faults
	return !slices.ContainsFunc(faults, unverified) && !e.InDoubt(r, hostload.Of(run.Snapshots))
}

// watch collects the Snapshots of a window, or of its beginning if that is enough, and those that show how its requests
// have ended.
func (c *collector) watch(
	ctx context.Context, from time.Time, window time.Duration, sample *Sample,
	claim observe.Claim, enough func(expect.Run) bool,
) {
	end := from.Add(window)
	var run expect.Run
	var lost error
	err := c.seen.Await(ctx, from, end.Add(expect.SettleLimit), func(s telemetry.Snapshot) bool {
		isBlunt := func(f telemetry.Fault) bool { return f.Verified == string(wire.No) } // it may be verified later
		over := !s.Time.Before(end)
		if !over && (slices.ContainsFunc(s.Faults, isBlunt) || !enough(c.seen.Period(from, s.Time))) {
			return false
		}
		run, lost = c.seen.Settled(ctx, from, s.Time, claim)
		return over || lost != nil || enough(run)
	})
	if errors.Is(err, observe.ErrTimeout) {
		err = observe.ErrSilent
	}
	sample.note(cmp.Or(err, lost))
	sample.From = from
	sample.To = cmp.Or(run.End, end)
	sample.Snapshots = slices.Clone(run.Snapshots)
}
