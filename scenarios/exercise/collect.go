package exercise

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/internal/stoppable"
	"github.com/ddsctl/ddsctl/internal/userfile"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Default durations.
const (
	defaultSettle  = 2 * time.Second
	defaultWindow  = 10 * time.Second
	defaultCommand = 10 * time.Second
	healTimeout    = 30 * time.Second
	faultExpiry    = 10 * time.Minute // end of a fault if the attempt that injected it was killed
	keptOutput     = 4000
	quickCheck     = 2 * time.Second // a check that takes longer is not worth waiting for if the task has failed anyway
	restWindow     = time.Second
	maxRestWindow  = 8 * time.Second
	settleTimeout  = time.Minute // until the condition of a step is met
)

// Options configure how evidence is collected.
type Options struct {
	// Slug is the name of the lab.
	Slug string
	// Folder is the copy of the lab that an edit task checks. It is nil if there is no copy.
	Folder fs.FS
	// Workloads are the lab's own. A window does not end early if the rate of one of them varies.
	Workloads []workload.Spec
	// Progress is called with what is happening and the time that is left, one call at a time. It may be nil.
	Progress func(text string)
	// Measured is an earlier measurement for the same question. If it is not nil, Collect does not use the lab.
	Measured *Sample
	// Personal makes Anticipate measure for a personal question: over the whole window, and with the traffic that shows
	// the parameters. Collect sets it itself.
	Personal bool
}

// ErrNoFolder means that an edit task needs a copy of the lab.
var ErrNoFolder = errors.New("this exercise checks the files of your own copy of the lab")

// Collect collects the evidence for an exercise. For a question, answer is the learner's answer. A number is measured
// now, unless options has a measurement. At the end, Collect undoes the changes of its steps, even if ctx has ended.
func Collect(ctx context.Context, lab Lab, ex format.Exercise, answer string, options Options) (Evidence, error) {
	options.Personal = ex.Drawn != nil
	c := newCollector(lab, options)
	defer c.close()
	evidence := Evidence{Version: EvidenceVersion, Lab: options.Slug, Exercise: ex.ID, Criteria: fingerprintOf(ex), Time: time.Now(), Answer: answer}
	if ex.Drawn != nil {
		evidence.Seed, evidence.Parameters = ex.Drawn.Seed, ex.Drawn.Parameters
	}
	if ex.Predict != nil {
		var err error
		if evidence.Answer, err = read(ex, answer); err != nil {
			return evidence, err
		}
		if n := ex.Predict.Number; n != nil && options.Measured != nil {
			evidence.Measure = options.Measured
		} else if n != nil {
			sample := c.measure(ctx, *n)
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
	evidence.Checks = c.checks(ctx, checks, allOrNothing(ex))
	return evidence, ctx.Err()
}

type collector struct {
	lab     Lab
	options Options
	feed    feed
	say     *narrator
	// shared is the start of the previous check's window if the next check can use it, too. Otherwise it is zero.
	shared time.Time
}

func newCollector(lab Lab, options Options) *collector {
	return &collector{lab: lab, options: options, feed: feed{lab: lab}, say: newNarrator(options.Progress)}
}

func (c *collector) close() {
	c.say.stop()
	c.feed.close()
}

// checks takes the samples of a task. If all checks must hold and one has failed, it stops at the next slow one. After
// that it only reads files, because a check may depend on the steps of earlier ones.
func (c *collector) checks(ctx context.Context, checks []format.Check, all bool) (samples []Sample) {
	failed, stopped := false, false
	for i, check := range checks {
		if ctx.Err() != nil {
			break
		}
		if stopped = stopped || all && failed && checksTake(check)+check.Within.Std() > quickCheck; stopped && !onlyReads(check) {
			samples = append(samples, Sample{Skipped: true})
			continue
		}
		sample, verdict := c.check(ctx, check, func() {
			c.say.change(func(s *story) {
				*s = story{check: fmt.Sprintf("check %d of %d", i+1, len(checks)), ends: time.Now().Add(checksTake(checks[i:]...))}
			})
		})
		samples, failed = append(samples, sample), failed || verdict == expect.Fails
	}
	return samples
}

// onlyReads reports whether a check does nothing but read a file.
func onlyReads(check format.Check) bool {
	return check.File != nil && len(check.Steps) == 0 && check.Within == 0
}

// check takes one sample. If the check has a timeout, it repeats until the check holds. It calls starts before each try.
func (c *collector) check(ctx context.Context, check format.Check, starts func()) (Sample, expect.Verdict) {
	if onlyReads(check) { // so the load does not matter
		sample := c.once(ctx, check)
		return sample, gradeCheck(check, sample, 1).Verdict
	}
	c.feed.open(ctx)
	passive := check.Expect != "" && len(check.Steps) == 0
	if !passive {
		c.shared = time.Time{}
	}
	for begin := time.Now(); ; {
		starts()
		tried, borrowed := time.Now(), !c.shared.IsZero()
		sample := c.once(ctx, check)
		verdict := gradeCheck(check, sample, 1).Verdict
		holds := verdict == expect.Holds
		if c.shared = (time.Time{}); holds && passive {
			c.shared = sample.From
		}
		if !holds && borrowed && ctx.Err() == nil { // the lab may have needed the time of the previous check, so only its own window fails a check
			continue
		}
		if holds || time.Since(begin) >= check.Within.Std() || wait(ctx, retryPause) != nil {
			if !holds && c.feed.awaitLoad(ctx).After(sample.To) && passive && ctx.Err() == nil { // the stream was not complete yet
				continue
			}
			sample.Busy = c.feed.load(tried, sample.From)
			return sample, verdict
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
	c.say.doing("measuring")
	switch {
	case check.Expect != "":
		c.watchCheck(ctx, check, &sample)
		return sample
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
		if len(ids) > 0 || changed {
			c.say.change(func(s *story) { *s = story{check: s.check, doing: "restoring the lab"} })
		}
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
		told := c.say.step(step)
		switch {
		case step.Inject != nil:
			var spec fault.Spec
			if spec, err = fault.Parse(step.Inject); err != nil {
				return undo, err
			}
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
			err = c.until(ctx, step.Until)
		}
		told()
		if err != nil {
			return undo, err
		}
	}
	return undo, nil
}

// until waits until an expectation holds over restWindow, or over a longer time if that contains no measurement. On a
// busy machine, reports arrive late.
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
		sample.To, sample.Snapshots = s.Time, append(sample.Snapshots, s)
		for window := restWindow; window <= maxRestWindow && window <= s.Time.Sub(begin); window *= 2 {
			sample.From = s.Time.Add(-window)
			if grade = gradeCheck(format.Check{Expect: expectation}, sample, 0); grade.Verdict != expect.Unknown {
				break
			}
		}
		if grade.Verdict == expect.Holds {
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
