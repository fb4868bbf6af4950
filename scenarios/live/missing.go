package live

import (
	"context"
	"iter"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// watch yields the lab's Snapshots, with the nodes that are missing or offline according to its files.
func (l *Lab) watch(ctx context.Context, options collect.Options) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		declared := diagram.Declare(l.Definition)
		var before []telemetry.Node
		sameContainer := func(a, b telemetry.Node) bool { return a.ID == b.ID }
		for s, err := range collect.Watch(ctx, l.engine, options) {
			// A service may have left the files on purpose. Those of an attached project count as they were at the
			// start, because its definition has only the services that have a container.
			changed := !slices.EqualFunc(before, s.Nodes, sameContainer)
			if changed && !l.attached && declared.Missing(s.Nodes) != nil {
				declared = l.declaredNow(ctx, declared)
			}
			before = s.Nodes
			s.Attached, s.Missing = l.attached, declared.Missing(s.Nodes)
			for i, n := range s.Nodes {
				if declared.Offline(n) {
					s.Nodes[i].Health = telemetry.HealthOffline
				}
			}
			if !yield(l.filtered(ctx, s), err) {
				return
			}
		}
	}
}

// declaredNow reads the lab's files again. If that fails, it returns what they declared before.
func (l *Lab) declaredNow(ctx context.Context, before diagram.Declaration) diagram.Declaration {
	state, err := l.State(ctx)
	if err != nil {
		return before
	}
	lab, err := l.options.Definition(ctx, l.Project, state)
	if err != nil {
		return before
	}
	return diagram.Declare(lab)
}
