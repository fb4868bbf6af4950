package topology

import "github.com/ddsctl/ddsctl/runtime/telemetry"

// A bare picture is drawn from copies that name what they keep, so that a new figure cannot slip into it.

// bare returns a box that knows only the names, states and faults of its nodes.
func (it *item) bare() *item {
	copied := *it
	copied.members, copied.callers = nil, 0
	for _, n := range it.members {
		known := telemetry.Node{
			Name: n.Name, Service: n.Service, Number: n.Number, Kind: n.Kind, Phase: n.Phase, Health: n.Health,
		}
		known.Role = n.label                       // who leads can be the question
		if n.ExitCode != nil && *n.ExitCode == 0 { // it distinguishes exited from down
			known.ExitCode = n.ExitCode
		}
		b := &node{Node: known, present: n.present, outsider: n.outsider, family: n.family, faults: kinds(n.faults)}
		b.label = n.label
		if n.topic != nil {
			b.topic = &topic{name: n.topic.name, published: -1, lag: -1, neutral: true}
		}
		b.severity = b.need()
		copied.members = append(copied.members, b)
	}
	return &copied
}

// bare returns a link that knows only its ends and its faults.
func (l *link) bare() *link { return &link{from: l.from, to: l.to, faults: kinds(l.faults)} }

// kinds returns faults without their amounts.
func kinds(faults []telemetry.Fault) (out []telemetry.Fault) {
	for _, f := range faults {
		out = append(out, telemetry.Fault{ID: f.ID, Kind: f.Kind})
	}
	return out
}
