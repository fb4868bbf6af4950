package launch

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const (
	// drainLimit is how long the busy connections of an attached project are awaited.
	drainLimit = 30 * time.Second
	// drainMargin is the further time after which a wire that has not finished is removed anyway.
	drainMargin = 10 * time.Second
)

// drain takes the wire out of the connections of an attached project, which outlives it. It returns a warning for each
// connection that was reset. A wire that is not running has no connections, and one that fails is removed anyway.
func (l *Launcher) drain(ctx context.Context, project string, show Show) (warnings []string) {
	ctx, cancel := context.WithTimeout(ctx, drainLimit+drainMargin)
	defer cancel()
	state, err := l.engine.State(ctx, project)
	if err != nil || !state.Attached() {
		return nil
	}
	client, err := helper.DialIn(ctx, l.engine, state, project, engine.HelperWire)
	if err != nil {
		return nil
	}
	defer func() { _ = client.Close() }()
	for item, err := range client.Stream(ctx, wire.MethodDrain, wire.DrainAsk{Limit: drainLimit}) {
		var e wire.DrainEvent
		if err != nil || json.Unmarshal(item, &e) != nil {
			break
		}
		if e.Fate != wire.Awaited {
			warnings = append(warnings, describeReset(e))
		} else if show.Step != nil {
			text := fmt.Sprintf("waiting up to %s for the busy connection %s", drainLimit, e.Connection())
			show.Step(lifecycle.Progress{
				Time: time.Now(), Step: -1, Object: project, State: lifecycle.StepWaiting, Text: text,
			})
		}
	}
	return warnings
}

func describeReset(e wire.DrainEvent) string {
	why := "a fault had changed its data, so it could not go on without ddsctl"
	if e.Fate == wire.ResetBusy {
		why = fmt.Sprintf("it was still busy after %s", drainLimit)
	}
	return fmt.Sprintf("reset the connection %s: %s", e.Connection(), why)
}
