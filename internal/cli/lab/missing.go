package lab

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// compareWith adds to a status what its lab lacks: declared nodes, their networks, or a running wire.
func (s *labStatus) compareWith(declared diagram.Declaration, containers []engine.Container) {
	var existing []telemetry.Node
	for _, c := range containers {
		n := telemetry.Node{Service: c.Service, Number: c.Number, Phase: c.Phase, NetworkOf: c.NetworkOf}
		if addresses := c.AllAddresses(); len(addresses) > 0 {
			n.Address = addresses[0].String()
		}
		existing = append(existing, n)
		for i, row := range s.Nodes {
			if row.ID == c.ID && declared.Offline(n) {
				n.Name, n.Health = row.Name, telemetry.HealthOffline
				s.Nodes[i].Health, s.Nodes[i].Problem = n.Health, "it is on no network"
				s.lacks(n)
			}
		}
		if c.Helper() == engine.HelperWire && c.Phase != engine.PhaseRunning {
			s.Problems = append(s.Problems, fmt.Sprintf("links are not measured, because the wire is down; "+
				"`%s` restarts it", diagram.RestoreWire(s.Name, s.Attached || s.takenOver)))
		}
	}
	if missing := declared.Missing(existing); missing != nil {
		for _, n := range missing.Nodes {
			s.Missing = append(s.Missing, n.Name)
			s.lacks(n)
		}
	}
}

func (s *labStatus) lacks(n telemetry.Node) {
	s.Ready = false
	s.Problems = append(s.Problems, fmt.Sprintf("%s is %s; %s", n.Name, n.Health, s.restoreAdvice(n)))
}

func (s *labStatus) restoreAdvice(n telemetry.Node) string {
	if s.Attached || s.takenOver {
		return fmt.Sprintf("in the project's folder, `%s` restores it", diagram.Restore(s.Name, true, n))
	}

	return fmt.Sprintf("`%s` restores it", diagram.Restore(s.Name, false, n))
}

// explainMissing replaces the error about an unknown name if a lab declares that node, but has no container for it.
func explainMissing(ctx context.Context, ws *workspace.Workspace, project string, names []string, unknown error) error {
	lab, err := ws.Find(ctx, project)
	if err != nil {
		return unknown
	}
	files, _ := ws.Definition(ctx, lab) // without them, nothing is known to be missing
	s := labStatus{Name: lab.Name, Attached: lab.Attached()}
	s.compareWith(diagram.Declare(files), lab.State.Containers)
	for _, name := range names {
		if slices.Contains(s.Missing, name) {
			missing := fmt.Errorf("the container of %s is missing: %w", name, engine.ErrNotFound)
			return hint.Wrap(missing, "ddsctl lab apply %s", lab.Name)
		}
	}
	return unknown
}
