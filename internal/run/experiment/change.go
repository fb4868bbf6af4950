package experiment

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// change is an experiment that compares a project's working tree with a revision.
type change struct {
	Options
	rounds.Plan

	commit git.Revision
	tree   git.WorkingTree
	after  *labs.Lab // the project in the working tree
}

// workingTree is the label of the design with the change.
const workingTree = "working tree"

// runChange compares the revision with the working tree, under the command line's faults or in declared experiments.
func runChange(ctx context.Context, ws *workspace.Workspace, o Options, after *labs.Lab) (results []result, err error) {
	if after.IsOriginal() {
		return nil, hint.Wrap(exit.Usagef("--before needs the folder of a project in Git, and %s is none", o.Ref),
			"write . or ./%s for a folder", o.Ref)
	}
	if o.Faults == nil && len(namesOf(after)) == 0 {
		return nil, hint.Wrap(exit.Usagef("--before needs --fault, for example --fault 'pause db'"),
			"or declare an experiment in lab.yaml")
	}

	commit, err := git.Find(ctx, after.Source, o.Before)
	if err != nil {
		return nil, err
	}
	plans, err := plansOf(o, after, commit.Label())
	if err != nil {
		return nil, err
	}
	tree, err := commit.WorkingTree(ctx)
	if err != nil {
		return nil, err
	}

	for _, plan := range plans {
		r, err := change{o, plan, commit, tree, after}.run(ctx, ws)
		if err != nil {
			return results, err
		}
		results = append(results, r)
	}
	return results, nil
}

// run gives each side a sandbox of its own.
func (c change) run(ctx context.Context, ws *workspace.Workspace) (r result, err error) {
	err = ws.InSandbox(ctx, func(first *workspace.Workspace) error {
		if err := first.Sandbox.Declare(origin.AllowedHosts(c.after)); err != nil {
			return err
		}
		before, err := checkOut(ctx, first, c.Options, c.commit, c.after)
		if err != nil {
			return err
		}
		if same, err := before.runsLike(ctx, c.after); err != nil || same {
			r = c.undecided(c.sameProblem())
			return err
		}

		return ws.InSandbox(ctx, func(second *workspace.Workspace) (err error) {
			control := &sideCopy{change: c, ws: first, ref: before.ref, label: c.control()}
			own := &sideCopy{change: c, ws: second, ref: c.Ref, label: workingTree}
			r, err = c.compare(ctx, newSeries(c.Plan, ws.Progress, control, own))
			r.refused = egress.Sum(control.refused(ctx), own.refused(ctx))
			return r.refused.Explain(err)
		})
	})
	return r, err
}

func (c change) compare(ctx context.Context, s *series) (result, error) {
	problem, err := s.play(ctx)
	if err != nil || problem != "" {
		return c.undecided(problem), err
	}
	return c.resultOf(s.verdict, s.sides[0], s.sides[1]), nil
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

func (c change) control() string { return c.Experiment.Designs[0].Label }
