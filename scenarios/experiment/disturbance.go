package experiment

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// maxLoadChange is the part of the larger number of requests by which two loads may differ.
const maxLoadChange = 0.2

// disturbance returns what has happened during a trial besides its failure, or "" if nothing has.
func disturbance(e format.Experiment, t Trial) string {
	seen := period.Until(t.Seen, t.To)
	earlier := len(period.Until(seen, t.Began))
	if earlier == 0 || earlier == len(seen) {
		return "the lab sent no data"
	}
	before, during := seen[earlier-1], seen[earlier:]

	for _, s := range during {
		if what := cmp.Or(otherFault(t, s), otherTraffic(e, before, s), otherNodes(before, s)); what != "" {
			return what
		}
	}
	if what := stoppedTraffic(before, during); what != "" {
		return what
	}
	if healedEarly(e, t, during) {
		return "the failure was healed before the end"
	}
	if t.isSpoiltBy(hostload.Of(during)) {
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

func otherFault(t Trial, s telemetry.Snapshot) string {
	for _, f := range s.Faults {
		if !slices.Contains(t.Faults, f.ID) {
			return "there was another fault: " + f.Kind + " " + f.Target
		}
	}
	return ""
}

// stoppedTraffic notices a workload that is gone at the end of a trial. A single Snapshot may lack the client's report.
func stoppedTraffic(before telemetry.Snapshot, during []telemetry.Snapshot) string {
	last := during[len(period.Until(during, during[len(during)-1].Time.Add(-period.Lag))):]
	for _, was := range before.Traffic {
		runs := func(s telemetry.Snapshot) bool { return hasWorkload(s, was.Workload) }
		if !slices.ContainsFunc(last, runs) {
			return "the traffic of " + was.Workload + " was stopped"
		}
	}
	return ""
}

func hasWorkload(s telemetry.Snapshot, name string) bool {
	return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool { return t.Workload == name })
}

// otherTraffic notices a workload that has started, or has a setting that no step gives it.
func otherTraffic(e format.Experiment, before, s telemetry.Snapshot) string {
	for _, now := range s.Traffic {
		sets := func(step format.Step) bool {
			to := step.Traffic
			if to == nil || (to.Workload != "" && to.Workload != now.Workload) {
				return false
			}
			return to.Rate == 0 || settingOf(now) == fmt.Sprint(to.Rate)
		}
		had := func(was telemetry.Traffic) bool {
			return was.Workload == now.Workload && settingOf(was) == settingOf(now)
		}

		if !slices.ContainsFunc(before.Traffic, had) && !slices.ContainsFunc(e.Steps, sets) {
			return "the traffic of " + now.Workload + " was changed"
		}
	}
	return ""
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

// otherNodes notices a container that was added, removed or replaced. No step does that.
func otherNodes(before, s telemetry.Snapshot) string {
	same := func(a, b telemetry.Node) bool { return a.ID == b.ID }
	if !slices.EqualFunc(before.Nodes, s.Nodes, same) {
		return "the lab's nodes were changed"
	}
	return ""
}

// healedEarly reports whether a fault that no step ends was gone before the end of the window.
func healedEarly(e format.Experiment, t Trial, during []telemetry.Snapshot) bool {
	if slices.ContainsFunc(e.Steps, endsFaults) {
		return false
	}

	last := idsOf(during[len(during)-1].Faults)
	isGone := func(f telemetry.Fault) bool {
		stays := !fault.TraitsOf(f.Kind).Instant && (f.Expires == nil || f.Backstop)
		return stays && slices.Contains(t.Faults, f.ID) && !slices.Contains(last, f.ID)
	}
	return slices.ContainsFunc(during, func(s telemetry.Snapshot) bool { return slices.ContainsFunc(s.Faults, isGone) })
}

// endsFaults reports whether a step can end a fault, as a restart ends a kill.
func endsFaults(s format.Step) bool {
	return s.Heal || s.Release || fault.TraitsOfWords(s.Inject).Instant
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
