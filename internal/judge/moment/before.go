package moment

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// minCalm is for how long the lab must be healthy ahead of a fault, so that a picture can show it.
const minCalm = 2 * time.Second

// before returns the index of the last Snapshot before a step's fault: the first fault that strikes the healthy lab, or
// else the first one. Without a fault, it is that with which the lab has been healthy for minCalm. If there is neither,
// it returns the last Snapshot before the step, and false.
func before(seen []telemetry.Snapshot, healthy []*condition, begun, judged time.Time) (index int, found bool) {
	first := max(len(period.Until(seen, begun))-1, 0)
	var faults, calm []int
	for i := first; i+1 < len(seen) && seen[i].Time.Before(judged); i++ {
		_, err := calmSince(seen[:i+1], healthy)
		switch strikes := len(NewFaults(seen[i], seen[i+1])) > 0; {
		case strikes && err == nil:
			return i, true
		case strikes:
			faults = append(faults, i)
		case err == nil && len(healthy) > 0:
			calm = append(calm, i)
		}
	}
	if candidates := append(faults, calm...); len(candidates) > 0 {
		return candidates[0], true
	}
	return first, false
}

// calmSince returns since when each of the last Snapshots has met the conditions, but not more than LeadIn ago. It also
// returns an error if that is less than minCalm.
func calmSince(seen []telemetry.Snapshot, healthy []*condition) (time.Time, error) {
	end := seen[len(seen)-1].Time
	since := end
	for _, s := range slices.Backward(seen) {
		if end.Sub(s.Time) > LeadIn {
			break
		}
		switch err := unmet(healthy, s); {
		case err == nil:
			since = s.Time
		case end.Sub(since) < minCalm-jitter:
			return since, fmt.Errorf("%w, %.0f s before the fault", err, end.Sub(s.Time).Seconds()+1)
		default:
			return since, nil
		}
	}
	return end.Add(-LeadIn), nil
}

// unmet describes the first condition that a Snapshot does not meet, or returns nil.
func unmet(conditions []*condition, s telemetry.Snapshot) error {
	for _, c := range conditions {
		switch sum, measured := c.Sum(s); {
		case !measured:
			return fmt.Errorf("expected %s, measured nothing", c.text)
		case !c.MetBy(sum):
			return fmt.Errorf("expected %s, measured %.4g", c.text, sum)
		}
	}
	return nil
}
