package fault

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// endOutlived ends faults on the nodes that have outlived them, whoever has started, resumed or replaced these nodes.
// It takes the lock only if there is such a node.
func (i *Injector) endOutlived(ctx context.Context) error {
	records, err := i.wire.Records(ctx)
	if err != nil {
		return err
	}

	isStale := func(r wire.Record) bool {
		kind, u, ok := onNodes(r)
		return ok && slices.ContainsFunc(u.Nodes, func(n undoNode) bool { return i.hasOutlived(ctx, kind, u, n) })
	}
	if !slices.ContainsFunc(records, isStale) {
		return nil
	}

	release, err := i.lock(ctx)
	if err != nil {
		return err
	}
	defer release()

	return i.endOutlivedLocked(ctx)
}

// endOutlivedLocked is endOutlived for a caller that holds the lock.
func (i *Injector) endOutlivedLocked(ctx context.Context) error {
	records, err := i.wire.Records(ctx)
	for _, r := range records {
		err = errors.Join(err, i.narrow(ctx, r, records))
	}

	return err
}

// narrow removes the nodes that have outlived a fault from its record, and the record if no node is left.
func (i *Injector) narrow(ctx context.Context, r wire.Record, all []wire.Record) error {
	kind, u, ok := onNodes(r)
	if !ok {
		return nil
	}

	var affected []undoNode
	var names []string
	for _, n := range u.Nodes {
		if i.hasOutlived(ctx, kind, u, n) && i.cleanUp(ctx, kind, u.Params, n, standing(all, n.ID, r.ID)) == nil {
			continue
		}
		affected = append(affected, n)
		names = append(names, n.Name)
	}

	switch len(affected) {
	case len(u.Nodes):
		return nil
	case 0:
		return i.wire.Delete(ctx, r.ID)
	}

	u.Nodes = affected
	r.Nodes = names
	r.Target = strings.Join(names, ",")
	r.Undo = u.encode()
	_, err := i.wire.Put(ctx, r)

	return err
}

// hasOutlived reports whether a node's container is gone, or runs again without the fault.
func (i *Injector) hasOutlived(ctx context.Context, kind NodeKind, u undo, n undoNode) bool {
	node, err := i.detail(ctx, n.ID)
	if err != nil {
		return errors.Is(err, engine.ErrNotFound)
	}
	if node.Phase != engine.PhaseRunning || kind.Holds(node, u.Params, n.Before) != wire.No {
		return false
	}

	// A fault is recorded before it is applied, so it must have had its effect once.
	wasDown := kind.Traits().Halts() && u.Verified == wire.Yes
	restarted := !n.Before.Started.IsZero() && node.Started.After(n.Before.Started)

	return (wasDown || restarted) && !i.hasStrandedSidecar(ctx, node, n.Sharing)
}

// hasStrandedSidecar reports whether a container still lacks the namespaces that it lost with the node. The fault then
// stays, because healing repairs that.
func (i *Injector) hasStrandedSidecar(ctx context.Context, node engine.Detail, sharing []string) bool {
	return slices.ContainsFunc(sharing, func(id string) bool {
		sidecar, err := i.engine.Detail(ctx, id)
		return err == nil && sidecar.Started.Before(node.Started)
	})
}

// cleanUp removes what an outlived fault has left in its node, such as a copied program.
func (i *Injector) cleanUp(ctx context.Context, kind NodeKind, p Params, n undoNode, others []Standing) error {
	node, err := i.detail(ctx, n.ID)
	switch {
	case kind.Traits().Halts(), errors.Is(err, engine.ErrNotFound):
		return nil
	case err != nil:
		return err
	}

	return kind.Undo(ctx, i.engine, node, p, n.Before, others)
}
