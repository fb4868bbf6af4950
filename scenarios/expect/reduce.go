package expect

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// Reduce returns a copy of s with only the traffic, nodes and links that the expectation reads. Its verdict is the same
// for the copy.
func (e Expectation) Reduce(s telemetry.Snapshot) telemetry.Snapshot { return e.call.reduce(s) }

// Reduce returns a copy of s with only the traffic, nodes and links that the value is measured from.
func (v Value) Reduce(s telemetry.Snapshot) telemetry.Snapshot { return v.call.reduce(s) }

func (c call) reduce(s telemetry.Snapshot) telemetry.Snapshot {
	less := s
	less.Traffic, less.Nodes, less.Links = nil, nil, nil
	switch {
	case slices.Contains(c.metric.labels, "workload"):
		less.Traffic = slices.Clone(s.Traffic)
		for i, t := range less.Traffic {
			chosen := c.labels["workload"] == "" || c.labels["workload"] == t.Workload
			if t.Due != nil && (!chosen || !c.ofLatencies()) {
				less.Traffic[i].Due = withoutLatencies(t.Due)
				less.Traffic[i].Histogram = nil
			}
		}
	case slices.Contains(c.metric.labels, "node"):
		less.Nodes = slices.DeleteFunc(slices.Clone(s.Nodes), func(n telemetry.Node) bool { return !chosenNode(n, c.labels) })
	case slices.Contains(c.metric.labels, "from"):
		for _, n := range s.Nodes { // what selects the links
			less.Nodes = append(less.Nodes, telemetry.Node{Name: n.Name, Service: n.Service, NetworkOf: n.NetworkOf})
		}
		for _, l := range s.Links {
			if !c.metric.ofLinks {
				l.Requests = nil
			} else if l.Requests != nil && l.Requests.Due != nil && !c.ofLatencies() {
				l.Requests = new(*l.Requests)
				l.Requests.Due = withoutLatencies(l.Requests.Due)
			}
			if !c.metric.ofLinks || selects(c.labels, s, l) {
				less.Links = append(less.Links, l)
			}
		}
	}
	return less
}

func (c call) ofLatencies() bool { return c.metric.dimension == Duration || c.metric.name == "slower" }

// withoutLatencies returns a copy of a report without most of its size.
func withoutLatencies(r *due.Report) *due.Report {
	less := *r
	less.Timed, less.Errored = nil, nil
	return &less
}
