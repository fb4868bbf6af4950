package fault

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Standings returns the faults in a journal as they are shown to users, oldest first, without the hidden ones. The
// verdict on a link fault is what the wire measured. The verdict on a node fault is in its record.
func Standings(records []wire.Record, states []wire.State) []telemetry.Fault {
	all := []telemetry.Fault{}
	for _, s := range states {
		all = append(all, ofState(s))
	}
	for _, r := range records {
		if r.Link != nil {
			continue
		}
		u, _ := undoOf(r) // written by another version: shown without a verdict
		all = append(all, ofRecord(r, u))
	}
	all = slices.DeleteFunc(all, func(f telemetry.Fault) bool { return IsHidden(f.ID) })
	slices.SortFunc(all, func(a, b telemetry.Fault) int { return cmp.Or(a.Start.Compare(b.Start), cmp.Compare(a.ID, b.ID)) })
	return all
}

func ofState(s wire.State) telemetry.Fault {
	return telemetry.Fault{ID: s.ID, Kind: linkKind(s.Fault), Target: s.Fault.Target(), Nodes: s.Nodes, Detail: s.Detail(), Start: s.Start,
		Expires: s.Expires, Backstop: s.Fault.Backstop, Verified: string(cmp.Or(s.Verified, wire.Unknown)),
		Hits: s.Hits.Count, Held: s.Hits.Held, Caller: s.Hits.Caller, Refused: s.Hits.Refused, Brief: s.Fault.Brief()}
}

func ofRecord(r wire.Record, u undo) telemetry.Fault {
	return telemetry.Fault{ID: r.ID, Kind: r.Kind, Target: r.Target, Nodes: r.Nodes, Detail: r.Detail, Start: r.Start,
		Expires: r.Expires, Backstop: u.Backstop, Verified: string(cmp.Or(u.Verified, wire.Unknown))}
}
