package exercise

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images/stoppable"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/userfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/stored"
)

// Default durations.
const (
	defaultSettle  = 2 * time.Second
	defaultWindow  = 10 * time.Second
	defaultCommand = 10 * time.Second
	healTimeout    = 30 * time.Second
	faultExpiry    = 10 * time.Minute // end of a fault if the attempt that injected it was killed
	keptOutput     = 4000
	restWindow     = time.Second
	settleTimeout  = time.Minute // until the condition of a step is met
)

// Options configure how evidence is collected.
type Options struct {
	// Slug is the name of the lab.
	Slug string
	// Folder is the copy of the lab that an edit task checks. It is nil if there is no copy.
	Folder fs.FS
	// Progress is called with a description of each step. It may be nil.
	Progress func(text string)
	// Measured is an earlier measurement for the same question. If it is not nil, Collect does not use the lab.
	Measured *Sample
}

// ErrNoFolder means that an edit task needs a copy of the lab.
var ErrNoFolder = errors.New("this exercise checks the files of your own copy of the lab")

// Collect collects the evidence for an exercise. For a question, answer is the learner's answer. A number is measured
// only after the learner has answered. At the end, Collect undoes the changes of its steps, even if ctx has ended.
func Collect(ctx context.Context, lab Lab, ex format.Exercise, answer string, options Options) (Evidence, error) {
	c := newCollector(lab, options)
	defer c.close()
	evidence := Evidence{Version: EvidenceVersion, Lab: options.Slug, Exercise: ex.ID, Time: time.Now(), Answer: answer}
	if ex.Predict != nil {
		var err error
		if evidence.Answer, err = read(ex, answer); err != nil {
			return evidence, err
		}
		if n := ex.Predict.Number; n != nil && options.Measured != nil {
			evidence.Measure = options.Measured
		} else if n != nil {
			sample := c.measure(ctx, n.Measure)
			evidence.Measure = &sample
		}
		return evidence, ctx.Err()
	}
	checks := ex.Checks()
	if ex.Edit != nil && options.Folder == nil {
		return evidence, hint.Wrap(fmt.Errorf("%s: %w", ex.ID, ErrNoFolder), "ddsctl lab init %s ./mine, change the copy, ddsctl lab apply ./mine, and check again", options.Slug)
	}
	if ex.Edit != nil {
		// The learner's work is in the files. Faults and changed traffic from earlier would only disturb the checks.
		if err := c.restore(ctx); err != nil {
			return evidence, err
		}
		evidence.Files = fingerprints(options.Folder, ex.Edit.Files)
	}
	for i, check := range checks {
		c.options.Progress(fmt.Sprintf("%d of %d: %s", i+1, len(checks), check.Text))
		evidence.Checks = append(evidence.Checks, c.check(ctx, check))
		if ctx.Err() != nil {
			return evidence, ctx.Err()
		}
	}
	return evidence, nil
}

type collector struct {
	lab     Lab
	options Options
	feed    feed
}

func newCollector(lab Lab, options Options) *collector {
	if options.Progress == nil {
		options.Progress = func(string) {}
	}
	return &collector{lab: lab, options: options, feed: feed{lab: lab}}
}

func (c *collector) close() { c.feed.close() }

// check takes one sample. If the check has a timeout, it repeats until the check holds.
func (c *collector) check(ctx context.Context, check format.Check) Sample {
	if check.File != nil && len(check.Steps) == 0 && check.Within == 0 { // the load does not change a file
		return c.once(ctx, check)
	}
	c.feed.open(ctx)
	for begin := time.Now(); ; {
		tried := time.Now()
		sample := c.once(ctx, check)
		holds := gradeCheck(check, sample, 1).Verdict == expect.Holds
		if holds || time.Since(begin) >= check.Within.Std() || wait(ctx, retryPause) != nil {
			if !holds {
				c.feed.awaitLoad(ctx)
			}
			sample.Busy = c.feed.load(tried, sample.From)
			return sample
		}
	}
}

func (c *collector) once(ctx context.Context, check format.Check) (sample Sample) {
	undo, problem := c.steps(ctx, check.Steps, &sample)
	defer undo()
	sample.From = time.Now()
	if problem != nil {
		sample.Problem = problem.Error()
		return sample
	}
	switch {
	case check.Expect != "":
		window := check.Window.Std()
		if window == 0 {
			window = defaultWindow
		}
		e, _ := expect.Compile(check.Expect) // grading reports a mistake in the text
		c.watch(ctx, window, &sample)
		stored.Evidence(sample.Snapshots, e.Reduce)
	case check.Command != nil:
		c.command(ctx, *check.Command, &sample)
	case check.History != nil:
		c.history(ctx, *check.History, &sample)
	case check.Survive != nil:
		c.survive(ctx, *check.Survive, &sample)
	case check.File != nil:
		text, err := userfile.ReadIn(c.options.Folder, check.File.Path, userfile.Compose)
		sample.Read, sample.File = true, string(text)
		if err != nil {
			sample.Problem = err.Error()
		}
	}
	sample.To = time.Now()
	return sample
}

func (c *collector) measure(ctx context.Context, m format.Measure) (sample Sample) {
	c.feed.open(ctx)
	defer func(begin time.Time) {
		c.feed.awaitLoad(ctx)
		sample.Busy = c.feed.load(begin, sample.From)
	}(time.Now())
	// The number applies to the unchanged lab. Faults and changed traffic from earlier would change the measurement or disturb the steps.
	if err := c.restore(ctx); err != nil {
		sample.Problem = err.Error()
		return sample
	}
	undo, problem := c.steps(ctx, m.Steps, &sample)
	defer undo()
	if problem != nil {
		sample.Problem = problem.Error()
		return sample
	}
	settle, window := m.Settle.Std(), m.Window.Std()
	if settle == 0 {
		settle = defaultSettle
	}
	if window == 0 {
		window = defaultWindow
	}
	if m.History != nil {
		window = m.History.For()
	}
	c.options.Progress(fmt.Sprintf("measuring for %s", window))
	if err := wait(ctx, settle); err != nil {
		sample.Problem = err.Error()
		return sample
	}
	switch {
	case m.Command != nil:
		sample.From = time.Now()
		c.command(ctx, *m.Command, &sample)
		sample.To = time.Now()
		return sample
	case m.History != nil:
		sample.From = time.Now()
		c.history(ctx, *m.History, &sample)
		sample.To = time.Now()
		return sample
	}
	value, _ := expect.CompileValue(m.Value) // grading reports a mistake in the text
	c.watch(ctx, window, &sample)
	stored.Evidence(sample.Snapshots, value.Reduce)
	return sample
}

// restore heals all faults and restores the lab's own traffic.
func (c *collector) restore(ctx context.Context) error {
	if err := c.lab.HealAll(ctx); err != nil {
		return fmt.Errorf("heal the lab before measuring: %w", err)
	}
	if err := c.lab.RestoreTraffic(ctx); err != nil {
		return fmt.Errorf("restore the lab's own traffic before measuring: %w", err)
	}
	return nil
}

// watch collects the Snapshots of the window.
func (c *collector) watch(ctx context.Context, window time.Duration, sample *Sample) {
	sample.From = time.Now()
	sample.To = sample.From.Add(window)
	watching, cancel := context.WithDeadline(ctx, sample.To.Add(2*time.Second))
	defer cancel()
	for s, err := range c.feed.after(watching, sample.From) {
		if err != nil {
			sample.Problem = err.Error()
			return
		}
		for _, f := range s.Faults {
			if f.Verified == "no" {
				sample.Blunt = f.Kind + " " + f.Target
			} else if f.Verified == "yes" && sample.Blunt == f.Kind+" "+f.Target {
				sample.Blunt = ""
			}
		}
		sample.Snapshots = append(sample.Snapshots, s)
		if !s.Time.Before(sample.To) {
			sample.To = s.Time
			return
		}
	}
	if len(sample.Snapshots) == 0 && sample.Problem == "" {
		sample.Problem = "no Snapshot arrived from the lab"
	}
}

func (c *collector) command(ctx context.Context, command format.Command, sample *Sample) {
	timeout := command.Timeout.Std()
	if timeout == 0 {
		timeout = defaultCommand
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var out bytes.Buffer
	code, err := c.lab.Run(ctx, command.Node, command.Run, "", &out)
	text := strings.TrimSpace(strings.ToValidUTF8(out.String(), "?"))
	sample.Ran, sample.Exit, sample.Output = true, code, text[:min(len(text), keptOutput)]
	if err != nil {
		sample.Problem = err.Error()
	}
}

// steps carries out the steps before a sample, and returns a function that undoes them.
func (c *collector) steps(ctx context.Context, steps []format.Step, sample *Sample) (undo func(), err error) {
	var ids []string
	changed := false
	undo = func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), healTimeout)
		defer cancel()
		if len(ids) > 0 {
			if err := c.lab.Heal(ctx, ids...); err != nil && sample.Problem == "" {
				sample.Problem = "heal the check's faults: " + err.Error()
			}
		}
		if changed {
			if err := c.lab.RestoreTraffic(ctx); err != nil && sample.Problem == "" {
				sample.Problem = "restore the lab's own traffic: " + err.Error()
			}
		}
	}
	for _, step := range steps {
		switch {
		case step.Inject != nil:
			var spec fault.Spec
			if spec, err = fault.Parse(step.Inject); err != nil {
				return undo, err
			}
			c.options.Progress("inject " + strings.Join(step.Inject, " "))
			if spec.For == 0 && spec.Kind != "restart" {
				spec.For = faultExpiry
			}
			faults, err := c.lab.Inject(ctx, spec)
			for _, f := range faults {
				ids = append(ids, f.ID)
				if f.Verified == "no" {
					sample.Blunt = f.Kind + " " + f.Target
				}
			}
			if err != nil {
				return undo, err
			}
		case step.Heal:
			err = c.lab.HealAll(ctx)
		case step.Traffic != nil:
			rate := step.Traffic.Rate
			changed = true
			err = c.lab.SetTraffic(ctx, step.Traffic.Workload, workload.Change{Rate: &rate})
		case step.Run != nil:
			var done Sample
			c.command(ctx, *step.Run, &done)
			if done.Problem != "" {
				err = errors.New(done.Problem)
			} else if grade := gradeCommand(*step.Run, done); grade.Verdict != "holds" {
				err = fmt.Errorf("run in %s: expected %s, got %s", step.Run.Node, grade.Expected, grade.Measured)
			}
		case step.Wait > 0:
			err = wait(ctx, step.Wait.Std())
		case step.Until != "":
			c.options.Progress("waiting until " + step.Until)
			err = c.until(ctx, step.Until)
		}
		if err != nil {
			return undo, err
		}
	}
	return undo, nil
}

// until waits until an expectation holds over restWindow.
func (c *collector) until(ctx context.Context, expectation string) error {
	c.feed.open(ctx)
	watching, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	grade, begin := Check{Measured: "nothing"}, time.Now()
	var sample Sample
	for s, err := range c.feed.after(watching, begin) {
		if err != nil {
			grade = Check{Why: err.Error()}
			continue
		}
		sample.From, sample.To = s.Time.Add(-restWindow), s.Time
		sample.Snapshots = slices.DeleteFunc(append(sample.Snapshots, s), func(s telemetry.Snapshot) bool { return !s.Time.After(sample.From) })
		if sample.From.Before(begin) {
			continue
		}
		if grade = gradeCheck(format.Check{Expect: expectation}, sample, 0); grade.Verdict == expect.Holds {
			return nil
		}
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return fmt.Errorf("the lab does not reach %s: measured %s%s", expectation, grade.Measured, grade.Why)
}

func wait(ctx context.Context, d time.Duration) error {
	if stoppable.Sleep(ctx, d) != nil {
		return context.Cause(ctx)
	}
	return nil
}
