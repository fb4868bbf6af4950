package telemetry

import (
	"slices"
)

// This file reduces a Snapshot that is kept only to be drawn again.

// ForDrawing returns a copy without the counts of requests by their due time. They are large, and only checks read
// them.
func ForDrawing(s Snapshot) Snapshot {
	s.Traffic, s.Links = slices.Clone(s.Traffic), slices.Clone(s.Links)
	for i := range s.Traffic {
		s.Traffic[i].Due = nil
	}
	for i, l := range s.Links {
		if l.Requests != nil && l.Requests.Due != nil {
			requests := *l.Requests
			requests.Due = nil
			s.Links[i].Requests = &requests
		}
	}
	return s
}
