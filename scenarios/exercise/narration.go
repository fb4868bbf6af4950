package exercise

import (
	"cmp"
	"fmt"
	"strings"
)

// This file says in plain words what is happening to a lab, for the progress line of a lesson and the captions of a
// lecture.

// nodeEffects has a clause for each kind of fault on nodes. NODE stands for its targets.
var nodeEffects = map[string]string{
	"kill":    "NODE is down",
	"stop":    "NODE is down",
	"pause":   "NODE is frozen",
	"restart": "NODE restarts",
	"isolate": "NODE is cut off from the network",
	"clock":   "the clock of NODE is wrong",
	"cpu":     "NODE has less CPU time",
	"memory":  "NODE has less memory",
	"stress":  "NODE is busy with other work",
	"disk":    "the disk of NODE is full",
	"io":      "file access on NODE is slow or fails",
	"dns":     "name lookups on NODE are slow or fail",
}

// linkEffects has a clause for each kind of fault on links. LINK stands for words such as "from a to b".
var linkEffects = map[string]string{
	"delay":      "packets LINK are delayed",
	"cut":        "packets LINK are dropped",
	"loss":       "packets LINK get lost",
	"rate":       "packets LINK are throttled",
	"corrupt":    "some packets LINK are damaged",
	"duplicate":  "some packets LINK arrive twice",
	"reorder":    "some packets LINK arrive out of order",
	"reset":      "connections LINK are refused",
	"slow-close": "connections LINK close late",
	"request":    "some requests LINK go wrong",
}

// NarrateFault returns a clause about the effect of an active fault, such as "redis-2 is down".
func NarrateFault(kind string, targets ...string) string {
	all := cmp.Or(strings.Join(targets, ", "), "a node")
	switch {
	case nodeEffects[kind] != "":
		return strings.Replace(nodeEffects[kind], "NODE", all, 1)
	case linkEffects[kind] != "":
		return strings.Replace(linkEffects[kind], "LINK", linkWords(all), 1)
	case kind == "partition":
		return "the network is split"
	}
	return "the fault " + kind + " is active" // one of a newer ddsctl
}

func linkWords(target string) string {
	if strings.Count(target, "->") > 1 {
		return "on several links"
	}
	if a, b, both := strings.Cut(target, "<->"); both {
		return fmt.Sprintf("between %s and %s", a, b)
	}
	if a, b, link := strings.Cut(target, "->"); link {
		return fmt.Sprintf("from %s to %s", a, b)
	}
	return "to and from " + target
}
