package server

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// minHistory is the number of events from which on two histories are never equal by chance.
const minHistory = 10

// fingerprints identifies what was measured: the moments, which are precise to the nanosecond, and the figures with the
// IDs of their containers. The layout of the file does not matter. Each is compared on its own, so evidence is
// recognized even if only some of its data was changed.
func fingerprints(e exercise.Evidence) string {
	var found []string
	add := func(kind string, value any) {
		text, err := json.Marshal(value)
		if err != nil {
			return // a number without a JSON form, which Unmarshal never returns
		}
		sum := sha256.Sum256(append([]byte(kind+" "), text...))
		found = append(found, hex.EncodeToString(sum[:8]))
	}
	moment := func(t time.Time) {
		if t.Nanosecond() != 0 { // a whole second may be a coincidence
			add("moment", t.UnixNano())
		}
	}
	moment(e.Time)
	samples := slices.Clone(e.Checks)
	if e.Measure != nil {
		samples = append(samples, *e.Measure)
	}
	for _, s := range samples {
		moment(s.From)
		for i, shot := range s.Snapshots {
			if i > 0 && i < len(s.Snapshots)-1 {
				continue // the first and the last one are enough, and the server keeps all fingerprints in memory
			}
			if slices.ContainsFunc(shot.Nodes, func(n telemetry.Node) bool { return n.ID != "" && n.CPU != nil }) {
				add("figures", []any{shot.Nodes, shot.Links})
			}
		}
		if len(s.History) >= minHistory {
			add("history", s.History)
		}
	}
	slices.Sort(found)
	return strings.Join(slices.Compact(found), " ")
}
