package telemetry

import (
	"slices"
)

// This file reduces Snapshots to what grading and reports read, because evidence and records have size limits.

// ForGrading returns a copy of s without the details that only a live view shows.
func ForGrading(s Snapshot) Snapshot {
	s.Traffic, s.Links = slices.Clone(s.Traffic), slices.Clone(s.Links)
	for i := range s.Traffic {
		s.Traffic[i].Steady, s.Traffic[i].Setting = nil, nil
	}
	for i, l := range s.Links {
		if l.Requests != nil {
			r := *l.Requests
			r.Operations, r.Statuses, r.Topics = nil, nil, nil
			s.Links[i].Requests = &r
		}
	}
	return s
}

// ForEvidence reduces the Snapshots of a sample in place, to what reduce keeps. The first and the last one keep all
// nodes, by whose figures a class recognizes copied evidence.
func ForEvidence(snapshots []Snapshot, reduce func(Snapshot) Snapshot) {
	for i, s := range snapshots {
		snapshots[i] = reduce(ForGrading(s))
		if i == 0 || i == len(snapshots)-1 {
			snapshots[i].Nodes = s.Nodes
		}
	}
}
