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

// OfLink returns the kind, the target and the strength of a link fault as they are shown to users.
func OfLink(link wire.Fault) telemetry.Fault {
	f := telemetry.Fault{Kind: linkKind(link), Target: link.Target(), Detail: link.Detail(), Brief: link.Brief()}
	if TraitsOf(f.Kind).Delays {
		f.Delay, f.Jitter = link.Delay, link.Jitter
	}
	return f
}

func ofState(s wire.State) telemetry.Fault {
	f := OfLink(s.Fault)
	f.ID, f.Nodes, f.Start, f.Expires, f.Backstop = s.ID, s.Nodes, s.Start, s.Expires, s.Backstop
	f.Verified = string(cmp.Or(s.Verified, wire.Unknown))
	f.Hits, f.Held, f.Caller, f.Refused = s.Hits.Count, s.Hits.Held, s.Hits.Caller, s.Hits.Refused
	return f
}

func ofRecord(r wire.Record, u undo) telemetry.Fault {
	return telemetry.Fault{ID: r.ID, Kind: r.Kind, Target: r.Target, Nodes: r.Nodes, Detail: r.Detail, Start: r.Start,
		Expires: r.Expires, Backstop: u.Backstop, Verified: string(cmp.Or(u.Verified, wire.Unknown))}
}
