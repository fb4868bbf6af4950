package experiments

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/revision"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/trials"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/sandbox"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// change is the experiment that compares a project's working tree with a revision.
type change struct {
	Options

	experiment format.Experiment
	workloads  []workload.Spec // both sides get the same
}

// side is what the revision or the working tree has done without the fault, and with it.
type side struct{ healthy, faulty experiment.Trial }

// workingTree is the label of the design with the change.
const workingTree = "working tree"

// serving is the step that waits until a project has started, even if it has no healthchecks.
var serving = format.Step{Until: "errors < 50% for 2s", Within: workload.Duration(time.Minute)}

// runChange runs the revision and then the working tree, each as a private copy.
func runChange(ctx context.Context, ws *workspace.Workspace, o Options, after *labs.Lab) (results []result, err error) {
	if after.IsOriginal() {
		return nil, hint.Wrap(exit.Usagef("--before needs the folder of a project in Git, and %s is none", o.Ref),
			"write . or ./%s for a folder", o.Ref)
	}
	commit, err := revision.Find(ctx, after.Source, o.Before)
	if err != nil {
		return nil, err
	}
	c, err := newChange(o, after, commit)
	if err != nil {
		return nil, err
	}

	err = ws.InSandbox(ctx, func(first *workspace.Workspace) error {
		before, err := checkOut(ctx, first, o, commit, after)
		if err != nil {
			return err
		}
		if same, err := before.runsLike(ctx, after); err != nil || same {
			if same {
				results = []result{c.undecided(c.sameProblem())}
			}
			return err
		}

		r, err := c.compare(ctx, ws, first, before.ref)
		if err == nil {
			results = []result{r}
		}
		return err
	})
	return results, err
}

// openSide refuses a project whose copy would not be separate from the user's own things. That comes before the
// question of trust, which could not help.
func openSide(ctx context.Context, source workspace.Source, ref, name string) (*labs.Lab, error) {
	if lab, err := source.Read(ctx, ref); err == nil { // Open reports the error
		if shared := sandbox.Shared(lab.Project); len(shared) > 0 {
			err := fmt.Errorf("a copy of %s would share %s with your project", name, strings.Join(shared, ", "))
			return nil, hint.Wrap(err, "commit a Compose file without that, and name it instead of the folder")
		}
	}
	return source.Open(ctx, ref)
}

func (c change) sameProblem() string {
	return fmt.Sprintf("There is nothing to compare: %s and the working tree would run the same thing. They have the "+
		"same Compose settings, mounted files and build contexts. If you have committed the change, name an "+
		"earlier revision, such as HEAD~1. A service without \"build\" runs the same image on both sides.", c.control())
}

func (c change) control() string { return c.experiment.Designs[0].Label }

// compare measures the revision in the sandbox that has its files, and then the working tree in another one.
func (c change) compare(ctx context.Context, ws, first *workspace.Workspace, ref string) (result, error) {
	control, err := c.measure(ctx, first, ref, c.control())
	if err != nil {
		return result{}, err
	}
	if problem := control.problem(); problem != "" {
		return c.undecided(problem), nil
	}

	var own side
	err = ws.InSandbox(ctx, func(second *workspace.Workspace) (err error) {
		own, err = c.measure(ctx, second, c.Ref, workingTree)
		return err
	})
	if err != nil {
		return result{}, err
	}
	if problem := own.problem(); problem != "" {
		return c.undecided(problem), nil
	}
	return c.judge(control, own), nil
}

// measure starts one side, runs its two trials, and removes it.
func (c change) measure(ctx context.Context, ws *workspace.Workspace, ref, label string) (s side, err error) {
	ws.Say("starting a copy of %s", label)
	request := c.request(ref)
	request.Adjust = func(lab *labs.Lab) {
		lab.Format = cmp.Or(lab.Format, &format.Lab{})
		lab.Format.Workloads = c.workloads
	}
	up, err := ws.Ensure(ctx, request)
	if err != nil {
		return s, fmt.Errorf("start %s: %w", label, err)
	}

	if s, err = c.try(ctx, ws, up.Lab.Name, label); err != nil {
		return s, err
	}
	return s, up.Cleanup(ctx) // so that it takes no processor time from the other side
}

func (c change) try(ctx context.Context, ws *workspace.Workspace, project, label string) (s side, err error) {
	progress := ws.Progress()
	defer progress.Close()

	bench, show := trials.On(trials.Connect(ws), project, nil), showOn(progress)
	run := func(e format.Experiment, spared bool) (experiment.Trial, error) {
		order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: label, Spared: spared}}
		return bench.Try(ctx, order, func(t experiment.Trial) { show(e, t) })
	}

	healthy := c.experiment
	healthy.Name, healthy.Label, healthy.Needs = "healthy", "no fault", []format.Step{serving}
	if s.healthy, err = run(healthy, true); err != nil || !s.healthy.Valid() {
		return s, err
	}
	s.faulty, err = run(c.experiment, false)
	return s, err
}

// problem returns why a side has not been measured without the fault, or "".
func (s side) problem() string {
	t := s.healthy
	if t.Valid() {
		return ""
	}

	if kinds := errorKinds(t.Seen); t.Began.IsZero() && len(kinds) > 0 {
		return fmt.Sprintf("Even without the fault, %s fails its requests (%s). Check the target's port and path, "+
			"and that the project works with empty volumes.", t.Design, strings.Join(kinds, ", "))
	}
	return fmt.Sprintf("Without the fault, %s has no result: %s.", t.Design, t.Problem)
}

// errorKinds returns how requests have failed in the last Snapshot.
func errorKinds(seen []telemetry.Snapshot) (kinds []string) {
	if len(seen) == 0 {
		return nil
	}

	for _, t := range seen[len(seen)-1].Traffic {
		kinds = slices.AppendSeq(kinds, maps.Keys(t.Errors))
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}
