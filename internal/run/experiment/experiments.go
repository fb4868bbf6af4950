// Package experiment runs the experiments of a lab, or one that compares a project's working tree with a Git revision,
// on private copies. It prints their tables for people and for programs.
package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// Options are the options of `ddsctl experiment`.
type Options struct {
	Ref    string // a lab of the catalogue, a folder or a Compose file
	Name   string // of one of its experiments, or "" for all
	Trust  bool
	Format string

	// Before is the Git revision that the working tree is compared with, under the Faults and requests to the Target.
	// Without Faults, the two are compared in the experiments of lab.yaml.
	Before string
	Faults []string
	Target string
	// Should is one of the Goals, or "" for the first.
	Should string
}

// Goals are the values of --should.
var Goals = []string{string(rounds.Help), string(rounds.NotHarm)}

const changeExample = "--before main --fault 'pause SERVICE' --target http://SERVICE:PORT/"

func (o Options) check() error {
	switch {
	case !slices.Contains(Formats, o.Format):
		return exit.Usagef("unknown format %q: use %s", o.Format, FormatNames)
	case o.Before == "" && (o.Faults != nil || o.Target != ""):
		return hint.Wrap(exit.Usagef("--fault and --target need --before"),
			"name the revision without your change: --before HEAD if you have not committed it")
	case o.Should != "" && !slices.Contains(Goals, o.Should):
		return exit.Usagef("unknown value %q for --should: use %s", o.Should, strings.Join(Goals, " or "))
	case o.Should != "" && o.Before == "":
		return hint.Wrap(exit.Usagef("--should needs --before"),
			"a lab declares in lab.yaml what each of its designs should do")
	case o.Faults != nil && o.Name != "":
		return exit.Usagef("give either the name of an experiment or --fault, not both")
	}
	return nil
}

func (o Options) request(ref string) workspace.Request {
	r := workspace.Request{Ref: ref}
	r.Source.Trust = o.Trust
	return r
}

func (o Options) open(ctx context.Context) (*labs.Lab, error) {
	source := o.request(o.Ref).Source
	if o.Before != "" {
		return openSide(ctx, source, o.Ref, "the "+workingTree)
	}
	return source.Open(ctx, o.Ref)
}

// Run runs the experiments, and prints their tables.
func Run(ctx context.Context, ws *workspace.Workspace, o Options) error {
	if err := o.check(); err != nil {
		return err
	}
	lab, err := o.open(ctx)
	if err != nil {
		return err
	}

	r, run := report{Lab: lab.Slug, Start: time.Now()}, runDeclared
	if o.Before != "" {
		run = runChange
	}
	r.Experiments, err = run(ctx, ws, o, lab)
	if len(r.Experiments) == 0 {
		return err
	}

	r.conclude()
	failure := r.print(ws.Console, o.Format)

	// A script still gets the error of an engine that is there but does not work.
	isOffer := builtin.NothingListens(err) || builtin.CanReplace(ws.Console, err, lab.Slug)
	if failure == nil && r.recorded() && isOffer {
		ws.Say("\n" + builtin.ForLiveLabs)
		return exit.Status(exit.Code(err))
	}
	if failure != nil || err != nil {
		return errors.Join(err, failure)
	}

	if r.Verdict == expect.Unknown {
		return exit.Status(exit.Failed)
	}
	return exit.UnmetUnless(r.Verdict == expect.Holds)
}

// runDeclared runs the experiments of a lab.yaml. Without an engine, it returns the recorded results with the error.
func runDeclared(ctx context.Context, ws *workspace.Workspace, o Options, lab *labs.Lab) (results []result, err error) {
	chosen, err := choose(lab, o)
	if err != nil {
		return nil, err
	}
	if _, err := ws.Reach(ctx); exit.Code(err) == exit.Unreachable && ctx.Err() == nil {
		return recorded(ctx, lab, chosen), err
	}

	err = ws.InSandbox(ctx, func(ws *workspace.Workspace) error {
		request := o.request(o.Ref)
		request.LogFile = stored.NewLog(lab.Slug)
		up, err := ws.Ensure(ctx, request)
		if err != nil {
			return fmt.Errorf("start a copy of %s: %w", lab.Slug, err)
		}

		progress := ws.Progress()
		defer progress.Close()
		tables, err := trials.Compare(ctx, ws, up, chosen, showOn(progress))
		refused, unread := ws.Refused(ctx, up.Lab.Name)
		if err := refused.Check(cmp.Or(err, unread)); err != nil {
			return err
		}

		for _, table := range tables {
			results = append(results, resultOf(table))
		}
		results[0].refused = refused // all experiments have used this copy
		return nil
	})
	return results, err
}

func recorded(ctx context.Context, lab *labs.Lab, chosen []format.Experiment) (results []result) {
	for _, e := range chosen {
		if table := builtin.Table(ctx, lab, e); len(table.Trials) > 0 {
			results = append(results, recordedResultOf(table))
		}
	}
	return results
}

// choose returns the experiments that the user has asked for.
func choose(lab *labs.Lab, o Options) ([]format.Experiment, error) {
	names := namesOf(lab)
	switch i := slices.Index(names, o.Name); {
	case len(names) == 0:
		return nil, hint.Wrap(fmt.Errorf("%s declares no experiment", lab.Slug),
			"to test a change in Git: ddsctl experiment %s %s", quote.Path(o.Ref), changeExample)
	case o.Name == "":
		return lab.Format.Experiments, nil
	case i >= 0:
		return lab.Format.Experiments[i : i+1], nil
	}
	return nil, hint.Wrap(exit.Usagef("%s has no experiment %q", lab.Slug, o.Name),
		"its experiments are: %s", strings.Join(names, ", "))
}

// Names returns the names of a lab's experiments, or none if it cannot be read.
func Names(ctx context.Context, ref string) []string {
	lab, err := workspace.Read(ctx, ref)
	if err != nil {
		return nil
	}
	return namesOf(lab)
}

func namesOf(lab *labs.Lab) (names []string) {
	if lab.Format == nil {
		return nil
	}

	for _, e := range lab.Format.Experiments {
		names = append(names, e.Name)
	}
	return names
}
