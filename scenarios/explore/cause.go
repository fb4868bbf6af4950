package explore

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// changes returns what is worse on the links in some Snapshots than at rest, and than just before the last fault.
func (e *explorer) changes(snapshots []telemetry.Snapshot) []symptom.Change {
	return symptom.Compare(slices.Concat(e.usual, e.lately), snapshots)
}

// noteHealthy keeps the last Snapshots before a fault. A node that has restarted may behave differently than at rest.
func (e *explorer) noteHealthy(begin time.Time) {
	e.lately = e.watcher.Between(slices.MaxFunc([]time.Time{e.steady, begin.Add(-recently)}, time.Time.Compare), begin)
}

// causes returns the nodes that answer with errors or wait for others in the Snapshots, and did not before. Of a chain
// of such nodes, it returns the last one, because the others only pass its errors on, or wait for it.
func (e *explorer) causes(snapshots []telemetry.Snapshot, lasting bool) []Cause {
	statuses, waits := map[string]string{}, map[link]float64{}
	failing := map[link]bool{}
	for _, c := range e.changes(snapshots) {
		from, _ := nodeOf(e.healthy, c.From)
		if _, isNode := nodeOf(e.healthy, c.To); isNode && c.Status != "" {
			statuses[c.To] = cmp.Or(statuses[c.To], c.Status)
			failing[link{c.From, c.To}] = true
		}
		if c.Kind == symptom.NoAnswer && (isTarget(from) || from.Kind == "client") {
			waits[link{c.From, c.To}] = c.Seconds
		}
	}
	var all []Cause
	for _, node := range slices.Sorted(maps.Keys(statuses)) {
		if !slices.ContainsFunc(e.use.links(), func(l link) bool { return l.from == node && failing[l] }) {
			all = append(all, Cause{Node: node, Status: statuses[node], Lasting: lasting})
		}
	}
	for _, l := range e.use.links() {
		passesOn := slices.ContainsFunc(e.use.links(), func(next link) bool {
			return next.from == l.to && next.to != l.from && waits[next] > 0
		})
		if waits[l] == 0 || passesOn || statuses[l.to] != "" { // a node that answers with errors is named already
			continue
		}
		c := Cause{Node: l.from, Peer: l.to, Seconds: waits[l], Lasting: lasting}
		if down := e.missingCallee(l.to, snapshots[len(snapshots)-1]); down != "" {
			c.Node = l.to
			c.Peer = down
		}
		known := slices.ContainsFunc(all, func(o Cause) bool { return o.Node == c.Node && o.Peer == c.Peer })
		if waiter, _ := nodeOf(e.healthy, c.Node); isTarget(waiter) && !known {
			all = append(all, c)
		}
	}
	return all
}

// missingCallee returns the only node that a running node needs at rest and that is down now, or "". Many libraries
// keep their requests while they try to connect, so no link shows what they wait for.
func (e *explorer) missingCallee(node string, now telemetry.Snapshot) string {
	if n, _ := nodeOf(now, node); !isTarget(n) {
		return ""
	}
	var down []string
	for _, l := range e.use.links() {
		callee, _ := nodeOf(now, l.to)
		if l.from == node && e.use.rate(l, e.use) >= minRate && callee.Health == telemetry.HealthDown {
			down = append(down, l.to)
		}
	}
	if len(down) != 1 {
		return ""
	}
	return down[0]
}

// errorKinds returns the share of each kind among a workload's errors, or nil if it has none.
func errorKinds(snapshots []telemetry.Snapshot, workload string) map[string]float64 {
	kinds, all := map[string]float64{}, 0.0
	for _, s := range snapshots {
		for _, t := range s.Traffic {
			for kind, rate := range t.Errors {
				if t.Workload == workload && rate > 0 {
					kinds[kind], all = kinds[kind]+rate, all+rate
				}
			}
		}
	}
	if all == 0 {
		return nil
	}
	for kind := range kinds {
		kinds[kind] /= all
	}
	return kinds
}
