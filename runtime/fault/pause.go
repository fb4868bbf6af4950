package fault

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// pause freezes all processes of a node. It does not respond, and does not notice that time passes.
type pause struct{}

func (pause) Help() Help {
	return Help{Name: kindPause, On: OnNodes, Summary: "freeze a node: it does not respond, but its connections stay open", Example: "pause redis-2 --for 5s"}
}

func (pause) Traits() Traits {
	return Traits{Freezes: true, Effect: "NODE is frozen", Participle: "paused", Verb: "froze"}
}

func (pause) Before(node engine.Detail, _ Params, standing []Standing) (Before, error) {
	if node.Phase == engine.PhasePaused {
		return Before{}, hint.Wrap(fmt.Errorf("pause: the node is already paused"), "check `ddsctl fault list`")
	}
	return lived(node, standing), alive(kindPause, node)
}

func (pause) Apply(ctx context.Context, e Engine, node engine.Detail, _ Params, _ Before, _ []Standing) error {
	return e.PauseContainer(ctx, node.ID)
}

func (pause) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	return settle(ctx, e, node, before, standing)
}

func (pause) Holds(node engine.Detail, _ Params, _ Before) wire.Verdict {
	if node.Phase == engine.PhasePaused {
		return wire.Yes
	}
	return wire.No
}
