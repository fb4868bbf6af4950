package workspace

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// OpenLive returns a handle on a running lab. It reads the lab's definition with the options that the lab was started
// with.
func (ws *Workspace) OpenLive(ctx context.Context, lab Lab) (*live.Lab, error) {
	return ws.open(ctx, lab, live.Options{Definition: ws.definitionOf(lab)})
}

// OpenFaults returns a brief handle on a running lab, only to inject, list or heal faults. It has no definition.
func (ws *Workspace) OpenFaults(ctx context.Context, lab Lab) (*live.Lab, error) {
	unread := func(context.Context, string, engine.State) (*labs.Lab, error) { return nil, nil }
	return ws.open(ctx, lab, live.Options{Brief: true, Definition: unread})
}

func (ws *Workspace) open(ctx context.Context, lab Lab, options live.Options) (*live.Lab, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return nil, err
	}
	defer ws.Waiting("the helper containers of " + lab.Name)()

	options.Address = client.Address()
	options.Keep = func(_ context.Context, project string, _ time.Time) error { return ws.leaveKeeper(project) }
	options.Follow = func(_ context.Context, project string) error { return ws.leaveKeeper(project) }
	return live.Open(ctx, client, lab.Name, options)
}

// definitionOf returns a function for live.Options.Definition.
func (ws *Workspace) definitionOf(lab Lab) func(context.Context, string, engine.State) (*labs.Lab, error) {
	return func(ctx context.Context, _ string, state engine.State) (*labs.Lab, error) {
		lab := lab
		lab.State = state
		opened, ok := ws.Definition(ctx, lab)
		if !ok {
			return nil, fmt.Errorf("cannot read the files of %s any more: they were moved or changed since it started",
				lab.Name)
		}
		return opened, nil
	}
}

// HealAll heals every fault of a running lab.
func (ws *Workspace) HealAll(ctx context.Context, l Lab) error {
	opened, err := ws.OpenFaults(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return opened.HealAll(ctx)
}

// HealOverdue heals the expired faults of a lab, for commands that do not open a handle on it. It returns the lab's state
// afterwards, and its definition if it had to read it. It does not fail if a helper does not answer: `fault list` shows what is wrong with it.
func (ws *Workspace) HealOverdue(ctx context.Context, lab Lab) (Lab, *labs.Lab, error) {
	if !ws.mayHaveFaults(ctx, lab) {
		return lab, nil, nil
	}
	// Opening the lab heals them.
	handle, err := ws.open(ctx, lab, live.Options{Brief: true, Definition: ws.definitionOf(lab)})
	if err != nil {
		return lab, nil, err
	}
	defer handle.Close()
	state, err := handle.State(ctx)
	if err != nil {
		return lab, nil, err
	}
	lab.State = state
	return lab, handle.Definition, nil
}

// mayHaveFaults reports whether the lab's journal has to be read. That takes much longer than this check.
func (ws *Workspace) mayHaveFaults(ctx context.Context, lab Lab) bool {
	if !lab.HasHelper(engine.HelperWire) {
		return ws.InCluster() // there, faults are journaled even without a wire
	}

	files, ok := ws.client.(helper.Files)
	return !ok || !helper.NoFaults(ctx, files, lab.State)
}
