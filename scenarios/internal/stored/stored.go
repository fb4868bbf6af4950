// Package stored reduces Snapshots to what grading and reports read, because evidence and records have size limits.
package stored

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Snapshot returns s without the details that only a live view shows. A link keeps its requests if needed returns true
// for it. s is not changed.
func Snapshot(s telemetry.Snapshot, needed func(telemetry.Snapshot, telemetry.Link) bool) telemetry.Snapshot {
	s.Traffic, s.Links = slices.Clone(s.Traffic), slices.Clone(s.Links)
	for i := range s.Traffic {
		s.Traffic[i].Steady = nil
	}
	for i, l := range s.Links {
		s.Links[i].Requests = nil
		if l.Requests != nil && needed(s, l) {
			r := *l.Requests
			r.Operations, r.Statuses, r.Topics = nil, nil, nil
			s.Links[i].Requests = &r
		}
	}
	return s
}

// AllLinks keeps the requests of every link.
func AllLinks(telemetry.Snapshot, telemetry.Link) bool { return true }
