package fault

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindClock = "clock"

// maxOffset limits --offset. Programs that store the time in 32 bits fail in 2038.
const maxOffset = 10 * 365 * 24 * time.Hour

// clock shifts the wall clock of a node's processes. A program beside the node changes how they read it.
type clock struct{ companion }

var clockRole = companion{role: "clock", capabilities: []string{capPtrace}}

func (clock) Help() Help {
	return Help{Name: kindClock, On: OnNodes, Summary: "shift the wall clock of a node's processes",
		Params:  []Param{{Name: "offset", Usage: "how far it is ahead, such as 300ms, or behind, such as -2h", Required: true}},
		Presets: [][]string{{"--offset", "1h"}, {"--offset", "-1h"}, {"--offset", "500ms"}},
		Example: "clock etcd-1 --offset -2h --for 30s"}
}

func (clock) Traits() Traits { return Traits{Traces: true, Effect: "the clock of NODE is wrong"} }

// words returns the arguments that describe the fault.
func (clock) words(p Params) ([]string, error) {
	offset, err := time.ParseDuration(p["offset"])
	if err != nil || offset == 0 {
		return nil, p.wrong("offset", "a duration such as -2h or 300ms")
	}
	if offset.Abs() > maxOffset {
		return nil, fmt.Errorf("clock: offset %s is longer than 10 years", p["offset"])
	}
	return []string{"--offset", offset.String()}, nil
}

func (c clock) validate(p Params) error {
	_, err := c.words(p)
	return err
}

func (clock) Before(node engine.Detail, _ Params, standing []Standing) (Before, error) {
	if len(of(kindIO, standing)) > 0 {
		return Before{}, errFollowed(kindClock, kindIO)
	}
	return clockRole.before(kindClock, node, standing)
}

func (c clock) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, _ []Standing) error {
	words, err := c.words(p)
	if err != nil {
		return err
	}
	return clockRole.start(ctx, e, node, before.For, words)
}

// observe looks at the clocks of the node's programs.
func (c clock) observe(ctx context.Context, e Engine, node engine.Detail, p Params, _ Before) wire.Verdict {
	words, err := c.words(p)
	if err != nil {
		return wire.Unknown
	}
	return clockRole.observe(ctx, e, node, 0, words)
}
