package dash

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// farewellTimeout limits how long an engine that does not respond can delay the exit.
const farewellTimeout = 10 * time.Second

// sayActiveFaults names the faults that stay in the labs that the dashboard has shown. It asks the labs, because the
// last Snapshot may be older than the last key.
func (h *dashHome) sayActiveFaults(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, farewellTimeout)
	defer cancel()
	running, _ := h.running(ctx) // the dashboard has already shown that the engine is gone
	for _, lab := range slices.DeleteFunc(running, func(l workspace.Lab) bool { return !h.past.has(l.Name) }) {
		faults, err := h.faults(ctx, lab)
		if err != nil {
			h.ws.Say("faults may still be active; check with: ddsctl fault list %s", lab.Name)
		}
		for _, f := range faults {
			h.ws.Say("still active in %s: %s %s", lab.Name, f.Kind, f.Target)
		}
		if len(faults) > 0 {
			h.ws.Say("to heal the lab, run: ddsctl fault heal %s --all", lab.Name)
		}
	}
}

func (h *dashHome) faults(ctx context.Context, lab workspace.Lab) ([]telemetry.Fault, error) {
	handle, err := h.ws.OpenLive(ctx, lab)
	if err != nil {
		return nil, err
	}
	defer func() { _ = handle.Close() }()
	return handle.Faults(ctx)
}
