package fault

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// kill ends a node's first process with a signal, without a chance to shut down cleanly. Healing starts the node again,
// unless its restart policy was allowed to, and has done so.
type kill struct{}

func (kill) Help() Help {
	return Help{Name: kindKill, On: OnNodes, Summary: "kill a node; healing starts it again",
		Params: []Param{{Name: "signal", Usage: "signal to send, such as SIGTERM", Default: "SIGKILL"},
			{Name: "restart", Usage: "what starts the node again: heal, or policy for the container's own restart policy", Default: restartByHealing}},
		Example: "kill redis-2 --for 10s"}
}

func (kill) Traits() Traits {
	return Traits{EndsProcess: true, Effect: "NODE is down", Participle: "killed", Verb: "died"}
}

func (kill) validate(p Params) error {
	switch {
	case !byPolicy(p) && cmp.Or(p["restart"], restartByHealing) != restartByHealing:
		return p.wrong("restart", restartByHealing+" or "+restartByPolicy)
	case byPolicy(p) && cmp.Or(p["signal"], "SIGKILL") != "SIGKILL":
		return errors.New("kill --restart policy always sends SIGKILL: omit --signal")
	}
	return nil
}

func (kill) Before(node engine.Detail, p Params, standing []Standing) (Before, error) {
	before := lived(node, standing)
	if err := alive(kindKill, node); err != nil || !byPolicy(p) {
		return before, err
	}
	before.Started = node.Started
	return before, mayCrash(node, standing)
}

func (kill) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, _ Before, _ []Standing) error {
	if err := thaw(ctx, e, node); err != nil {
		return err
	}
	if byPolicy(p) {
		return crash(ctx, e, node)
	}
	signal := cmp.Or(p["signal"], "SIGKILL")
	if err := e.KillContainer(ctx, node.ID, signal); err != nil {
		return err
	}
	return ended(ctx, e, node, signal)
}

func (kill) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	return settle(ctx, e, node, before, standing)
}

func (kill) Holds(node engine.Detail, p Params, before Before) wire.Verdict {
	if byPolicy(p) && crashed(node, before.Started) {
		return wire.Yes
	}
	return downHolds(node)
}
