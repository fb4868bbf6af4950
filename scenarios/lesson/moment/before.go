package moment

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// minCalm is for how long the lab must be healthy ahead of a fault, so that a picture can show it.
	minCalm = 2 * time.Second
	// maxGap is for how long a healthy workload may have no response, because its requests arrive at random.
	maxGap = time.Second
)

// before returns the index of the last Snapshot before a step's fault: the first fault that strikes the healthy lab, or
// else the first one. Without a fault, it is that with which the lab has been healthy for minCalm. If there is neither,
// it returns the last Snapshot before the step, and false.
func before(seen []telemetry.Snapshot, healthy []*condition, begun, judged time.Time) (index int, found bool) {
	first := max(len(period.Until(seen, begun))-1, 0)
	var faults, calm []int
	for i := first; i+1 < len(seen) && seen[i].Time.Before(judged); i++ {
		switch strikes := len(NewFaults(seen[i], seen[i+1])) > 0; {
		case strikes && isCalm(seen[:i+1], healthy):
			return i, true
		case strikes && i > first && listedLate(seen[i], seen[i+1]) && isCalm(seen[:i], healthy):
			return i - 1, true
		case strikes:
			faults = append(faults, i)
		case len(healthy) > 0 && isCalm(seen[:i+1], healthy):
			calm = append(calm, i)
		}
	}
	if candidates := append(faults, calm...); len(candidates) > 0 {
		return candidates[0], true
	}
	return first, false
}

// listedLate reports whether the later Snapshot lists a new fault that started before the earlier one was taken. Faults
// are polled, so a Snapshot may show the effects of a fault that it does not list yet.
func listedLate(earlier, later telemetry.Snapshot) bool {
	startedEarlier := func(f telemetry.Fault) bool { return f.Start.Before(earlier.Time) }
	return slices.ContainsFunc(NewFaults(earlier, later), startedEarlier)
}

// isCalm reports whether the last Snapshots have met the conditions for at least minCalm.
func isCalm(seen []telemetry.Snapshot, healthy []*condition) bool {
	_, err := calmSince(seen, healthy)
	return err == nil
}

// calmSince returns since when each of the last Snapshots has met the conditions, but not more than LeadIn ago. It also
// returns an error if that is less than minCalm.
func calmSince(seen []telemetry.Snapshot, healthy []*condition) (time.Time, error) {
	end := seen[len(seen)-1].Time
	since := end
	for i, s := range slices.Backward(seen) {
		if end.Sub(s.Time) > LeadIn {
			break
		}
		switch err := unmet(healthy, seen[:i+1]); {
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

// settledSince returns the time of the first Snapshot, from a time on, after which nothing has healed or started.
func settledSince(seen []telemetry.Snapshot, from time.Time) time.Time {
	for i := len(seen) - 1; i > 0 && !seen[i-1].Time.Before(from); i-- {
		healed := len(NewFaults(seen[i], seen[i-1])) > 0
		if healed || starting(seen[i-1]) > starting(seen[i]) {
			return seen[i].Time
		}
	}
	return from
}

func starting(s telemetry.Snapshot) (nodes int) {
	for _, n := range s.Nodes {
		if n.Health == telemetry.HealthStarting {
			nodes++
		}
	}
	return nodes
}

// Settled returns where the picture of a running step that began at a time starts: in the calm ahead of its fault. It
// returns false while the lab is still being set up.
func (s Step) Settled(seen []telemetry.Snapshot, begun time.Time) (time.Time, bool) {
	if len(seen) == 0 {
		return time.Time{}, false
	}
	var healthy []*condition
	if s.Moment != nil {
		healthy, _ = parse(s.Moment.Before) // Find reports the error
	}

	last, found := before(seen, healthy, begun, seen[len(seen)-1].Time)
	from, _ := calmSince(seen[:last+1], healthy)
	return settledSince(seen[:last+1], from), found
}

// AfterSetUp returns the moment of a step that began at a time, with a picture that leaves out the step's set-up. The
// time ahead of the fault is only known to be settled if the moment has conditions for it.
func (s Step) AfterSetUp(f Found, begun time.Time, seen []telemetry.Snapshot) Found {
	measuresBaseline := s.Demonstration != nil && s.Demonstration.Baseline != ""
	if !s.SetUp || len(f.Moment.Before) > 0 || measuresBaseline {
		return f
	}

	commandsCauseIt := len(f.After) > 0 && len(f.In(seen).Faults()) == 0
	switch {
	case !commandsCauseIt || begun.After(f.Before):
		f.From = f.Before
	case begun.After(f.From):
		f.From = begun
	}
	return f
}

// unmet describes the first condition that the last Snapshot does not meet, or returns nil. A Snapshot without a
// response has no percentiles, so it is judged by those of the maxGap before it.
func unmet(conditions []*condition, seen []telemetry.Snapshot) error {
	last := seen[len(seen)-1]
	for _, c := range conditions {
		sum, measured := c.Sum(last)
		if !measured && c.IsQuantile() {
			older := period.Until(seen, last.Time.Add(-maxGap-jitter))
			sum, measured = c.Sum(period.SummarySnapshot(seen[len(older):]))
		}
		switch {
		case !measured:
			return fmt.Errorf("expected %s, measured nothing", c.text)
		case !c.MetBy(sum):
			return fmt.Errorf("expected %s, measured %.4g", c.text, sum)
		}
	}
	return nil
}
