package pane

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Notices draws in one line what the top line and the boxes leave unsaid: why the selected node has its mark, faults
// that miss their aim, nodes in trouble that no fault explains, and what is not measured. It tells how to restore a
// node if the Snapshot names its project.
func Notices(r cell.Region, d Data, selected string) {
	var all [][]piece
	if reason := d.Strains[selected].Reason; reason != "" {
		all = append(all, []piece{say(cell.Plain, reason)})
	}
	for _, f := range d.Snapshot.Faults {
		if len(faultRemarks(f, d.Now)) > 0 {
			all = append(all, FaultWords(f, d.Now))
		}
	}
	all = slices.Concat(all, troubles(d), blindSpots(d))

	x := 1
	for i, pieces := range all {
		pieces = slices.Concat([]piece{say(cell.Plain, " ")}, pieces, []piece{say(cell.Plain, " ")})
		w := 0
		for _, p := range pieces {
			w += cell.Width(p.text)
		}
		if x+w > r.W-8 && i > 0 {
			r.Text(x, 0, fmt.Sprintf(" and %d more ", len(all)-i), cell.In(cell.Dim), r.W-x)
			return
		}
		x += words(r, x, 0, pieces...) + 1
	}
}

// blindSpots describes what the dashboard cannot or must not show.
func blindSpots(d Data) (all [][]piece) {
	s := d.Snapshot
	switch {
	case series.Pending(s, "wire"):
		all = append(all, []piece{say(cell.Dim, "faults are not known yet")})
	case series.WireLost(s) && s.Project == "":
		all = append(all, []piece{say(cell.Dim, "links are not measured now")})
	case series.WireLost(s):
		all = append(all, []piece{loud(cell.Warn, "the wire is down"), say(cell.Dim, ", restore it: "),
			say(cell.Plain, diagram.RestoreWire(s.Project, s.Attached))})
	}

	// Without a project, the lab is being changed, and its traffic will be back.
	if state, more := d.withoutTraffic(); len(s.Traffic) == 0 && s.Project != "" && more != "" {
		all = append(all, []piece{say(cell.Dim, state+" ("+more+")")})
	}

	switch {
	case s.FiguresOnly:
		all = append(all, []piece{say(cell.Dim, "on call: faults and marks are hidden")})
	case s.Concealed:
		all = append(all, []piece{say(cell.Dim, "on call: faults are hidden")})
	}
	return all
}

// troubles describes the nodes that need attention although no fault explains it.
func troubles(d Data) [][]piece {
	var bad, strained [][]piece
	for _, n := range d.Snapshot.Nodes {
		state, strain := topology.Of(n), d.Strains[n.Name]
		restore := diagram.Restore(d.Snapshot.Project, d.Snapshot.Attached, n)
		// Any fault counts, because a sidecar dies with its application.
		mayBeFault := len(d.Snapshot.Faults) > 0 || d.Snapshot.Concealed || series.Pending(d.Snapshot, "wire")
		if n.Health == telemetry.HealthDown && mayBeFault {
			restore = ""
		}

		switch {
		case restore != "" && d.Snapshot.Project != "":
			bad = append(bad, []piece{loud(cell.Bad, "✗ "+n.Name+" "), say(cell.Bad, state.Word),
				say(cell.Dim, ", restore it: "), say(cell.Plain, restore)})
		case slices.ContainsFunc(d.Snapshot.Faults, func(f telemetry.Fault) bool { return diagram.Carries(n, f) }):
		case state.Ink == cell.Bad:
			bad = append(bad, []piece{loud(cell.Bad, string(state.Symbol)+" "+n.Name+" "), say(cell.Bad, state.Word)})
		case strain.Cause:
			bad = append(bad, []piece{loud(cell.Bad, "▲ "+n.Name+" "), say(cell.Bad, strain.Text)})
		case strain.Word == string(symptom.Overload) && len(d.Snapshot.Faults) == 0: // nothing else explains the errors
			strained = append(strained, []piece{say(cell.Warn, strain.Reason)})
		}
	}
	return append(bad, strained...)
}
