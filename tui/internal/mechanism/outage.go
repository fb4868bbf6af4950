package mechanism

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// outage is a time in which a node with a row of its own is out of action. The row stays for as long as that lasts.
type outage struct {
	node, state string
	from        time.Time
	row         *row // as it was last measured
}

// outages remembers the rows of nodes beyond the period that a view covers.
type outages struct {
	measured map[string]*row // of the nodes that are in action
	all      []outage
}

func isOut(state string) bool {
	_, out := inaction[state]
	return out && state != string(telemetry.HealthCompleted) && state != string(telemetry.HealthStarting)
}

// see processes the next table.
func (o *outages) see(t *table) {
	const kept = 256
	measured := map[string]*row{}
	for node, state := range t.states {
		switch last := o.measured[node]; {
		case !isOut(state):
			measured[node] = cmp.Or(t.rows[node], last)
		case last != nil:
			o.all = append(o.all[max(len(o.all)-kept, 0):], outage{node, state, t.time, last})
		}
	}
	o.measured = measured
}

// at returns the outages that last at the time of a table, by node.
func (o *outages) at(t *table) map[string]outage {
	lasting := map[string]outage{}
	for _, one := range o.all {
		if !one.from.After(t.time) && isOut(t.states[one.node]) {
			lasting[one.node] = one
		}
	}
	return lasting
}

// pausedAs reports whether the node was paused while it had a part.
func (o outage) pausedAs(part string) bool {
	return o.state == series.Paused &&
		slices.ContainsFunc(o.row.amounts, func(a amount) bool { return a.part == part && a.value > 0 })
}
