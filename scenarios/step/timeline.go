package step

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// keptOutput is the number of bytes at the end of a command's output that a record contains.
const keptOutput = 2000

// The kinds of events.
const (
	EventPhase = "phase"
	EventStep  = "step"
	EventWait  = "wait" // a step waits for its condition
)

// Event is something that happens in a phase.
type Event struct {
	Kind, Phase, Text string
	Step              *record.Step // of an EventStep
}

// timeline is a scenario in progress.
type timeline struct {
	*Runner
	claims []expect.Expectation
	record *record.Record
	tell   func(Event)
	phase  string
}

// Play plays the phases of a scenario, and waits until the lab has reported them, with all requests that the
// expectations read. It adds the phases, steps, Snapshots and faults to a record that has its Start. It does not undo
// the steps.
func (r *Runner) Play(
	ctx context.Context, phases []script.Phase, claims []expect.Expectation, into *record.Record, tell func(Event),
) {
	t := &timeline{Runner: r, claims: claims, record: into, tell: tell}
	for _, phase := range phases {
		if ctx.Err() == nil {
			t.play(ctx, phase)
		}
	}
	t.finish(ctx)
}

func (t *timeline) elapsed() time.Duration { return t.Seen.Now().Sub(t.record.Start) }

func (t *timeline) play(ctx context.Context, phase script.Phase) {
	t.phase = phase.Name
	t.tell(Event{Kind: EventPhase, Phase: t.phase, Text: phase.For.String()})
	start := t.Seen.Now()
	end := start.Add(phase.For.Std())
	for _, change := range phase.Traffic {
		t.do(ctx, Step{Traffic: &change})
	}
	for _, s := range phase.Steps {
		t.number++
		// If the previous step has delayed this one, it runs immediately, even after the end of the phase.
		if t.Seen.SleepUntil(ctx, start.Add(s.At.Std())) == nil && t.await(ctx, s, end) {
			t.do(ctx, s)
		}
	}
	if phase.Until == "" {
		_ = t.Seen.SleepUntil(ctx, end) // finish reports an interruption
	} else if check.When(ctx, t.Seen, phase.Until, end) == nil {
		t.tell(Event{Kind: EventPhase, Phase: t.phase, Text: "over: " + phase.Until})
	}
	played := record.Phase{Name: phase.Name, Start: start.Sub(t.record.Start), End: t.elapsed()}
	t.record.Phases = append(t.record.Phases, played)
}

// await waits for the condition of a step, and reports whether it is met. If not, the step is recorded as skipped.
func (t *timeline) await(ctx context.Context, s Step, deadline time.Time) bool {
	if s.When == "" {
		return true
	}
	t.tell(Event{Kind: EventWait, Phase: t.phase, Text: s.When})
	late := "the phase ended"
	if limit := t.Seen.Now().Add(s.Within.Std()); s.Within > 0 && limit.Before(deadline) {
		deadline = limit
		late = fmt.Sprintf("the condition was not met within %s", s.Within)
	}
	err := check.When(ctx, t.Seen, s.When, deadline)
	if errors.Is(err, observe.ErrTimeout) {
		err = errors.New(late)
	}
	if err != nil {
		t.keep(ctx, t.entry(s), check.Unmeasured(err))
	}
	return err == nil && ctx.Err() == nil
}

func (t *timeline) entry(s Step) record.Step {
	return record.Step{Name: s.Name, Phase: t.phase, Kind: s.Kind(), Text: s.Words(), When: s.When, At: t.elapsed()}
}

// do carries out a step and records it.
func (t *timeline) do(ctx context.Context, s Step) {
	done := t.entry(s)
	o := t.Do(ctx, s)
	done.Took = t.elapsed() - done.At
	done.Output = o.Output
	if len(o.Output) > keptOutput {
		done.Output = "…" + strings.ToValidUTF8(o.Output[len(o.Output)-keptOutput:], "")
	}
	var targets []string
	for _, f := range o.Faults {
		done.Fault = f.ID
		targets = append(targets, f.Target)
	}
	if o.Drawn && len(targets) > 0 {
		done.Text = fmt.Sprintf("%s %s (drawn)", o.Faults[0].Kind, strings.Join(targets, " "))
	}
	t.keep(ctx, done, o.Err)
}

var states = map[expect.Verdict]string{
	expect.Holds:   record.Done,
	expect.Fails:   record.Failed,
	expect.Unknown: record.Skipped,
}

// keep records a step that has ended with err, unless that is due to an interruption.
func (t *timeline) keep(ctx context.Context, s record.Step, err error) {
	if err != nil {
		if ctx.Err() != nil {
			return
		}
		s.Error = err.Error()
	}
	s.State = states[check.VerdictOf(err)]
	t.record.Steps = append(t.record.Steps, s)
	t.tell(Event{Kind: EventStep, Phase: s.Phase, Text: s.Text, Step: &s})
}

// finish adds the Snapshots to the record. Those after its end show how its last requests have ended.
func (t *timeline) finish(ctx context.Context) {
	r := t.record
	r.End = t.Seen.Now()
	// The first Snapshot after the end covers the last moments of the run. Settled reports if there is none.
	_ = t.Seen.Await(ctx, r.End.Add(-1), r.End.Add(expect.SettleLimit), func(s telemetry.Snapshot) bool {
		r.End = s.Time
		return true
	})
	run, err := t.Seen.Settled(ctx, r.Start, r.End, t)
	switch {
	case ctx.Err() != nil:
		r.Interrupted = true
		r.Error = context.Cause(ctx).Error()
	case err != nil:
		r.Error = "lost the lab: " + err.Error()
	}
	r.Snapshots = run.Snapshots
	r.Faults = record.FaultSpans(r.Start, r.End, period.Until(r.Snapshots, r.End))
}

// Settled implements observe.Claim for all workloads and expectations.
func (t *timeline) Settled(seen expect.Run) bool {
	run := t.record.Run()
	run.Snapshots = seen.Snapshots
	return run.Settled() && !slices.ContainsFunc(t.claims, func(e expect.Expectation) bool { return !e.Settled(run) })
}
