package expect

import (
	"github.com/ddsctl/ddsctl/internal/judge/load"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// StrainMark is the beginning of every text that Strain returns.
//
// Deprecated: see Strain.
const StrainMark = load.Mark

// Strain returns a warning if the lab's programs waited for a processor during the Snapshots, or "" if they did not.
//
// Deprecated: read telemetry.Snapshot.Waited and telemetry.Traffic.Late.
func Strain(snapshots []telemetry.Snapshot) string { return load.Of(snapshots).Warning() }
