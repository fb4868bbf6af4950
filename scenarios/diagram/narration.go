package diagram

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/fault"
)

// This file says in plain words what is happening to a lab, for the top line of the dashboard, the progress line of
// a lesson and the captions of a lecture.

// NarrateFault returns a clause about the effect of an active fault, such as "redis-2 is down".
func NarrateFault(kind string, targets ...string) string {
	all := cmp.Or(strings.Join(targets, ", "), "a node")
	effect := cmp.Or(fault.TraitsOf(kind).Effect, "the fault "+kind+" is active") // one of a newer ddsctl
	return strings.NewReplacer("NODE", all, "LINK", LinkWords(all)).Replace(effect)
}

// LinkWords returns words such as "from a to b" for the target of a fault on links. It omits a side that is *.
func LinkWords(target string) string {
	const everything = "*"
	from, to, isLink := strings.Cut(target, "->")
	from, bothWays := strings.CutSuffix(from, "<")
	if !isLink {
		to, bothWays = everything, true
	}

	switch {
	case strings.Contains(to, "->"):
		return "on several links"
	case from == everything && to == everything:
		return "on all links"
	case bothWays && from == everything:
		return "to and from " + to
	case bothWays && to == everything:
		return "to and from " + from
	case bothWays:
		return fmt.Sprintf("between %s and %s", from, to)
	case from == everything:
		return "to " + to
	case to == everything:
		return "from " + from
	}
	return fmt.Sprintf("from %s to %s", from, to)
}
