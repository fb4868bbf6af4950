package experiment

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/copies"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// change is an experiment that compares a project's working tree with a revision.
type change struct {
	Options
	rounds.Plan

	commit git.Revision
	tree   git.WorkingTree
	after  *labs.Lab // the project in the working tree

	difference difference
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

	done := ws.Working(o.Before, "asking Git")
	defer done()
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
	done()

	for _, plan := range plans {
		r, err := change{Options: o, Plan: plan, commit: commit, tree: tree, after: after}.run(ctx, ws)
		if err != nil {
			return results, err
		}
		results = append(results, r)
	}
	return results, nil
}

// run gives each side a sandbox of its own. The revision's files are outside the control's sandbox, like those of the
// working tree, so that each start gets a new copy of the files that it can write.
func (c change) run(ctx context.Context, ws *workspace.Workspace) (r result, err error) {
	began := time.Now()
	kept := newEvidence(c.after.Slug, c.Experiment.Name, c.Faults)

	err = ws.InSandbox(ctx, func(outer *workspace.Workspace) error {
		before, err := checkOut(ctx, outer, c.Options, c.commit, c.after)
		if err != nil {
			return err
		}
		if c.difference, err = c.differenceFrom(ctx, outer, before); err != nil {
			return err
		}
		var isSettled bool
		if r, isSettled = c.withoutRounds(); isSettled {
			return nil
		}

		isBusy := func(ctx context.Context) (bool, error) { return machineIsBusy(ctx, outer) }
		if busy, err := isBusy(ctx); busy || err != nil {
			r = c.undecided(busyProblem)
			return err
		}

		return ws.InSandbox(ctx, func(inner *workspace.Workspace) (err error) {
			err = errors.Join(inner.Sandbox.Declare(origin.AllowedHosts(c.after)),
				outer.Sandbox.ChooseSubnets(ctx, c.after.Project, inner.Sandbox),
				inner.Sandbox.ChooseSubnets(ctx, before.lab.Project, outer.Sandbox))
			if err != nil {
				return err
			}
			control, own := c.newSide(inner, before.ref, c.control()), c.newSide(outer, c.Ref, workingTree)
			control.checkout, own.checkout = outer.Sandbox, outer.Sandbox
			control.version = copies.Version{Project: before.lab.Project, Root: before.root}
			own.version = copies.Version{Project: c.after.Project, Root: before.original, Changed: c.difference.files}
			defer control.ws.Close()
			defer own.ws.Close()

			s := newSeries(c.Plan, ws.Console, kept, began, control, own)
			s.inTurn = inner.Sandbox.SharesSubnet(outer.Sandbox)
			r, err = c.prove(ctx, &upgrade{series: s, sides: [2]upgradable{control, own}, isBusy: isBusy})
			r.refused = egress.Sum(control.refused, own.refused)
			return r.refused.Check(err)
		})
	})
	if errors.Is(err, egress.ErrMoved) && ctx.Err() == nil {
		return c.unfit(err), nil
	}
	return r, err
}

// unfit is the result for a side that may not behave like the project, because it has moved to another subnet.
func (c change) unfit(moved error) result {
	lines := strings.Split(moved.Error(), "\n")
	r := c.undecided("Could not tell: " + lines[0] + ".")
	if len(lines) > 1 {
		r.Change.Notes = append(r.Change.Notes, rounds.Note{Text: "The whole error:", Example: lines})
	}

	next := hint.Of(moved)
	r.Change.Notes = append(r.Change.Notes, rounds.Note{Text: strings.ToUpper(next[:1]) + next[1:] + "."})
	return r
}

func machineIsBusy(ctx context.Context, ws *workspace.Workspace) (bool, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return false, err
	}

	const label = "this machine"
	progress := ws.Progress()
	defer progress.Close()
	defer progress.Drop(label)
	progress.Update(label, label, output.Working, "checking its load")
	return copies.LacksCPU(ctx, client, ws.Sandbox, console.Steps(progress).Image)
}

// prove starts both sides as an upgrade would, and compares them in rounds unless that has settled the result.
func (c change) prove(ctx context.Context, u *upgrade) (result, error) {
	early, err := u.prepare(ctx)
	if early != (settled{}) || err != nil {
		u.evidence.markLatest()
		r := c.undecided(early.text)
		if early.verdict == expect.Fails {
			r.unplayed = early.verdict
		}
		r.Change.Notes = slices.Concat(u.notes, r.Change.Notes)
		return r, err
	}

	r, err := c.compare(ctx, u.series)
	r.Change.Notes = append(r.Change.Notes, u.notes...)
	return r, err
}

func (c change) compare(ctx context.Context, s *series) (result, error) {
	defer s.evidence.markLatest()
	s.Changed = c.difference.names()
	problem, err := s.play(ctx)
	if err != nil {
		return c.undecided(""), err
	}

	r := c.undecided(problem)
	if problem == "" {
		r = c.resultOf(s.verdict, s.sides[0], s.sides[1])
	}
	r.evidence = s.evidence.sentence(s.verdict.Deciding)
	return r, nil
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

func (c change) differenceFrom(ctx context.Context, ws *workspace.Workspace, before checkout) (difference, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return difference{}, err
	}

	defer ws.Working(c.control(), "comparing what it runs")()
	return before.differenceTo(ctx, c.after, imagesOf(client))
}

// withoutRounds returns the result, and true, if the difference between the sides settles it.
func (c change) withoutRounds() (result, bool) {
	if problem := c.difference.undeclared.problem(); problem != "" {
		r := c.undecided(problem)
		r.Change.Notes = append([]rounds.Note{c.difference.undeclared.advice(c.after)}, r.Change.Notes...)
		return r, true
	}
	if len(c.difference.Services) == 0 {
		return c.sameResult(!c.difference.mayHideInImage), true
	}
	return result{}, false
}

// sameResult is the result for two sides that would run the same thing. Such a change does no harm. If there is no
// change at all, the user has named the wrong revision. seesCode is false if the project's code may be in an image from
// a registry, so that no change to that code could show.
func (c change) sameResult(seesCode bool) result {
	const nothing = "There is nothing to compare: "
	sameness := c.control() + " and the working tree would run the same thing. " +
		"They have the same images, mounts and settings."

	isSameCommit := c.tree.Clean && c.tree.Commit == c.commit.Commit
	switch {
	case !seesCode && !isSameCommit:
		return c.undecided(nothing + sameness + ` If your code is in an image, add "build" to its service. ` +
			"Otherwise, list the images under same_on_both_sides in lab.yaml.")
	case c.Plan.Should != rounds.NotHarm, isSameCommit:
		return c.undecided(nothing + sameness +
			" If you have committed the change, name an earlier revision, such as HEAD~1.")
	}

	r := c.undecided("No harm: " + sameness)
	r.unplayed = expect.Holds
	return r
}

func (c change) control() string { return c.Experiment.Designs[0].Label }
