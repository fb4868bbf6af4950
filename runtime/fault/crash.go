package fault

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// The values of kill's parameter restart: who starts the node again.
const (
	restartByHealing = "heal"
	restartByPolicy  = "policy"
)

// crashRole kills a node without the engine. An engine takes every kill that it carries out for the user's wish, and then
// ignores the container's restart policy.
var crashRole = companion{role: "crash", capabilities: []string{capPtrace}}

// byPolicy reports whether a kill leaves the restart to the container's policy.
func byPolicy(p Params) bool { return p["restart"] == restartByPolicy }

// mayCrash returns an error if crashRole cannot reach the node's first process.
func mayCrash(node engine.Detail, standing []Standing) error {
	if node.PidMode != "" {
		return hint.Wrap(errors.New("kill --restart policy: the node shares the processes of another container or of the host"), "omit --restart")
	}
	if i := slices.IndexFunc(standing, func(s Standing) bool { return TraitsOf(s.Kind).Traces }); i >= 0 {
		return hint.Wrap(fmt.Errorf("kill --restart policy: the fault %s controls the node's programs", standing[i].Kind), "heal it first: `ddsctl fault list` shows its ID")
	}
	return nil
}

// crash kills a node, and waits until the engine has noticed it.
func crash(ctx context.Context, e Engine, node engine.Detail) error {
	const pause = 50 * time.Millisecond
	if err := crashRole.start(ctx, e, node, 0, nil); err != nil {
		return err
	}
	for deadline := time.Now().Add(endTimeout); time.Now().Before(deadline); {
		now, err := e.Detail(ctx, node.ID)
		if err != nil || crashed(now, node.Started) {
			return err
		}
		if err := stoppable.Sleep(ctx, pause); err != nil {
			return err
		}
	}
	return hint.Wrap(fmt.Errorf("it is still running %v after the kill", endTimeout), "omit --restart, so that the engine kills it")
}

// crashed reports whether a node has ended since the given start.
func crashed(node engine.Detail, started time.Time) bool {
	return !node.Running() || node.Phase == engine.PhaseRestarting || node.Started.After(started)
}
