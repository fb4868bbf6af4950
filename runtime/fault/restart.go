package fault

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// restart stops a node and starts it again immediately. It stays in the list of faults for a moment, so that it can be
// seen. A node that is stopped already is only started.
type restart struct{}

// restartShown is how long a restart stays in the list of faults.
const restartShown = 2 * time.Second

func (restart) Help() Help {
	return Help{Name: kindRestart, On: OnNodes, Summary: "stop a node and start it again immediately",
		Params:  []Param{{Name: "grace", Usage: "how long it may take to stop", Default: "1s"}},
		Example: "restart redis-2"}
}

func (restart) Traits() Traits {
	return Traits{Instant: true, EndsProcess: true, Graceful: true, Effect: "NODE restarts", Participle: "restarted"}
}

func (restart) grace(p Params) (time.Duration, error) { return p.duration("grace", time.Second) }

func (r restart) validate(p Params) error {
	_, err := r.grace(p)
	return err
}

func (restart) Before(node engine.Detail, _ Params, standing []Standing) (Before, error) {
	before := lived(node, standing)
	before.Started = node.Started
	return before, nil
}

func (r restart) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, _ Before, _ []Standing) error {
	grace, err := r.grace(p)
	if err != nil {
		return err
	}
	if !node.Running() {
		return e.StartContainer(ctx, node.ID)
	}
	if err := thaw(ctx, e, node); err != nil {
		return err
	}
	return e.RestartContainer(ctx, node.ID, &grace)
}

func (restart) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	return settle(ctx, e, node, before, standing)
}

// Holds reports whether the node was started again since the fault was injected.
func (restart) Holds(node engine.Detail, _ Params, before Before) wire.Verdict {
	if node.Started.After(before.Started) {
		return wire.Yes
	}
	return wire.No
}
