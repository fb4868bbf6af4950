package workspace

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

// keeperAgain is the pause after an error.
const keeperAgain = 500 * time.Millisecond

// keeperTimeout limits how long a keeper tries to reach a lab that does not answer, for example while the engine
// restarts.
const keeperTimeout = 10 * time.Minute

// KeepFaults runs in the background after `fault inject` for as long as there are faults. It heals faults on nodes when they
// expire, and lets faults on links follow their nodes. See docs/adr/0002-where-a-fault-expires.md.
func (ws *Workspace) KeepFaults(ctx context.Context, project string) error {
	for began := time.Now(); ; {
		started := time.Now()
		err := ws.keepOnce(ctx, project)
		if err == nil || errors.Is(err, engine.ErrNotFound) { // no faults are left, or the lab is gone
			return nil
		}
		if time.Since(started) > keeperAgain { // it worked for a while
			began = time.Now()
		} else if time.Since(began) > keeperTimeout {
			return err
		}
		if err := stoppable.Sleep(ctx, keeperAgain); err != nil {
			return err
		}
	}
}

func (ws *Workspace) keepOnce(ctx context.Context, project string) error {
	lab, err := ws.OpenLive(ctx, Lab{Name: project})
	if err != nil {
		return err
	}
	defer lab.Close() // the result stays
	err = lab.Keep(ctx)
	if errors.Is(err, helper.ErrAbsent) { // the wire was killed, and the journal of faults is out of reach without it
		if found, _ := ws.Lookup(ctx, project); found.Condition == Stopped && !found.Attached() {
			return nil // it resumes without its faults
		}
		restored := lab.RestoreWire(ctx)
		if errors.Is(restored, engine.ErrNotFound) {
			restored = ws.replaceWire(ctx, project)
		}
		if restored != nil {
			return restored
		}
	}
	return err
}

// composePause is how long a keeper waits after the wire was removed, because the rest of the project may be about to follow.
const composePause = 2 * time.Second

// replaceWire gives a project a new wire after another tool, such as `docker compose up --remove-orphans`, has removed
// it. It returns engine.ErrNotFound if the project is detached or has ended.
func (ws *Workspace) replaceWire(ctx context.Context, project string) error {
	if err := stoppable.Sleep(ctx, composePause); err != nil {
		return err
	}
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	state, err := client.State(ctx, project)
	if err != nil {
		return err
	}
	switch lab := ws.labFrom(project, state); {
	case lab.HasHelper(engine.HelperWire):
		return nil
	case lab.lostWire() && slices.ContainsFunc(lab.Nodes(), engine.Container.Running):
		if err := ws.RestoreWire(ctx, lab); err != nil {
			return errors.Join(engine.ErrNotFound, err) // `fault heal` tries again, and can report the cause
		}
		return nil
	case !lab.hasJournal():
		return engine.ErrNotFound
	default:
		return ws.attachWire(ctx, lab)
	}
}

// leaveKeeper starts a keeper in the background.
func (ws *Workspace) leaveKeeper(project string) error {
	keeper, err := ws.background("fault", "keep", project)
	if err != nil {
		return err
	}
	if err := keeper.Start(); err != nil {
		return err
	}
	return keeper.Process.Release()
}
