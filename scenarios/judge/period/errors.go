package period

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// ErrorKinds returns the sorted ways in which users' requests have failed, such as timeout.
func ErrorKinds(seen []telemetry.Snapshot) (kinds []string) {
	for _, s := range seen {
		for _, t := range s.Traffic {
			for kind, rate := range t.Errors {
				if rate > 0 {
					kinds = append(kinds, kind)
				}
			}
		}
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}
