package workspace

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

func isJournal(v engine.Volume) bool { return v.Key == helper.JournalVolume }

// lostWire reports whether another tool has removed the wire of a lab that ddsctl started. Its journal is still there.
// That is also true after --no-wire, but then the client has the wire's label.
func (l Lab) lostWire() bool {
	if !l.Exists() || l.Attached() || l.TakenOver() || l.HasHelper(engine.HelperWire) {
		return false
	}

	standsIn := func(c engine.Container) bool { return c.Labels[engine.LabelAsked] != "" }
	return slices.ContainsFunc(l.State.Volumes, isJournal) && !slices.ContainsFunc(l.State.Containers, standsIn)
}

// RestoreWire brings back the wire of a running lab if it was killed or removed, so that the faults in its journal can
// be healed. It changes no node.
func (ws *Workspace) RestoreWire(ctx context.Context, l Lab) error {
	wire, _ := helper.Find(l.State, engine.HelperWire)
	var err error
	switch {
	case ws.InCluster():
	case wire.Phase == engine.PhaseExited:
		err = ws.client.StartContainer(ctx, wire.ID)
	case l.lostWire():
		r := l.Again()
		r.Scale, r.Quiet = map[string]int{helper.WireService: 1}, true
		_, err = ws.Ensure(ctx, r)
	case wire.ID == "" && l.hasJournal():
		return ws.attachWire(ctx, l)
	}

	if err != nil {
		return fmt.Errorf("restart the wire, which has the list of faults: %w", err)
	}
	return nil
}
