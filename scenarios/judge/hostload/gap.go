package hostload

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/suspension"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// minSuspension is the time without a Snapshot from which a suspension matters.
	minSuspension = 5 * time.Second
	// maxSilence is the time without a Snapshot that spoils a measurement whatever its cause. A busy machine stalls
	// ddsctl for less, unless it is too busy for any measurement.
	maxSilence = 30 * time.Second
)

// Gap is a time in which ddsctl has not seen the lab. Timeouts and leases have expired meanwhile, and its figures are
// missing, so a measurement with a gap proves nothing.
type Gap struct {
	From time.Time
	Why  string // "" if there was no gap
}

// GapIn returns the first gap among the Snapshots of a period. It speaks of a suspension only if the operating system
// has reported one, or the clocks show it.
func GapIn(snapshots []telemetry.Snapshot, from, to time.Time) Gap {
	for i := range len(snapshots) + 1 {
		next := to
		if i < len(snapshots) {
			next = snapshots[i].Time
		}

		wall := next.Round(0).Sub(from.Round(0))
		if why := whyUnseen(next.Sub(from), wall, suspension.EndedAfter(from), snapshots); why != "" {
			return Gap{From: from, Why: why}
		}
		from = next
	}
	return Gap{}
}

// whyUnseen describes a time without a Snapshot, or returns "" if it is harmless. The time is given by both clocks,
// because on most systems the monotonic one stops while the machine sleeps.
func whyUnseen(monotonic, wall time.Duration, wasResumed bool, around []telemetry.Snapshot) string {
	length := func() string { return numfmt.Duration(max(monotonic, wall)) }

	switch {
	case wall-monotonic >= minSuspension:
		return "this machine was asleep for " + length()
	case wasResumed && monotonic >= minSuspension:
		return "ddsctl was suspended for " + length()
	case monotonic < maxSilence:
		return ""
	case Of(around).starved():
		return fmt.Sprintf("%s, and ddsctl did not see the lab for %s", Mark, length())
	}
	return "ddsctl did not see the lab for " + length()
}
