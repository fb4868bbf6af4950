package live

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// Intervals of Keep. It checks regularly, even if no fault is about to expire, because another process may have healed the faults.
const (
	keepInterval = 5 * time.Second
	minKeepPause = 20 * time.Millisecond
	// settleTime is how long after an event the engine may still change a container's addresses.
	settleTime = 300 * time.Millisecond
)

// Keep looks after the lab's faults until none is left. It heals faults on nodes when they expire, and tells the wire about containers that
// are restarted, recreated, scaled or connected to other networks, whoever does it, so that a link fault always affects the node that it names.
// It also ends the faults of nodes that something else has revived.
//
// Only one process at a time keeps a lab. Keep returns immediately if another one does.
func (l *Lab) Keep(ctx context.Context) error {
	for {
		held, err := lock.Try(l.options.LockDir, l.keeperKey())
		if err != nil || held == nil {
			return err
		}
		err = l.keep(ctx)
		if err = errors.Join(err, held.Release()); err != nil {
			return err
		}
		// A fault may have been injected after the last check by a process whose own keeper found the lock taken.
		if records, err := l.faults.Records(ctx); err != nil || len(records) == 0 {
			return err
		}
	}
}

func (l *Lab) keeperKey() string { return l.options.Address + " " + l.Project + " keeper" }

// unlessKept starts a keeper for a fault that is in the journal. If the lab has a keeper, that one will find the fault.
func (l *Lab) unlessKept(start func() error) error {
	if kept, _, _ := lock.Look(l.options.LockDir, l.keeperKey()); kept {
		return nil
	}
	return start()
}

func (l *Lab) keep(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	events, failed := l.engine.Events(ctx, l.Project)
	if err := l.configure(ctx); err != nil { // changes before the first event
		return err
	}
	var settled <-chan time.Time
	for {
		_, next, err := l.faults.HealOverdue(ctx)
		if err != nil {
			return err
		}
		records, err := l.faults.Records(ctx)
		if err != nil || len(records) == 0 {
			return err
		}
		pause := keepInterval
		if next != nil {
			pause = min(max(time.Until(*next), minKeepPause), keepInterval)
		}
		due := time.After(pause)
		for waiting := true; waiting; {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-due:
				waiting = false
			case event, open := <-events:
				if !open {
					return errors.Join(fmt.Errorf("the engine's events of %s ended", l.Project), <-failed)
				}
				if moves(event) || event.Action == "unpause" {
					settled = time.After(settleTime)
					err = l.configure(ctx)
				}
			case <-settled:
				settled = nil
				waiting = false // a node may have outlived its fault
				err = l.configure(ctx)
			}
			if err != nil {
				return err
			}
		}
	}
}

// moves reports whether containers may have other addresses after an event.
func moves(e engine.Event) bool {
	switch e.Action {
	case "start", "die", "destroy", "connect", "disconnect", "rename":
		return e.Kind == engine.KindContainer || e.Kind == engine.KindNetwork
	}
	return false
}

// RestoreWire starts the lab's wire helper again if it has ended, so that its faults can be healed. It returns engine.ErrNotFound if the lab
// has no wire helper any more. While another process is changing the lab, it does nothing.
func (l *Lab) RestoreWire(ctx context.Context) error {
	held, err := lock.Try(l.options.LockDir, l.options.Address+" "+l.Project)
	if err != nil || held == nil {
		return err
	}
	defer held.Release() //nolint:errcheck // the lock is released when the process ends
	state, err := l.engine.State(ctx, l.Project)
	if err != nil {
		return err
	}
	for _, c := range state.Containers {
		if c.Helper() == engine.HelperWire {
			if c.Running() {
				return nil
			}
			return l.engine.StartContainer(ctx, c.ID)
		}
	}
	return fmt.Errorf("the wire helper of %s was removed: %w", l.Project, errors.Join(engine.ErrNotFound, helper.ErrAbsent))
}
