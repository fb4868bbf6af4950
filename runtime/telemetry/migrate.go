package telemetry

import "strings"

// Migrate completes a Snapshot from a recording of an earlier ddsctl, in place. Those had a fault's jitter only as part
// of its Detail.
func Migrate(s Snapshot) {
	for i, f := range s.Faults {
		if delay, _, hasJitter := strings.Cut(f.Detail, " ±"); hasJitter && f.Brief == "" {
			s.Faults[i].Brief = delay
		}
	}
}
