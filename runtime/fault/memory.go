package fault

import (
	"context"
	"fmt"

	"github.com/docker/go-units"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindMemory = "memory"

// minMemory is the minimum limit that engines accept.
const minMemory = 6 << 20

const noSwap int64 = 0

// memory limits a node's memory, and allows no swap, where its processes would survive. If there are several such
// faults, the tightest limit applies.
type memory struct{}

func (memory) Help() Help {
	return Help{Name: kindMemory, On: OnNodes, Summary: "limit a node's memory; the kernel kills processes that need more",
		Params:  []Param{{Name: "limit", Usage: "maximum memory, such as 32m", Required: true}},
		Presets: [][]string{{"--limit", "32m"}},
		Example: "memory redis-2 --limit 16m --for 20s"}
}

func (memory) Traits() Traits { return Traits{Limits: Memory, Effect: "NODE has less memory"} }

func (memory) validate(p Params) error {
	limit, err := p.bytes("limit", 0)
	if err == nil && limit < minMemory {
		err = fmt.Errorf("limit %q is below %d MiB, the minimum that engines accept", p["limit"], minMemory>>20)
	}
	return err
}

func (memory) Before(node engine.Detail, p Params, standing []Standing) (Before, error) {
	before := Before{Memory: node.MemoryBytes, Swap: node.SwapBytes, OOMKilled: node.OOMKilled, Started: node.Started}
	if others := of(kindMemory, standing); len(others) > 0 {
		before.Memory, before.Swap = others[0].Before.Memory, others[0].Before.Swap
	}
	if limit, err := p.bytes("limit", 0); err == nil && before.Memory > 0 && limit >= before.Memory {
		return before, hint.Wrap(fmt.Errorf("memory: the node is already limited to %s, so a limit of %s would change nothing",
			units.BytesSize(float64(before.Memory)), p["limit"]), "use a lower value for --limit")
	}
	return before, alive(kindMemory, node)
}

func (memory) limit(before Before, all []Standing) int64 {
	limit := before.Memory
	for _, s := range all {
		if n, err := s.Params.bytes("limit", 0); s.Kind == kindMemory && err == nil && n > 0 && (limit == 0 || n < limit) {
			limit = n
		}
	}
	return limit
}

func (m memory) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, standing []Standing) error {
	limit := m.limit(before, append(standing, Standing{Kind: kindMemory, Params: p}))
	err := e.UpdateContainer(ctx, node.ID, engine.Resources{MemoryBytes: &limit, SwapBytes: new(noSwap)})
	if err != nil {
		return hint.Wrap(err, "some kernels refuse a limit below the current usage: choose a higher one than `ddsctl lab watch` shows")
	}
	return nil
}

func (m memory) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	limit, swap := m.limit(before, standing), before.Swap
	if len(of(kindMemory, standing)) > 0 {
		swap = noSwap
	}
	if limit == node.MemoryBytes { // Apply has failed, or a tighter fault remains
		return nil
	}
	return e.UpdateContainer(ctx, node.ID, engine.Resources{MemoryBytes: &limit, SwapBytes: &swap})
}

// Holds waits for the kernel to kill a process: until then, the node has not needed more than the limit.
func (memory) Holds(node engine.Detail, p Params, before Before) wire.Verdict {
	if limit, err := p.bytes("limit", 0); err != nil || node.MemoryBytes == 0 || node.MemoryBytes > limit {
		return wire.No
	}
	killedEarlier := before.OOMKilled && node.Started.Equal(before.Started)
	if node.OOMKilled && !killedEarlier {
		return wire.Yes
	}
	return wire.Unknown
}
