package explore

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// lookupTimeout is far more than a name server needs to answer that a name is unknown.
const lookupTimeout = 2 * time.Second

// slowLookup returns a caller of a killed node that gets no answer when it looks up the node's name, or "". The engine
// passes the name of a dead node on to the machine's name server. If that is silent, callers wait before they can use
// their fallbacks, and no link shows it. A node without getent proves nothing.
func (e *explorer) slowLookup(ctx context.Context, t Trial) string {
	killed, _ := nodeOf(e.healthy, t.Target)
	if !t.killsOne() {
		return ""
	}
	for _, l := range e.use.links() {
		caller, _ := nodeOf(e.healthy, l.from)
		if l.to != t.Target || !isTarget(caller) || e.use.packets[l] == 0 {
			continue
		}
		getent := []string{"getent", "ahostsv4", killed.Service}
		lookup := format.Command{Node: l.from, Run: getent, Timeout: workload.Duration(lookupTimeout)}
		if errors.Is(check.Run(ctx, e.lab, lookup).Err, context.DeadlineExceeded) {
			return l.from
		}
		break // all callers have the same name server
	}
	return ""
}
