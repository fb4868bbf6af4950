// Package reconfigure changes the design of a running lab for the dashboard: it switches the variant, or applies an
// edited file, and reports the lines that have changed.
package reconfigure

import (
	"cmp"
	"context"
	"io"
	"reflect"
	"slices"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Lab implements trylist.Controls.
type Lab struct {
	// Running and Definition are the lab as it was when the dashboard opened it.
	Running    workspace.Lab
	Definition *labs.Lab
	// Original is what OriginalOf returns for Definition.
	Original *labs.Lab
	// Entries is the try list, with the ports of the running lab.
	Entries []format.Try
	// EntriesOf returns the list for a later state of the lab. It is nil unless a node that restarts gets new ports.
	EntriesOf func(context.Context, *workspace.Workspace, workspace.Lab) []format.Try
	// Connect returns a new workspace that prints to out.
	Connect func(out io.Writer) *workspace.Workspace

	// Traced sets these.
	fingerprint string
	lineage     trylist.Lineage
}

// Setup implements trylist.Controls.
func (l Lab) Setup() trylist.Setup {
	declared := l.Definition.Format
	if declared == nil {
		return trylist.Setup{Code: l.code()}
	}

	s := trylist.Setup{
		About: trylist.About(declared), Entries: l.Entries,
		Variants: declared.Variants, Variant: l.Definition.Variant, Experiments: declared.Experiments, Code: l.code(),
		Lineage: l.lineage,
	}
	startsItself := func(w workload.Spec) bool { return !w.Manual }
	s.Traffic = !l.Running.Asked().NoTraffic && slices.ContainsFunc(declared.Workloads, startsItself)
	if isCopy(l.Definition) {
		s.Copy = l.Definition.Source
	}
	return s
}

// Outdated implements trylist.Controls.
func (l Lab) Outdated(ctx context.Context) bool {
	ws := l.Connect(io.Discard)
	defer ws.Close()

	now, err := ws.Find(ctx, l.Running.Name)
	replacesWire := !now.HasHelper(engine.HelperWire) && l.Running.HasHelper(engine.HelperWire)
	if err != nil || replacesWire { // a change is under way
		return false
	}
	moved := l.EntriesOf != nil && !reflect.DeepEqual(l.EntriesOf(ctx, ws, now), l.Entries)
	return moved || !l.isDesignOf(now)
}

// isDesignOf reports whether a lab runs the same folder and variant as this one did.
func (l Lab) isDesignOf(now workspace.Lab) bool {
	return now.Source == l.Running.Source && now.Asked().Variant == l.Running.Asked().Variant
}

// Switch implements trylist.Controls.
func (l Lab) Switch(from, to string) trylist.Change {
	change := l.switchTo(to)
	change.Undo = new(l.switchTo(from))
	return change
}

func (l Lab) switchTo(variant string) trylist.Change {
	apply := func(ctx context.Context, out io.Writer) (trylist.Result, error) {
		ws := l.Connect(out)
		defer ws.Close()

		running, err := ws.Find(ctx, l.Running.Name)
		if err != nil {
			return trylist.Result{}, err
		}
		before, _ := ws.Definition(ctx, running) // update reports files that cannot be read
		if l.isDesignOf(running) {
			before = l.Definition // the folder may have edits that do not run yet
		}

		r := running.Again()
		r.Source.Variant = variant
		r.NoWire = r.NoWire && l.Running.Again().NoWire // a failed change may have removed it
		return update(ctx, ws, before, r)
	}

	command := quote.Words("ddsctl", "lab", "apply", l.Running.Name, "--variant="+variant, "--keep-faults")
	return trylist.Change{Command: command, Variant: variant, Apply: apply}
}

// update carries out a request while the faults, the rates and the replicas last. before is the lab that runs, or nil
// if it cannot be read. mountedLines are as for diff.
func update(ctx context.Context, ws *workspace.Workspace, before *labs.Lab, r workspace.Request,
	mountedLines ...trylist.Line,
) (trylist.Result, error) {
	var kept map[string]int
	r.KeepFaults = true
	r.Replicas = func(after *labs.Lab, state engine.State) map[string]int {
		kept = keptReplicas(cmp.Or(before, after), after, state)
		return kept
	}
	up, err := ws.Ensure(ctx, r)

	result := trylist.Result{Notes: slices.Concat(replicaNotes(kept), up.Result.Warnings, up.Notes)}
	if before != nil && up.Files != nil {
		result.Diff = diff(before, up.Files, mountedLines...)
	}
	return result, err
}
