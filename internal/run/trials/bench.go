// Package trials runs the trials of a lab's experiments on the running lab: one at a time for the dashboard and for
// lessons, all of them for `ddsctl experiment`, and with a placebo for `ddsctl lab test`.
package trials

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Bench runs trials on whichever design a lab has at the time. It opens the lab for as long as use runs.
type Bench func(ctx context.Context, use func(Subject) error) error

// Subject is a lab that has been opened for a trial.
type Subject struct {
	Lab        experiment.Lab
	Source     observe.Source
	State      engine.State
	Definition *labs.Lab // nil if its files cannot be read

	leadIn time.Duration // for which it is watched before the trial
}

// On returns the bench for a project. connect returns a new workspace. tap adds single requests, and what the lab's
// views need, to the Snapshots of a trial; it can be nil.
func On(connect func(out io.Writer) *workspace.Workspace, project string, tap *telemetry.Tap) Bench {
	return func(ctx context.Context, use func(Subject) error) error {
		ws := connect(io.Discard)
		defer ws.Close()

		running, err := ws.Find(ctx, project)
		if err != nil {
			return err
		}
		lab, err := ws.OpenLive(ctx, running)
		if err != nil {
			return err
		}

		source := observe.SourceFunc(lab.Snapshots)
		if tap != nil {
			source = func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
				return lab.TapWithViews(ctx, *tap)
			}
		}
		subject := Subject{Lab: lab, Source: source, State: running.State, Definition: lab.Definition}
		return errors.Join(use(subject), lab.Close())
	}
}

// recordedLeadIn is the healthy time at the start of a recording, in which the figures of its first frame settle.
const recordedLeadIn = 3 * time.Second

// withLeadIn returns a bench that watches the lab for a while before its first trial.
func (b Bench) withLeadIn(leadIn time.Duration) Bench {
	return func(ctx context.Context, use func(Subject) error) error {
		return b(ctx, func(s Subject) error {
			s.leadIn, leadIn = leadIn, 0
			return use(s)
		})
	}
}

// Try runs a trial, and repeats it if the machine was busy. It calls report whenever the trial has made progress, and
// with its result. The trial is done even after an error, which is then its Problem.
func (b Bench) Try(ctx context.Context, o experiment.Order, report func(experiment.Trial)) (experiment.Trial, error) {
	trial, lasting := o.Trial, cmp.Or(o.Commands, ctx)
	err := b(lasting, func(s Subject) (err error) {
		o.Trial.Scaled = scaled(s.Definition, s.State)
		if o.Trial.Base != "" { // an edit is only compared with as many nodes
			o.Trial.Base = experiment.Trial{Design: o.Trial.Base, Scaled: o.Trial.Scaled}.Row()
		}

		for o.Trial.Repeats = range hostload.Tries {
			seen := observe.Watch(lasting, s.Source, observe.Options{})
			_ = stoppable.Sleep(ctx, s.leadIn) // Run reports the end of ctx
			trial, err = experiment.Run(ctx, s.Lab, seen, o, report)
			seen.Close()
			if err != nil || !trial.WasBusy() {
				break
			}
			o.Left, trial.Left = "", "" // the control must show how its failure begins
		}
		return err
	})

	if err != nil && !trial.Valid() {
		trial.Ended, trial.Problem = cmp.Or(trial.Ended, time.Now()), err.Error()
	}
	report(trial)
	return trial, err
}

// Reset ends the failure of an experiment.
func (b Bench) Reset(ctx context.Context, e format.Experiment) error {
	return b(ctx, func(s Subject) error {
		seen := observe.Watch(ctx, s.Source, observe.Options{})
		defer seen.Close()
		return experiment.Reset(ctx, s.Lab, seen, e)
	})
}

// scaled names the services that have another number of nodes than the lab declares. lab can be nil.
func scaled(lab *labs.Lab, state engine.State) string {
	if lab == nil {
		return ""
	}

	counts := reconfigure.Replicas(state)
	var words []string
	for _, name := range slices.Sorted(maps.Keys(lab.Project.Services)) {
		if service := lab.Project.Services[name]; counts[name] != service.GetScale() {
			words = append(words, fmt.Sprintf("%s=%d", name, counts[name]))
		}
	}
	return strings.Join(words, " ")
}
