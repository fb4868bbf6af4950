package exercise

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// searchTimeout limits the search for a valid order of operations. A test shortens it.
var searchTimeout = 20 * time.Second

const (
	keptEvents = 8000
	keptWhy    = 2
)

// history records a history, or reads one that a node has recorded.
func (c *collector) history(ctx context.Context, h format.History, sample *Sample) {
	var text bytes.Buffer
	var err error
	if h.Command != nil {
		err = c.printed(ctx, *h.Command, &text)
	} else {
		err = c.record(ctx, h, &text, sample)
	}
	if err != nil {
		sample.note(err)
		return
	}
	events, err := history.Decode(&text)
	switch {
	case err != nil:
		sample.note(err)
	case len(events) > keptEvents:
		sample.note(fmt.Errorf("the history has %d events; the maximum is %d", len(events), keptEvents))
	default:
		sample.Recorded, sample.History = true, events
	}
}

// printed reads the history that a node prints.
func (c *collector) printed(ctx context.Context, command format.Command, text *bytes.Buffer) error {
	out := check.Run(ctx, c.lab, command)
	text.WriteString(out.Raw)
	switch {
	case out.Err != nil:
		return out.Err
	case out.Exit != command.Exit:
		found := check.Figure{}.JudgeCommand(command, out).Measured
		return fmt.Errorf("%s has not reported its history; %s", command.Node, check.Contrast("", found))
	case out.Cut:
		return fmt.Errorf("%s printed a history of more than %d bytes", command.Node, check.MaxOutput)
	}
	return nil
}

// record records a history through the lab's traffic client, and carries out the steps in the meantime. Then it heals
// their faults.
func (c *collector) record(ctx context.Context, h format.History, text *bytes.Buffer, sample *Sample) error {
	spec := specOf(h, time.Now())
	ended := make(chan error, 1)
	recording, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() { ended <- c.lab.RecordHistory(recording, spec, text) }()
	undo, problem := c.steps(ctx, h.During, sample)
	defer undo()
	if problem != nil {
		cancel() // the history would not belong to these steps
	}
	err := <-ended
	switch {
	case problem != nil:
		return problem
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		return check.Unmeasured(fmt.Errorf("the recording stopped early: %w", err))
	}
	return nil
}

// specOf returns the specification of the recording. Each recording uses its own keys. Otherwise it would read values
// of an earlier recording, which none of its clients wrote.
func specOf(h format.History, now time.Time) drive.Spec {
	return drive.Spec{Model: history.Model(h.Model), Targets: h.Target, Clients: h.Clients, Keys: h.Keys, Rate: h.Rate, Timeout: h.Timeout, TTL: h.TTL, Hold: h.Hold,
		Serializable: h.Serializable, Unguarded: h.Unguarded, Duration: workload.Duration(h.For()), Prefix: fmt.Sprintf("exercise:%x:", now.UnixMilli())}
}

func checked(h format.History, s Sample) (history.Result, error) {
	return history.Check(s.History, history.Model(h.Model), history.Options{Timeout: searchTimeout})
}

// countIn returns a count from the check of a history, or the reason why there is none.
func countIn(h format.History, name string, s Sample) (float64, string) {
	result, err := checked(h, s)
	switch {
	case !s.Recorded:
		return 0, "no history was recorded"
	case err != nil:
		return 0, err.Error()
	case result.Counts[string(history.OK)] == 0:
		return 0, "no operation of the history succeeded"
	}
	if err := history.Model(h.Model).Counted(name); err != nil {
		return 0, err.Error()
	}
	return float64(result.Counts[name]), ""
}

// gradeHistory compares a history with the requirements of the exercise.
func gradeHistory(h format.History, s Sample) Check {
	want := cmp.Or(h.Verdict, format.VerdictHolds)
	c := Check{Verdict: expect.Unknown, Expected: expectedHistory(h, want)}
	if !s.Recorded {
		c.Why = "no history was recorded"
		return c
	}
	result, err := checked(h, s)
	if err != nil {
		c.Why = err.Error()
		return c
	}
	c.Expected, c.Measured = contrastHistory(h, want, result)
	c.Why = strings.Join(result.Why[:min(len(result.Why), keptWhy)], "; ")
	switch {
	case want == format.VerdictAny && result.Counts[string(history.OK)] > 0:
		c.Verdict = expect.Holds
	case result.Verdict == expect.Unknown:
		c.timedOut = result.TimedOut
		return c
	case string(result.Verdict) == want:
		c.Verdict = expect.Holds
	default:
		c.Verdict = expect.Fails
	}
	var misses []hostload.Outcome
	for _, name := range slices.Sorted(maps.Keys(h.Counts)) {
		if err := history.Model(h.Model).Counted(name); err != nil {
			c.Verdict, c.Why = expect.Unknown, err.Error()
			return c
		}
		if count := float64(result.Counts[name]); !h.Counts[name].Contains(count) {
			misses = append(misses, hostload.Weigh(countMiss(name, h.Counts[name], count, s.Disturbance)))
		}
	}
	if len(misses) > 0 && c.Verdict == expect.Holds { // nothing excuses a violation
		c.Verdict = expect.Fails
		c.weigh(slices.Min(misses))
	}
	return c
}
