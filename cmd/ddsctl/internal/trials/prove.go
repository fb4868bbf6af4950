package trials

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/finding"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/reconfigure"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/trylist"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// warmUp is how long a new lab runs before its first trial, as it does while a user opens the dashboard.
const warmUp = 4 * time.Second

// The kinds of findings.
const (
	kindDesign  = "design"
	kindPlacebo = "placebo"
)

// Prove tests experiments of a lab that has just started, from both sides: each design must have its declared
// effect, and a placebo must have none. The recorder gets the first of them; it can be nil.
func Prove(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, chosen []format.Experiment,
	recorder *recording.Recorder, found func(finding.Finding),
) error {
	connect := Connect(ws)
	p := &proof{found: found, recorder: recorder, bench: On(connect, up.Lab.Name, nil)}
	p.report = func(experiment.Trial) {}
	p.lab = reconfigure.Lab{Running: up.Lab, Definition: up.Files, Connect: connect}

	declared := up.Files.Format
	recorder.DescribeExperiment(declared.Views, experiment.Declare(declared, chosen[0].Name))
	if recorder != nil {
		p.bench = On(connect, up.Lab.Name, recording.TapFor(declared.Views))
	}

	if err := stoppable.Sleep(ctx, warmUp); err != nil {
		return err
	}
	for i, e := range chosen {
		if i > 0 {
			if err := p.bench.Reset(ctx, chosen[i-1]); err != nil {
				return fmt.Errorf("end the experiment %q: %w", chosen[i-1].Name, err)
			}
		}
		if err := p.prove(ctx, e); err != nil {
			return err
		}
		p.recorder, p.bench = nil, On(connect, up.Lab.Name, nil)
	}
	return nil
}

// proof is the test of a lab's experiments.
type proof struct {
	lab      reconfigure.Lab
	bench    Bench
	recorder *recording.Recorder
	found    func(finding.Finding)
	report   func(experiment.Trial) // gets the progress of each trial

	variant string // that runs
	left    string // by the last trial
}

func (p *proof) prove(ctx context.Context, e format.Experiment) error {
	designs := experiment.Designs(e)
	p.left = ""

	began := time.Now()
	control, err := p.tryDesign(ctx, e, designs[0])
	if err != nil {
		return err
	}
	firstRow := time.Since(began)

	if err := p.tryPlacebo(ctx, e, control); err != nil {
		return err
	}

	for i, d := range designs[1:] {
		began := time.Now()
		trial, err := p.tryDesign(ctx, e, d)
		if err != nil {
			return err
		}

		f := compared(e, d, control, trial)
		f.Kind = kindDesign
		f.Text = fmt.Sprintf("%q should %s", d.Label, d.Claim(e))
		if i == 0 {
			f.Seconds = (firstRow + time.Since(began)).Round(time.Second).Seconds()
		}
		p.found(f)
	}
	return nil
}

func (p *proof) tryDesign(ctx context.Context, e format.Experiment, d experiment.Design) (experiment.Trial, error) {
	if d.Variant != p.variant {
		if _, err := p.lab.Switch(p.variant, d.Variant).Apply(ctx, io.Discard); err != nil {
			return experiment.Trial{}, fmt.Errorf("switch to the design %q: %w", d.Label, err)
		}
		p.variant = d.Variant
	}

	diff, err := p.lab.Between(ctx, experiment.Designs(e)[0].Variant, d.Variant)
	if err != nil {
		return experiment.Trial{}, fmt.Errorf("read the design %q: %w", d.Label, err)
	}
	return p.try(ctx, e, experiment.Trial{Design: d.Label, Spared: d.Spared}, diff)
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
	trial, err := p.try(ctx, e, experiment.Trial{Design: experiment.Placebo, Spared: control.Spared}, nil)
	if err != nil {
		return err
	}

	f := compared(e, experiment.PlaceboDesign(), control, trial)
	f.Kind, f.Text = kindPlacebo, "repeating the control makes no clear difference"
	if restarted != nil {
		f.Text = "a comment that restarts " + strings.Join(restarted, ", ") + " makes no clear difference"
	}
	p.found(f)
	return nil
}

func (p *proof) try(ctx context.Context, e format.Experiment, named experiment.Trial, diff []trylist.Line) (
	experiment.Trial, error,
) {
	order := experiment.Order{Experiment: e, Trial: named, Left: p.left}
	trial, err := p.bench.Try(ctx, order, p.report)
	if err != nil {
		return trial, err
	}

	p.left = trial.Left
	p.recorder.AddTrial(e, trial, diff)
	return trial, nil
}

// compared compares the trial of a design with the control's.
func compared(e format.Experiment, d experiment.Design, control, trial experiment.Trial) finding.Finding {
	f := finding.Finding{Step: e.Name, Verdict: expect.Holds}
	verdict := experiment.Weigh(e, control, trial)
	confirmed, known := experiment.Confirms(e, d, control, trial)
	if !known {
		f.Verdict, f.Detail = expect.Unknown, "not measured: "+cmp.Or(control.Problem, trial.Problem, verdict.Why)
		price := cmp.Or(priceProblem(control), priceProblem(trial))
		if price != "" && control.Valid() && trial.Valid() {
			f.Detail = experiment.Figures(e, control, trial) + "; the price is unknown: " + price
		}
		return f
	}

	f.Detail = experiment.Figures(e, control, trial) + ", " + verdict.String()
	if !confirmed {
		f.Verdict = expect.Fails
	}
	return f
}

func priceProblem(t experiment.Trial) string { return cmp.Or(t.Price, &experiment.Result{}).Problem }
