// Package stored reduces Snapshots to what grading and reports read, because evidence and records have size limits.
package stored

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Snapshot returns a copy of s without the details that only a live view shows.
func Snapshot(s telemetry.Snapshot) telemetry.Snapshot {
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

// Evidence reduces the Snapshots of a sample in place, to what reduce keeps. The first and the last one keep all nodes,
// by whose figures a class recognizes copied evidence.
func Evidence(snapshots []telemetry.Snapshot, reduce func(telemetry.Snapshot) telemetry.Snapshot) {
	for i, s := range snapshots {
		snapshots[i] = reduce(Snapshot(s))
		if i == 0 || i == len(snapshots)-1 {
			snapshots[i].Nodes = s.Nodes
		}
	}
}
