// Package narration says in plain words what is happening to a lab, for the progress line of a lesson and the
// captions of a lecture.
package narration

import (
	"cmp"
	"fmt"
	"strings"
)

var linkEffects = map[string]string{
	"delay": "are delayed", "cut": "are dropped", "loss": "get lost", "rate": "are throttled",
}

// Fault returns a clause about the effect of an active fault, such as "redis-2 is down".
func Fault(kind string, targets ...string) string {
	all := strings.Join(targets, ", ")
	switch node := cmp.Or(all, "a node"); kind {
	case "kill", "stop":
		return node + " is down"
	case "pause":
		return node + " is frozen"
	case "restart":
		return node + " restarts"
	}

	if effect := linkEffects[kind]; effect != "" && len(targets) == 1 {
		if a, b, both := strings.Cut(all, "<->"); both {
			return fmt.Sprintf("packets between %s and %s %s", a, b, effect)
		}
		if a, b, link := strings.Cut(all, "->"); link {
			return fmt.Sprintf("packets from %s to %s %s", a, b, effect)
		}
	}
	return "the fault " + kind + " is active"
}
