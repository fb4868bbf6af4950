package trials

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// The kinds of findings.
const (
	kindDesign  = "design"
	kindPlacebo = "placebo"
)

// Prove tests experiments of a lab that has just started, from both sides: each design must have its declared
// effect, and a placebo must have none. The recorder gets the first of them; it can be nil.
func Prove(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, chosen []format.Experiment,
	recorder *recording.Recorder, found func(Finding),
) error {
	p := &proof{series: newSeries(ws, up), lab: designOf(ws, up), recorder: recorder, found: found}
	p.unrecorded, p.tried = p.bench, p.judge
	p.progress = func(format.Experiment, experiment.Trial) { p.began = cmp.Or(p.began, time.Now()) }

	declared := up.Files.Format
	recorder.DescribeExperiment(declared, experiment.Declare(declared, chosen[0].Name))
	if recorder != nil {
		p.bench = On(Connect(ws), up.Lab.Name, recording.TapFor(declared.Views)).withLeadIn(recordedLeadIn)
	}

	_, err := p.run(ctx, chosen)
	return err
}

// proof adds the placebo, the findings and the recording to a series.
type proof struct {
	*series

	lab        reconfigure.Lab
	recorder   *recording.Recorder
	unrecorded Bench
	found      func(Finding)

	began    time.Time     // of the current trial, with the switch to its design
	firstRow time.Duration // the time that the control has taken
}

// judge follows the trial of each design.
func (p *proof) judge(ctx context.Context, table experiment.Table, d experiment.Design) error {
	e, row, took := table.Experiment, len(table.Trials)-1, time.Since(p.began)
	designs, control, trial := experiment.Designs(e), table.Trials[0], table.Trials[row]
	defer func() { p.began = time.Time{} }()

	diff, err := p.lab.Between(ctx, designs[0].Variant, d.Variant)
	if err != nil {
		return fmt.Errorf("read the design %q: %w", d.Label, err)
	}
	p.recorder.AddTrial(e, trial, diff)
	if row == 0 {
		p.firstRow = took
		return p.tryPlacebo(ctx, e, control)
	}

	f := compared(e, d, control, trial)
	f.Kind, f.Text = kindDesign, fmt.Sprintf("%q should %s", d.Label, d.Claim(e))
	if row == 1 {
		f.Seconds = (p.firstRow + took).Round(time.Second).Seconds()
	}
	p.found(f)

	if row == len(designs)-1 {
		p.recorder, p.bench = nil, p.unrecorded
	}
	return nil
}

// tryPlacebo follows the control's trial, so that a restart can get the same credit as with a real fix.
func (p *proof) tryPlacebo(ctx context.Context, e format.Experiment, control experiment.Trial) error {
	designs := experiment.Designs(e)
	helps := func(d experiment.Design) bool { return d.Should == format.EffectHelp }
	imitated := designs[max(slices.IndexFunc(designs, helps), 1)]

	restarted, err := p.lab.Placebo(ctx, imitated.Variant)
	if err != nil {
		return fmt.Errorf("apply the placebo: %w", err)
	}
	trial, err := p.try(ctx, e, experiment.Trial{Design: experiment.Placebo, Spared: control.Spared})
	if err != nil {
		return err
	}
	p.recorder.AddTrial(e, trial, nil)

	f := compared(e, experiment.PlaceboDesign(), control, trial)
	f.Kind, f.Text = kindPlacebo, "repeating the control makes no clear difference"
	if restarted != nil {
		f.Text = "a comment that restarts " + strings.Join(restarted, ", ") + " makes no clear difference"
	}
	p.found(f)
	return nil
}

// compared compares the trial of a design with the control's.
func compared(e format.Experiment, d experiment.Design, control, trial experiment.Trial) Finding {
	f, verdict := Finding{Step: e.Name, Verdict: expect.Fails}, experiment.Weigh(e, control, trial)
	if confirmed, known := experiment.Confirms(e, d, control, trial); !known {
		f.Verdict = expect.Unknown
	} else if confirmed {
		f.Verdict = expect.Holds
	}

	switch {
	case verdict.Outcome == experiment.Unknown && f.Verdict == expect.Unknown:
		f.Detail = "not measured: " + cmp.Or(control.Problem, verdict.Why)
	case !trial.Valid():
		f.Detail = verdict.String()
	default:
		f.Detail = experiment.Figures(e, control, trial) + ", " + verdict.String()
	}
	return f
}
