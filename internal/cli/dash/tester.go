package dash

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// testerKind is the kind of the node that plays the users in `ddsctl design` and `ddsctl implement`.
const testerKind = "tester"

// withTester returns the Snapshot with the tester's requests as a workload. It is no traffic client, so the figures
// are those that the wire has read on its links.
func withTester(s telemetry.Snapshot) telemetry.Snapshot {
	at := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Kind == testerKind })
	if at < 0 {
		return s
	}
	tester := s.Nodes[at].Name
	// If links are declared, the others only set up the stage.
	declares := slices.ContainsFunc(s.Links, func(l telemetry.Link) bool { return l.From == tester && l.Declared })
	t, busiest := telemetry.Traffic{Workload: tester, Since: s.Time}, 0.0
	for _, l := range s.Links {
		r := l.Requests
		if l.From != tester || r == nil || declares && !l.Declared {
			continue
		}
		rate := r.Rate
		for _, o := range r.Operations {
			if reqkind.IsBackground(o.Name) {
				rate = max(rate-o.Rate, 0)
			}
		}
		t.Achieved, t.Succeeded, t.InFlight = t.Achieved+rate, t.Succeeded+rate, t.InFlight+r.Waiting
		if r.ErrorRate != nil {
			t.Succeeded -= rate * *r.ErrorRate
		}
		t.Histogram = append(t.Histogram, r.Latest.Histogram...)
		if rate >= busiest { // percentiles cannot be added
			busiest, t.Latency, t.Target, t.Protocol = rate, r.Latency, l.To, r.Protocol
			t.Since = s.Time.Add(-r.Period)
		}
	}
	if t.Target != "" {
		slices.SortFunc(t.Histogram, func(a, b telemetry.Bucket) int { return cmp.Compare(a.UpTo, b.UpTo) })
		s.Traffic = append(slices.Clone(s.Traffic), t)
		slices.SortFunc(s.Traffic, func(a, b telemetry.Traffic) int { return cmp.Compare(a.Workload, b.Workload) })
	}
	return s
}
