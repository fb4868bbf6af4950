package lessonrun

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// smoothing is the period that each point of a prediction's chart covers.
const smoothing = 3 * time.Second

// figureOf returns how to read the figure of a question from the latest Snapshots, or nil if they do not contain it.
func figureOf(m format.Measure) func([]telemetry.Snapshot) (float64, bool) {
	value, err := expect.CompileValue(m.Value)
	if m.Value == "" || err != nil {
		return nil
	}
	period := smoothing
	if function, _, _ := strings.Cut(m.Value, "("); function == "increase" || function == "count" {
		period = time.Hour // a total grows for the whole measurement
	}
	return func(all []telemetry.Snapshot) (float64, bool) {
		end := all[len(all)-1].Time
		first := slices.IndexFunc(all, func(s telemetry.Snapshot) bool { return end.Sub(s.Time) <= period })
		v, ok := value.Measure(expect.Run{Start: all[first].Time.Add(-time.Nanosecond), End: end,
			Snapshots: all[first:]})
		return v * cmp.Or(m.Scale, 1), ok
	}
}
