package explore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// activity contains the nodes and links that do work for users, and those that get writes.
type activity struct{ working, written map[string]bool }

func activityIn(snapshots []telemetry.Snapshot) activity {
	a := activity{working: map[string]bool{}, written: map[string]bool{}}
	for _, s := range snapshots {
		for _, l := range s.Links {
			name := l.From + arrow + l.To
			if carriesWork(l) {
				a.working[l.From], a.working[l.To], a.working[name] = true, true, true
			}
			if carriesWrites(l) {
				a.written[l.To], a.written[name] = true, true
			}
		}
	}
	return a
}

// carriesWork reports whether a link carries more than health checks.
func carriesWork(l telemetry.Link) bool {
	if l.Requests == nil || len(l.Requests.Operations) == 0 {
		hasRequests := l.Requests != nil && l.Requests.Rate > 0
		return hasRequests || l.Forward.PacketsPerSecond > 0 || l.Forward.BytesPerSecond > 0
	}
	return slices.ContainsFunc(l.Requests.Operations, func(o telemetry.Operation) bool {
		return o.Rate > 0 && !reqkind.IsBackground(o.Name)
	})
}

func carriesWrites(l telemetry.Link) bool {
	return l.Requests != nil && slices.ContainsFunc(l.Requests.Operations, func(o telemetry.Operation) bool {
		return o.Rate > 0 && reqkind.Writes(l.Requests.Protocol, o.Name)
	})
}

// prioritize moves the trials of idle nodes behind the others, and those of targets that get writes to the front of
// their kind. The nodes in checked have data that an invariant reads, so they are never idle.
func prioritize(trials []Trial, snapshots []telemetry.Snapshot, checked ...string) []Trial {
	a := activityIn(snapshots)
	for _, node := range checked {
		a.working[node] = true
	}
	among := func(t Trial, set map[string]bool) bool {
		targets := slices.Concat([]string{t.Target}, t.Like, t.alternatives)
		return slices.ContainsFunc(targets, func(name string) bool { return set[name] })
	}
	const writing, reading, idle, pair = 0, 1, 2, 3
	class := func(t Trial) int {
		switch {
		case t.Kind == pairKind:
			return pair
		case among(t, a.written):
			return writing
		case among(t, a.working), strings.Contains(t.Target, arrow): // Run leaves out the links that carry nothing
			return reading
		}
		return idle
	}

	type rank struct{ index, class, kind int }
	ranks, kindRanks := make([]rank, len(trials)), map[string]int{}
	for i, t := range trials {
		if _, known := kindRanks[t.Kind]; !known {
			kindRanks[t.Kind] = i
		}
		ranks[i] = rank{index: i, class: class(t), kind: kindRanks[t.Kind]}
	}
	slices.SortFunc(ranks, func(x, y rank) int {
		late := cmp.Compare(max(x.class, reading), max(y.class, reading))
		return cmp.Or(late, cmp.Compare(x.kind, y.kind), cmp.Compare(x.class, y.class), cmp.Compare(x.index, y.index))
	})

	sorted := slices.Grow([]Trial(nil), len(trials))
	for _, r := range ranks {
		sorted = append(sorted, trials[r.index])
	}
	return sorted
}
