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

// LinkWords returns words such as "from a to b" for the target of a fault on links.
func LinkWords(target string) string {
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
