package fault

import (
	"context"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// baseliner is an observer that compares a counter with its value before the fault.
type baseliner interface {
	baseline(ctx context.Context, e Engine, n *undoNode)
}

// takeBaselines reads the counters of all nodes at the same time, because an engine may take a second to answer.
func (i *Injector) takeBaselines(ctx context.Context, kind NodeKind, nodes []undoNode) {
	b, ok := kind.(baseliner)
	if !ok {
		return
	}
	var looks sync.WaitGroup
	for n := range nodes {
		looks.Go(func() { b.baseline(ctx, i.engine, &nodes[n]) })
	}
	looks.Wait()
}

// observer is a NodeKind that has to look into the node to find out whether it is in effect.
type observer interface {
	observe(ctx context.Context, e Engine, node engine.Detail, p Params, before Before) wire.Verdict
}

// verify reports whether the fault has an effect on all its nodes. It looks at all of them at the same time, because a
// look into a node takes a moment.
func (i *Injector) verify(ctx context.Context, kind NodeKind, u undo) wire.Verdict {
	found := make([]wire.Verdict, len(u.Nodes))
	var looks sync.WaitGroup
	for n, node := range u.Nodes {
		looks.Go(func() { found[n] = i.verifyNode(ctx, kind, u.Params, node) })
	}
	looks.Wait()
	switch {
	case slices.Contains(found, wire.No):
		return wire.No
	case slices.Contains(found, wire.Unknown):
		return wire.Unknown
	}
	return wire.Yes
}

func (i *Injector) verifyNode(ctx context.Context, kind NodeKind, p Params, n undoNode) wire.Verdict {
	detail, err := i.detail(ctx, n.ID)
	if err != nil {
		return wire.Unknown
	}
	found := kind.Holds(detail, p, n.Before)
	if o, ok := kind.(observer); ok && found == wire.Unknown {
		return o.observe(ctx, i.engine, detail, p, n.Before)
	}
	return found
}
