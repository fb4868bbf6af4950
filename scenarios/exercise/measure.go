package exercise

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// maxAnticipation is how long Anticipate waits for an answer. It keeps all Snapshots in the meantime.
const maxAnticipation = 10 * time.Minute

// Anticipate measures the number of a question while the learner still reads it. Until answered is closed, it does only
// what gives nothing away: it restores the lab, carries out the first steps if they only calm the lab, and measures if
// that changes nothing. The result is for Options.Measured.
//
// It returns nil if ctx has ended, if something else has changed the lab in the meantime, or after ten minutes without
// an answer. The lab must then be measured from the start.
func Anticipate(ctx context.Context, lab Lab, n format.Number, answered <-chan struct{}, options Options) *Sample {
	c := newCollector(lab, options)
	defer c.close()
	m := n.Measure
	calm := calming(m.Steps, options.Workloads)
	var sample Sample
	c.say.plan(stepsTake(m.Steps...) + settleOf(m) + sampleTakes(m))
	early := m.Steps[:cmp.Or(calm, draining(m.Steps, options.Workloads))]
	if c.begin(ctx) != nil || c.restore(ctx) != nil || c.arrange(ctx, early) != nil {
		return nil
	}
	c.trial.Open(ctx)
	calmed, settle := time.Now(), settleOf(m)
	select {
	case <-answered: // no time passes before the next step, so nothing has to be repeated
		calm = len(early)
	default:
	}
	visible := calm < len(m.Steps) || m.Value == ""
	if visible {
		repeated := len(early) > calm // then nothing depends on the time of reading
		if !c.awaitAnswer(ctx, answered) || (!repeated && c.trial.Check(ctx).Cause != "") || c.restore(ctx) != nil {
			return nil
		}
		c.trial.Open(ctx)
		if calm == len(m.Steps) {
			settle = max(0, settle-time.Since(calmed))
		}
	}
	c.sample(ctx, n, m.Steps[calm:], settle, &sample)
	if ctx.Err() != nil || sample.WasDisturbed() {
		return nil
	}
	return &sample
}

// awaitAnswer leaves the lab to others while the learner reads. It reports whether the measurement can go on.
func (c *collector) awaitAnswer(ctx context.Context, answered <-chan struct{}) (isAnswered bool) {
	err := c.trial.Idle(ctx, func() {
		select {
		case <-answered:
			isAnswered = true
		case <-ctx.Done():
		case <-time.After(maxAnticipation):
		}
	})
	return isAnswered && err == nil && ctx.Err() == nil
}

// calming returns how many of the first steps only calm the lab: they wait, or pause the traffic until a condition
// holds. After them, the lab has its own traffic again, and it does not matter how much more time passes.
func calming(steps []format.Step, workloads []workload.Spec) (count int) {
	paused := map[string]bool{}
	for i, step := range steps {
		switch t := step.Traffic; {
		case t != nil && t.Rate == 0:
			paused[t.Workload] = true
		case t != nil && ownRate(*t, workloads):
			delete(paused, t.Workload)
		case step.Until != "", step.Heal:
			if len(paused) == 0 {
				count = i + 1
			}
		case step.Wait > 0 && len(paused) == 0:
			count = i + 1
		default:
			return count
		}
	}
	return count
}

// draining returns how many of the first steps pause the traffic, let the lab finish or forget its work, and resume the
// traffic. The next step may rely on that having just happened, so they run again after the answer. By then they are
// quick, and the screen has not shown the overload that an earlier step left behind.
func draining(steps []format.Step, workloads []workload.Spec) int {
	paused := map[string]bool{}
	for i, step := range steps {
		switch t := step.Traffic; {
		case t != nil && t.Rate == 0:
			paused[t.Workload] = true
		case len(paused) == 0:
			return 0
		case t != nil && ownRate(*t, workloads):
			delete(paused, t.Workload)
			if len(paused) == 0 {
				return i + 1
			}
		case step.Until == "" && !fault.TraitsOfWords(step.Inject).Instant:
			return 0
		}
	}
	return 0
}

// ownRate reports whether a step sets the rate that its workloads start with.
func ownRate(t format.TrafficStep, workloads []workload.Spec) bool {
	named := slices.DeleteFunc(slices.Clone(workloads), func(w workload.Spec) bool {
		return w.Manual || t.Workload != "" && w.Name != t.Workload
	})
	return len(named) > 0 && !slices.ContainsFunc(named, func(w workload.Spec) bool { return !even(w) || w.Arrival.Rate != t.Rate })
}

// settleOf returns the time between the steps and the sample. There is no default if the steps end with waiting.
func settleOf(m format.Measure) time.Duration {
	if last := len(m.Steps) - 1; m.Settle > 0 || last >= 0 && (m.Steps[last].Wait > 0 || m.Steps[last].Until != "") {
		return m.Settle.Std()
	}
	return defaultSettle
}

// measureFor adds the measurement to the evidence for a prediction. If that gives no verdict, it measures again for the
// same answer.
func (c *collector) measureFor(ctx context.Context, ex format.Exercise, evidence *Evidence) error {
	earlier := c.options.Measured
	if c.lab == nil && earlier != nil {
		evidence.Measure = new(*earlier)
		return nil
	}
	if err := c.begin(ctx); err != nil {
		return err
	}

	take := func() Sample {
		s := earlier
		earlier = nil
		if s == nil {
			s = c.measure(ctx, *ex.Predict.Number)
		}
		return *s
	}
	grade := func(s Sample) Check { return gradeNumber(ex, Evidence{Answer: evidence.Answer, Measure: &s}) }
	evidence.Measure = new(c.settled(ctx, take, grade))
	return nil
}

// measure measures the number of a question once.
func (c *collector) measure(ctx context.Context, n format.Number) *Sample {
	var sample Sample
	// The number applies to the unchanged lab. Faults and changed traffic from earlier would change the measurement or disturb the steps.
	if err := c.restore(ctx); err != nil {
		return &Sample{Problem: err.Error()}
	}
	c.trial.Open(ctx)
	c.sample(ctx, n, n.Measure.Steps, settleOf(n.Measure), &sample)
	return &sample
}

// sample carries out the remaining steps of a measurement, takes the sample, and undoes the steps.
func (c *collector) sample(ctx context.Context, n format.Number, steps []format.Step, settle time.Duration, sample *Sample) {
	m := n.Measure
	c.say.plan(stepsTake(steps...) + settle + sampleTakes(m))
	begin := time.Now()
	undo, problem := c.steps(ctx, steps, sample)
	defer undo()
	defer c.closeWindow(ctx, sample)
	defer c.noteDisturbance(begin, sample)
	if problem == nil {
		c.say.doing("waiting")
		problem = c.seen.SleepUntil(ctx, c.seen.Now().Add(settle))
	}
	if problem != nil {
		sample.note(problem)
		return
	}
	c.say.doing(measuring)
	sample.From = time.Now()
	switch {
	case m.Command != nil:
		runCommand(ctx, c.lab, counting(*m.Command), sample)
	case m.History != nil:
		c.history(ctx, *m.History, sample)
	default:
		c.watchNumber(ctx, n, sample)
		return
	}
	sample.To = time.Now()
}
