package fault

import (
	"context"
	"fmt"
	"math"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindCPU = "cpu"

// cpu limits a node's processor time. If there are several such faults, the tightest limit applies.
type cpu struct{}

func (cpu) Help() Help {
	return Help{Name: kindCPU, On: OnNodes, Summary: "limit a node's CPU time",
		Params:  []Param{{Name: "cores", Usage: "number of cores that it may use, such as 0.1", Required: true}},
		Presets: [][]string{{"--cores", "0.1"}, {"--cores", "0.5"}},
		Example: "cpu redis-2 --cores 0.05 --for 20s"}
}

func (cpu) Traits() Traits { return Traits{Limits: CPU, Effect: "NODE has less CPU time"} }

func (cpu) validate(p Params) error {
	_, err := p.cores("cores")
	return err
}

func (cpu) nano(p Params) int64 {
	cores, err := p.cores("cores")
	if err != nil {
		return 0
	}
	return int64(math.Round(cores * 1e9))
}

func (c cpu) Before(node engine.Detail, p Params, standing []Standing) (Before, error) {
	before := Before{NanoCPUs: node.NanoCPUs, Started: node.Started}
	if others := of(kindCPU, standing); len(others) > 0 {
		before.NanoCPUs = others[0].Before.NanoCPUs
	}
	if limit := before.NanoCPUs; limit > 0 && c.nano(p) >= limit {
		return before, hint.Wrap(fmt.Errorf("cpu: the node is already limited to %g cores, so %s cores would change nothing", float64(limit)/1e9, p["cores"]),
			"use a lower value for --cores")
	}
	return before, alive(kindCPU, node)
}

// limit returns the tightest limit of all active faults and the node's own.
func (c cpu) limit(before Before, all []Standing) int64 {
	limit := before.NanoCPUs
	for _, s := range all {
		if n := c.nano(s.Params); s.Kind == kindCPU && n > 0 && (limit == 0 || n < limit) {
			limit = n
		}
	}
	return limit
}

func (c cpu) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, standing []Standing) error {
	limit := c.limit(before, append(standing, Standing{Kind: kindCPU, Params: p}))
	return e.UpdateContainer(ctx, node.ID, engine.Resources{NanoCPUs: &limit})
}

func (c cpu) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	limit := c.limit(before, standing)
	if limit == node.NanoCPUs {
		return nil
	}
	return e.UpdateContainer(ctx, node.ID, engine.Resources{NanoCPUs: &limit})
}

func (c cpu) Holds(node engine.Detail, p Params, _ Before) wire.Verdict {
	if node.NanoCPUs > 0 && node.NanoCPUs <= c.nano(p) {
		return wire.Unknown
	}
	return wire.No
}

// meter is implemented by engines that report what a container uses.
type meter interface {
	Usage(ctx context.Context, id string) (engine.Usage, error)
}

// throttled returns how often a limit has stopped a node since its start, or nil if the engine cannot tell.
func throttled(ctx context.Context, e Engine, id string) *int64 {
	m, ok := e.(meter)
	if !ok {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, observeTimeout)
	defer cancel()
	usage, err := m.Usage(ctx, id)
	if err != nil {
		return nil
	}
	return &usage.Throttled
}

// baseline notes how often earlier limits have stopped the node, because the kernel goes on counting.
func (cpu) baseline(ctx context.Context, e Engine, n *undoNode) {
	n.Before.Throttled = throttled(ctx, e, n.ID)
}

// observe waits for the kernel to stop the node: until then, it has not needed more than the limit.
func (cpu) observe(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before) wire.Verdict {
	earlier := before.Throttled
	if !node.Started.Equal(before.Started) {
		earlier = new(int64) // each start has a new counter
	}
	if now := throttled(ctx, e, node.ID); now != nil && earlier != nil && *now > *earlier {
		return wire.Yes
	}
	return wire.Unknown
}
