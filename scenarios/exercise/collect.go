package exercise

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Default durations.
const (
	defaultSettle = 2 * time.Second
	defaultWindow = 10 * time.Second
	wireTimeout   = 15 * time.Second // until a new stream has the wire's first report, on a very busy machine
	keptOutput    = 4000
	settleTimeout = time.Minute     // until the lab is ready for a check with survive
	quickCheck    = 2 * time.Second // a check that takes longer is not worth waiting for if the task has failed anyway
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
	Progress func(activity.Activity)
	// Repeating is called with the reason before a measurement is repeated. It may be nil.
	Repeating func(reason string)
	// Measured is an earlier measurement for the same question. If it is not nil, Collect only uses the lab to
	// repeat a measurement that was disturbed, and the lab may be nil.
	Measured *Sample
	// Personal makes Anticipate measure for a personal question: over the whole window, and with the traffic that shows
	// the parameters. Collect sets it itself.
	Personal bool
	// HandsOff means that the learner must not change the lab, even during a task without files.
	HandsOff bool
	// Simulation has the samples of the task's simulated checks. If it is nil or about other files, these checks run in
	// the lab's nodes.
	Simulation *Simulation
}

// ErrNoFolder means that an edit task needs a copy of the lab.
var ErrNoFolder = errors.New("this exercise checks the files of your own copy of the lab")

// Collect collects the evidence for an exercise. For a question, answer is the learner's answer. A number is measured
// now, unless options has a measurement. At the end, Collect undoes the changes of its steps, even if ctx has ended.
func Collect(ctx context.Context, lab Lab, ex format.Exercise, answer string, options Options) (Evidence, error) {
	options.Personal = ex.Drawn != nil
	c := newCollector(lab, options)
	defer c.close()
	c.isLearnersLab = ex.Do != nil && !options.HandsOff
	evidence := newEvidence(ex, options.Slug)
	evidence.Answer = answer
	if ex.Drawn != nil {
		evidence.Seed, evidence.Parameters = ex.Drawn.Seed, ex.Drawn.Parameters
	}
	if ex.Predict != nil {
		var err error
		if evidence.Answer, err = read(ex, answer); err != nil {
			return evidence, err
		}
		if ex.Predict.Number != nil {
			err = c.measureFor(ctx, ex, &evidence)
		}
		return evidence, cmp.Or(ctx.Err(), err)
	}
	checks := ex.Checks()
	if ex.Edit != nil && options.Folder == nil {
		return evidence, hint.Wrap(fmt.Errorf("%s: %w", ex.ID, ErrNoFolder), "ddsctl lab init %s ./mine, change the copy, ddsctl lab apply ./mine, and check again", options.Slug)
	}
	if err := c.begin(ctx); err != nil {
		return evidence, err
	}
	c.say.expect(timing.Measured(timing.OfExercise(ex)))
	watched := len(checks) > 0 && checks[0].Throughout != nil
	if ex.Edit != nil {
		// The learner's work is in the files. Faults and changed traffic from earlier would only disturb the checks.
		restore := c.restore
		if watched { // restoring a workload would erase its count
			restore = c.lab.HealAll
		}
		if err := restore(ctx); err != nil {
			return evidence, err
		}
		c.trial.Open(ctx)
		evidence.Files = fingerprints(options.Folder, ex.Edit.Files)
	}
	if options.Simulation.isOf(evidence) && !options.Simulation.Rejects() {
		c.simulated = options.Simulation.Evidence.Checks
	}
	evidence.Checks = c.checks(ctx, checks, allOrNothing(ex))
	c.markIdle(ctx, ex, evidence.Checks)
	if watched && ctx.Err() == nil && gradeCheck(checks[0], evidence.Checks[0], 1).Verdict == expect.Fails {
		return evidence, c.startAgain(ctx, *checks[0].Throughout)
	}
	return evidence, ctx.Err()
}

func newEvidence(ex format.Exercise, slug string) Evidence {
	return Evidence{Version: EvidenceVersion, Lab: slug, Exercise: ex.ID, Criteria: fingerprintOf(ex), Time: time.Now()}
}

type collector struct {
	lab     Lab
	options Options
	say     *narrator
	trial   *trial.Trial // nil until begin
	// isLearnersLab is true if the state of the lab is the learner's solution.
	isLearnersLab bool
	// expiry is how long faults last outside a trial.
	expiry time.Duration
	// seen contains the Snapshots since watched. All steps and windows of an attempt read it: a new stream would take a
	// second to start, and even longer to deliver the metrics of components.
	seen    *observe.Buffer
	watched time.Time
	// shared is the start of the previous check's window if the next check can use it, too. Otherwise it is zero.
	shared time.Time
	// simulated has the samples of the simulated checks at their positions, or is nil if they have yet to run.
	simulated []Sample
}

func newCollector(lab Lab, options Options) *collector {
	return &collector{lab: lab, options: options, say: newNarrator(options.Progress)}
}

func (c *collector) close() {
	c.say.stop()
	if c.trial != nil {
		c.trial.End()
	}
	if c.seen != nil {
		c.seen.Close()
	}
}

// observe starts to collect Snapshots, unless that has begun.
func (c *collector) observe(ctx context.Context) {
	if c.seen == nil {
		c.watched = time.Now()
		c.seen = observe.Watch(ctx, c.lab, observe.Options{Receive: c.say.watchLoad})
	}
}

// checks takes the samples of a task. If all checks must hold and one has failed, it stops at the next slow one. After
// that, and after a disturbance, it only reads files, because a check may depend on the steps of earlier ones.
func (c *collector) checks(ctx context.Context, checks []format.Check, all bool) (samples []Sample) {
	failed, stopped := false, false
	for i, check := range checks {
		if ctx.Err() != nil {
			break
		}
		if check.Simulated && c.simulated != nil {
			samples = append(samples, c.simulated[i])
			continue
		}
		if at := slices.IndexFunc(samples, Sample.WasDisturbed); at >= 0 && !onlyReads(check) {
			first := samples[at]
			samples = append(samples, Sample{Spoilt: first.Spoilt, Problem: first.Problem, Unmeasured: true})
			continue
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

// check takes one sample. If the check has a timeout, it repeats until the check holds. It also repeats a sample that
// a busy machine may have spoilt. It calls starts before each try.
func (c *collector) check(ctx context.Context, task format.Check, starts func()) (Sample, expect.Verdict) {
	if onlyReads(task) {
		sample := c.once(ctx, task)
		return sample, gradeCheck(task, sample, 1).Verdict
	}
	passive := task.Expect != "" && len(task.Steps) == 0
	if !passive {
		c.shared = time.Time{}
	}
	var sample Sample
	grade := func(s Sample) Check { return gradeCheck(task, s, 1) }
	try := func() bool {
		starts()
		sample = c.once(ctx, task)
		holds := grade(sample).Verdict == expect.Holds
		c.shared = time.Time{}
		if holds && passive {
			c.shared = sample.From
		}
		return holds || sample.WasDisturbed()
	}
	deadline := time.Now().Add(task.Within.Std())
	// The lab may have needed the time of the previous check, so only its own window fails a check.
	shown := !c.shared.IsZero() && try()
	if shown {
		return sample, grade(sample).Verdict
	}
	take := func() Sample {
		for c.seen.Repeat(ctx, deadline, check.Pause, try) != nil && ctx.Err() == nil {
			incomplete := passive && c.awaitWire(ctx).After(sample.To) // the stream had only just started
			if !incomplete {
				break
			}
		}
		return sample
	}
	if byTester(task) && task.Expect == "" {
		sample = take()
	} else {
		sample = c.settled(ctx, take, grade)
	}
	return sample, grade(sample).Verdict
}

// awaitWire waits for the first report of the lab's wire, which has the figures of the nodes. It returns its time, or
// zero if there is none.
func (c *collector) awaitWire(ctx context.Context) (first time.Time) {
	noWire := func(s telemetry.Source) bool { return s.Name == "wire" && s.State == telemetry.SourceAbsent }
	_ = c.seen.Await(ctx, time.Time{}, c.watched.Add(wireTimeout), func(s telemetry.Snapshot) bool {
		if s.Busy != nil {
			first = s.Time
		}
		return s.Busy != nil || slices.ContainsFunc(s.Sources, noWire)
	})
	return first
}

func (c *collector) once(ctx context.Context, check format.Check) (sample Sample) {
	begin := time.Now()
	undo, problem := c.steps(ctx, check.Steps, &sample)
	defer undo()
	if !onlyReads(check) {
		defer c.closeWindow(ctx, &sample, c.allowedDuring(check)...)
	}
	defer c.noteDisturbance(begin, &sample)
	sample.From = time.Now()
	if problem != nil {
		sample.note(problem)
		return sample
	}
	c.say.doing(measuring)
	switch {
	case check.Expect != "":
		c.watchCheck(ctx, check, &sample)
		return sample
	case check.Command != nil:
		runCommand(ctx, c.lab, *check.Command, &sample)
	case check.History != nil:
		c.history(ctx, *check.History, &sample)
	case check.Survive != nil:
		c.survive(ctx, *check.Survive, &sample)
	case check.Throughout != nil:
		c.throughout(ctx, *check.Throughout, &sample)
	case check.File != nil:
		sample.read(c.options.Folder, check.File.Path)
	}
	sample.To = time.Now()
	return sample
}

// read puts the text of a file into the sample.
func (s *Sample) read(folder fs.FS, name string) {
	text, err := userfile.ReadIn(folder, name, userfile.Compose)
	s.Read, s.File = true, string(text)
	s.note(err)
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

// runCommand runs a command. The sample keeps only the beginning of a long output, unless the rest changes the result.
func runCommand(ctx context.Context, nodes check.Nodes, command format.Command, sample *Sample) {
	out := check.Run(ctx, nodes, command)
	sample.Ran = true
	sample.Exit = out.Exit
	sample.Output = strings.ToValidUTF8(out.Text[:min(len(out.Text), keptOutput)], "")
	sample.note(out.Err)
	whole, kept := check.Judge(command, out), check.Judge(command, sample.output())
	if out.Err == nil && (whole.Verdict != kept.Verdict || whole.Measured != kept.Measured) {
		sample.Output = out.Text
	}
	if out.Err == nil && whole.Verdict != check.Judge(command, sample.output()).Verdict { // the task asks for a secret
		sample.Output = check.Trimmed(out.Raw)
	}
}

// steps carries out the steps before a sample, and returns a function that undoes them.
func (c *collector) steps(ctx context.Context, steps []format.Step, sample *Sample) (undo func(), err error) {
	if len(steps) > 0 {
		c.observe(ctx)
	}
	runner := &step.Runner{Lab: c.lab, Seen: c.seen, Expiry: c.expiry}
	undo = func() {
		if runner.Changed() {
			c.say.change(func(s *story) { *s = story{check: s.check, doing: activity.Restoring().Text} })
			sample.note(runner.Undo(ctx))
		}
	}
	for _, s := range steps {
		told := c.say.step(s)
		done := runner.Do(ctx, step.Of(s))
		told()
		if done.Err != nil {
			return undo, stepFailure(s, done)
		}
	}
	return undo, nil
}

// stepFailure words the error of a step for the learner, if it says something about the lab.
func stepFailure(s format.Step, done step.Outcome) error {
	figure := check.Figure{Name: s.Figure, Unit: s.Unit}
	unreached, isUnreached := errors.AsType[check.Unreached](done.Err)
	switch {
	case check.VerdictOf(done.Err) != expect.Fails:
	case done.Ended != nil:
		r := figure.JudgeCommand(*s.Run, *done.Ended)
		return fmt.Errorf("in %s, %s", s.Run.Node, check.Contrast(r.Expected, r.Measured))
	case isUnreached && s.Figure != "":
		return fmt.Errorf("the lab has not settled: expected %s, %w", figure.ExpectedBy(unreached.Condition),
			unreached.Why)
	}
	return done.Err
}
