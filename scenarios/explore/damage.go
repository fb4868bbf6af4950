package explore

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// down returns the nodes that ran in the healthy lab, and that have exited or are no longer ready in a Snapshot.
func (e *explorer) down(s telemetry.Snapshot) []Damage {
	var all []Damage
	for _, was := range e.healthy.Nodes {
		is, exists := nodeOf(s, was.Name)
		switch {
		case !exists, !isTarget(was), is.Health == telemetry.HealthCompleted, e.periodic[was.Name]:
		case is.Phase != engine.PhaseRunning && is.Phase != engine.PhasePaused, is.Health == telemetry.HealthDown:
			all = append(all, Damage{Node: is.Name, Kind: Exited, ExitCode: is.ExitCode})
		case was.Health == telemetry.HealthReady && is.Health != telemetry.HealthReady:
			all = append(all, Damage{Node: is.Name, Kind: Unhealthy})
		}
	}
	return all
}

// exits returns the exit codes of each node that has exited in the Snapshots. A quick restart is only visible in the events.
func exits(snapshots []telemetry.Snapshot) map[string][]int {
	codes := map[string][]int{}
	for _, s := range snapshots {
		for _, event := range s.Events {
			if event.ExitCode != nil {
				codes[event.Node] = append(codes[event.Node], *event.ExitCode)
			}
		}
	}
	return codes
}

// damage returns the nodes that are down at the end of a trial's Snapshots, or have restarted in them.
func (e *explorer) damage(t Trial, snapshots []telemetry.Snapshot) []Damage {
	all, codes := e.down(e.watcher.Last()), exits(snapshots)
	for _, n := range e.healthy.Nodes {
		own := codes[n.Name]
		isHit := slices.Contains(t.nodes(), n.Name) || slices.Contains(t.nodes(), n.NetworkOf)
		killed := isHit && fault.TraitsOfWords(t.Fault).EndsProcess
		if killed && len(own) > 0 {
			own = own[1:]
		}
		is, _ := nodeOf(e.watcher.Last(), n.Name)
		if len(own) == 0 || !isTarget(n) || e.periodic[n.Name] || is.Health == telemetry.HealthCompleted {
			continue
		}
		if i := slices.IndexFunc(all, func(d Damage) bool { return d.Node == n.Name }); i < 0 {
			all = append(all, Damage{Node: n.Name, Kind: Restarted, ExitCode: &own[0]})
		} else if all[i].Kind == Exited && all[i].ExitCode == nil {
			all[i].ExitCode = &own[0]
		}
	}
	return all
}

// lasting reports whether the damage remains until the node is repaired.
func (d Damage) lasting() bool { return d.Kind != Restarted }

// crash reports whether the node has exited with an error.
func (d Damage) crash() bool { return d.ExitCode != nil && *d.ExitCode != 0 }
