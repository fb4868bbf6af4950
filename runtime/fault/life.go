package fault

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// The kinds that affect whether a node is running. They are undone together: a node runs again when none of them is
// active.
const (
	kindKill    = "kill"
	kindStop    = "stop"
	kindRestart = "restart"
	kindPause   = "pause"
)

// lived returns whether the node was running or paused before any of these faults. The oldest active fault has recorded
// it.
func lived(node engine.Detail, standing []Standing) Before {
	for _, s := range standing {
		t := TraitsOf(s.Kind)
		if t.Instant && !s.Before.Running {
			continue // it has started a stopped node, which now counts as running
		}
		if t.EndsProcess || t.Freezes {
			return Before{Running: s.Before.Running, Paused: s.Before.Paused}
		}
	}
	return Before{Running: node.Running(), Paused: node.Phase == engine.PhasePaused}
}

// alive returns an error if the node is not running.
func alive(kind string, node engine.Detail) error {
	if node.Running() {
		return nil
	}
	return hint.Wrap(fmt.Errorf("%s: the node is already %s", kind, node.Phase),
		"check `ddsctl fault list` and `ddsctl lab status`; `ddsctl lab apply %s` starts it", node.Project)
}

// settle restores whether a node is running or paused, as far as the other active faults allow.
func settle(ctx context.Context, e Engine, node engine.Detail, before Before, standing []Standing) error {
	down, paused := keptDown(standing), before.Paused || len(of(kindPause, standing)) > 0
	switch {
	case down, !before.Running:
		return nil // unchanged until the other fault is healed
	case !node.Running():
		if err := e.StartContainer(ctx, node.ID); err != nil {
			return err
		}
		if paused {
			return e.PauseContainer(ctx, node.ID)
		}
		return nil
	case node.Phase == engine.PhasePaused && !paused:
		return ignoreConflict(e.UnpauseContainer(ctx, node.ID))
	case node.Phase != engine.PhasePaused && paused:
		return ignoreConflict(e.PauseContainer(ctx, node.ID))
	}
	return nil
}

// ignoreConflict ignores the error if another process has already made the change.
func ignoreConflict(err error) error {
	if errors.Is(err, engine.ErrConflict) {
		return nil
	}
	return err
}

// thaw resumes a paused node, so that it can be stopped.
func thaw(ctx context.Context, e Engine, node engine.Detail) error {
	if node.Phase != engine.PhasePaused {
		return nil
	}
	return ignoreConflict(e.UnpauseContainer(ctx, node.ID))
}

// endTimeout is how long a node may take to end after a signal.
const endTimeout = 10 * time.Second

// ended waits until a node has stopped.
func ended(ctx context.Context, e Engine, node engine.Detail, what string) error {
	waiting, cancel := context.WithTimeout(ctx, endTimeout)
	defer cancel()
	_, err := e.WaitContainer(waiting, node.ID)
	if err != nil && waiting.Err() != nil && ctx.Err() == nil {
		return hint.Wrap(fmt.Errorf("it is still running %v after %s", endTimeout, what), "a process cannot ignore SIGKILL: omit --signal")
	}
	return err
}

func downHolds(node engine.Detail) wire.Verdict {
	if node.Running() {
		return wire.No
	}
	return wire.Yes
}
