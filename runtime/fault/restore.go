package fault

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// sharing returns the IDs of running containers that use a namespace of the container with the given ID. In a
// cluster there are none, because the namespaces belong to the Pod.
func sharing(state engine.State, id string) []string {
	var ids []string
	for _, c := range state.Containers {
		if c.Running() && c.Machine == "" && (c.NetworkOf == id || strings.Contains(c.Labels[plan.LabelShares], "="+id)) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// shared reports whether other containers use a namespace of one of the nodes.
func (u undo) shared() bool {
	return slices.ContainsFunc(u.Nodes, func(n undoNode) bool { return len(n.Sharing) > 0 })
}

// rejoinGrace is the grace period for restarting a container that lost its namespace. It has lost its connections already.
const rejoinGrace = time.Second

// restore does the part of healing that is the same for every kind of fault. A node that ended because of the fault is started again, for
// example after it was killed because it ran out of memory. When a node starts, its namespaces are new ones, so the containers that shared the
// old ones are restarted too.
func (i *Injector) restore(ctx context.Context, n undoNode, others []Standing) error {
	node, err := i.engine.Detail(ctx, n.ID)
	if err != nil {
		return err
	}
	if n.Before.Running && !node.Running() && node.ExitCode != 0 && !keptDown(others) {
		if err := i.engine.StartContainer(ctx, n.ID); err != nil {
			return err
		}
		if node, err = i.engine.Detail(ctx, n.ID); err != nil {
			return err
		}
	}
	if !node.Running() {
		return nil // the containers that share its namespaces follow when it runs again
	}
	for _, id := range n.Sharing {
		other, err := i.engine.Detail(ctx, id)
		switch {
		case errors.Is(err, engine.ErrNotFound):
			continue
		case err != nil:
			return err
		case !other.Running():
			err = i.engine.StartContainer(ctx, id)
		case other.Started.Before(node.Started):
			grace := rejoinGrace
			err = i.engine.RestartContainer(ctx, id, &grace)
		}
		if err != nil {
			return fmt.Errorf("restart %s, which shares a namespace of %s: %w", other.Name, n.Name, err)
		}
	}
	return nil
}

// keptDown reports whether one of the faults requires the node to be stopped.
func keptDown(faults []Standing) bool {
	return slices.ContainsFunc(faults, func(s Standing) bool {
		return TraitsOf(s.Kind).KeepsDown() && !byPolicy(s.Params)
	})
}
