package main

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

// keeperAgain is the pause after an error.
const keeperAgain = 500 * time.Millisecond

// keeperTimeout limits how long a keeper tries to reach a lab that does not answer, for example while the engine
// restarts.
const keeperTimeout = 10 * time.Minute

func newFaultKeepCommand(a *app) *cobra.Command {
	return &cobra.Command{
		Use:    "keep PROJECT",
		Short:  "Heal the faults on a lab's nodes when their time is over, then exit",
		Hidden: true,
		Args:   positional(cobra.ExactArgs(1)),
		RunE:   func(cmd *cobra.Command, args []string) error { return a.keepFaults(cmd.Context(), args[0]) },
	}
}

// keepFaults runs in the background after `fault inject` for as long as there are faults. It heals faults on nodes when they
// expire, and lets faults on links follow their nodes. See docs/adr/0002-where-a-fault-expires.md.
func (a *app) keepFaults(ctx context.Context, project string) error {
	for began := time.Now(); ; {
		started := time.Now()
		err := a.keepOnce(ctx, project)
		if err == nil || errors.Is(err, engine.ErrNotFound) { // no faults are left, or the lab is gone
			return nil
		}
		if time.Since(started) > keeperAgain { // it worked for a while
			began = time.Now()
		} else if time.Since(began) > keeperTimeout {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(keeperAgain):
		}
	}
}

func (a *app) keepOnce(ctx context.Context, project string) error {
	lab, err := a.openLive(ctx, runningLab{name: project})
	if err != nil {
		return err
	}
	defer lab.Close() // the result stays
	err = lab.Keep(ctx)
	if errors.Is(err, helper.ErrAbsent) { // the wire was killed, and the journal of faults is out of reach without it
		if restored := lab.RestoreWire(ctx); restored != nil {
			return restored
		}
	}
	return err
}

// leaveKeeper starts a keeper in the background.
func (a *app) leaveKeeper(project string) error {
	keeper, err := a.background("fault", "keep", project)
	if err != nil {
		return err
	}
	if err := keeper.Start(); err != nil {
		return err
	}
	return keeper.Process.Release()
}
