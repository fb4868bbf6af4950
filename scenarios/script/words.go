package script

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Kind returns the kind of a step: fault, heal, traffic, scale, wait, invariant or run.
func (s Step) Kind() string {
	switch {
	case s.Inject != nil:
		return "fault"
	case s.Heal != "", s.Release:
		return "heal"
	case s.Traffic != nil, s.Send != nil:
		return "traffic"
	case s.Scale != nil:
		return "scale"
	case s.Wait > 0, s.Until != "", s.Await != "":
		return "wait"
	case s.Invariant != "":
		return "invariant"
	default:
		return "run"
	}
}

// Words returns a description of the step.
func (s Step) Words() string {
	switch {
	case s.Inject != nil:
		return strings.Join(s.Inject, " ")
	case s.Heal != "":
		return "heal " + s.Heal
	case s.Traffic != nil:
		return s.Traffic.words()
	case s.Scale != nil:
		var parts []string
		for _, name := range slices.Sorted(maps.Keys(s.Scale)) {
			parts = append(parts, fmt.Sprintf("%s=%d", name, s.Scale[name]))
		}
		return "scale " + strings.Join(parts, " ")
	case s.Wait > 0:
		return "wait " + s.Wait.String()
	case s.Until != "":
		return "wait until " + s.Until
	case s.Invariant != "":
		return s.Invariant
	case s.Run != nil:
		return "run in " + s.Run.Node + ": " + strings.Join(s.Run.Run, " ")
	case s.Send != nil && s.Send.Prepare > 0:
		return strings.TrimSpace("prepare users " + s.Send.Workload)
	case s.Send != nil && s.Send.Again:
		return "send a failed request again"
	case s.Send != nil && s.Send.Operation > 1:
		return strings.TrimSpace(fmt.Sprintf("send operation %d %s", s.Send.Operation, s.Send.Workload))
	case s.Send != nil:
		return strings.TrimSpace("send " + s.Send.Workload)
	case s.MaxHits > 0:
		return fmt.Sprintf("await at most %d hits", s.MaxHits)
	case s.Await != "":
		return "await " + s.Await
	case s.Release:
		return "release"
	}
	return ""
}

func (t Traffic) words() string {
	text := "traffic"
	if t.Workload != "" {
		text += " " + t.Workload
	}
	var parts []string
	if t.Rate != nil {
		parts = append(parts, fmt.Sprintf("to %g/s", *t.Rate))
	}
	if t.Arrival != nil {
		parts = append(parts, "arrivals "+string(t.Arrival.Process))
	}
	if t.Pause != nil {
		parts = append(parts, map[bool]string{true: "paused", false: "resumed"}[*t.Pause])
	}
	if t.Keys != nil {
		parts = append(parts, "keys "+string(t.Keys.Distribution))
	}
	if t.Mix != nil {
		parts = append(parts, "new mix")
	}
	return text + " " + strings.Join(parts, ", ")
}
