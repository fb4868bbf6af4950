package experiment

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// maxLoadChange is the part of the larger number of requests by which two loads may differ.
const maxLoadChange = 0.2

// disturbance returns why a trial has no result, apart from its own figure, or "".
func disturbance(t Trial) string {
	seen := period.Until(t.Seen, t.To)
	earlier := len(period.Until(seen, t.Began))

	switch {
	case t.Spoilt != "":
		return t.Spoilt
	case earlier == 0 || earlier == len(seen):
		return "the lab sent no data"
	case t.isSpoiltBy(hostload.Of(seen[earlier:])):
		return hostload.Mark
	}
	return ""
}

// isSpoiltBy reports whether the machine was too busy for a trial.
func (t Trial) isSpoiltBy(waits hostload.Disturbance) bool {
	if t.Paired {
		return hostload.ExcusesLateness(waits)
	}
	return waits.SkewsComparison()
}

func settingOf(t telemetry.Traffic) string {
	switch {
	case t.Setting != nil && t.Setting.Paused:
		return "paused"
	case t.Setting != nil && t.Setting.Rate != nil:
		return fmt.Sprint(*t.Setting.Rate)
	}
	return ""
}

// stateOf describes the faults and the rates of a lab. Faults that were injected again have the same description.
func stateOf(s telemetry.Snapshot) string {
	var words []string
	for _, f := range s.Faults {
		words = append(words, strings.Join([]string{f.Kind, f.Target, f.Detail}, " "))
	}
	for _, t := range s.Traffic {
		words = append(words, t.Workload+" "+settingOf(t))
	}

	slices.Sort(words)
	return strings.Join(words, "; ")
}

// otherLoad describes how the users of two trials have sent different numbers of requests, or returns "".
func otherLoad(control, t Trial) string {
	if control.Spared != t.Spared || control.Service == nil || t.Service == nil { // the load may be the failure
		return ""
	}

	sent := func(s *Service) (requests float64) {
		for _, u := range s.Users {
			if u.Paced {
				requests += float64(u.Requests)
			}
		}
		return requests
	}
	usual, own := sent(control.Service), sent(t.Service)
	if math.Abs(own-usual) <= maxLoadChange*max(own, usual) || !impact.CountsDiffer(own, usual, 1) {
		return ""
	}
	return fmt.Sprintf("users sent %.0f requests instead of %.0f", own, usual)
}
