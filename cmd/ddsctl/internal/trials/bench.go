// Package trials runs the trials of a lab's experiments on the running lab: one at a time for the dashboard, and all of
// them with a placebo for `ddsctl lab test`.
package trials

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/reconfigure"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/judge/observe"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// Bench runs trials on whichever design a lab has at the time.
type Bench struct {
	Project string
	// Connect returns a new workspace that prints to out.
	Connect func(out io.Writer) *workspace.Workspace
	// Tap adds single requests, and what the lab's views need, to the Snapshots of a trial. It can be nil.
	Tap *telemetry.Tap
}

// Try runs a trial, and calls report whenever it has made progress.
func (b Bench) Try(ctx context.Context, o experiment.Order, report func(experiment.Trial)) (
	trial experiment.Trial, err error,
) {
	err = b.watching(ctx, func(lab *live.Lab, state engine.State, seen *observe.Buffer) error {
		o.Trial.Scaled = scaled(lab.Definition, state)
		trial, err = experiment.Run(ctx, lab, seen, o, report)
		return err
	})
	return trial, err
}

// Reset ends the failure of an experiment.
func (b Bench) Reset(ctx context.Context, e format.Experiment) error {
	return b.watching(ctx, func(lab *live.Lab, _ engine.State, seen *observe.Buffer) error {
		return experiment.Reset(ctx, lab, seen, e)
	})
}

func (b Bench) watching(ctx context.Context, use func(*live.Lab, engine.State, *observe.Buffer) error) (err error) {
	ws := b.Connect(io.Discard)
	defer ws.Close()

	running, err := ws.Find(ctx, b.Project)
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, running)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lab.Close()) }()

	source := observe.SourceFunc(lab.Snapshots)
	if b.Tap != nil {
		source = func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] { return lab.TapWithViews(ctx, *b.Tap) }
	}
	seen := observe.Watch(ctx, source, observe.Options{})
	defer seen.Close()

	return use(lab, running.State, seen)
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
