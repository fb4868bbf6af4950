package exercise

import (
	"context"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// StrainDisturbed is the Strain of a result whose measurement was disturbed by something else than a busy machine.
const StrainDisturbed = "the measurement was disturbed."

// Guarded returns a lab whose changes belong to a trial on it.
func Guarded(lab Lab, t *trial.Trial) Lab { return guarded{t, lab} }

type guarded struct {
	*trial.Trial
	lab Lab
}

func (g guarded) RecordHistory(ctx context.Context, spec drive.Spec, w io.Writer) error {
	return g.lab.RecordHistory(ctx, spec, w)
}

// begin starts the trial of an attempt. Each sample is one of its windows.
func (c *collector) begin(ctx context.Context) (err error) {
	c.observe(ctx)
	if c.trial, err = trial.Begin(ctx, c.lab, c.seen, trial.Options{AsFound: c.isLearnersLab}); err == nil {
		c.lab = Guarded(c.lab, c.trial)
	}
	return err
}

// allowedDuring returns the disturbances that do not spoil a check. If the state of the lab is the learner's solution,
// and the check only looks at it, they may go on working.
func (c *collector) allowedDuring(check format.Check) []trial.Cause {
	steps := check.Steps
	if check.History != nil {
		steps = slices.Concat(steps, check.History.During)
	}

	changesLab := func(s format.Step) bool { return s.Inject != nil || s.Traffic != nil }
	if !c.isLearnersLab || check.Survive != nil || slices.ContainsFunc(steps, changesLab) {
		return nil
	}
	return []trial.Cause{trial.Foreign, trial.Traffic, trial.Nodes}
}

// closeWindow notes in a sample whether its window is spoilt. A disturbance replaces the sample's own problem, which
// it may have caused.
func (c *collector) closeWindow(ctx context.Context, sample *Sample, allowed ...trial.Cause) {
	if ctx.Err() != nil {
		return
	}

	spoilt := c.trial.Check(ctx, allowed...)
	if spoilt.Cause == "" || (spoilt.Cause == trial.NoEffect && sample.Problem != "") {
		return
	}
	sample.Spoilt, sample.Problem = spoilt.Cause, ""
	sample.note(spoilt.Err())
}

// WasDisturbed reports whether something besides the check has happened during a sample, or ddsctl has not seen it.
func (s Sample) WasDisturbed() bool { return s.Spoilt != "" && s.Spoilt != trial.NoEffect }
