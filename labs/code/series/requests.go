package series

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// CountsResponses reports whether a query counts the responses that workloads get.
func (q Query) CountsResponses() bool {
	return q.name == "succeeded" || q.name == "answered" || q.name == "statuses"
}

// CountsFailures reports whether a query counts the failures of workloads.
func (q Query) CountsFailures() bool { return q.name == "failures" }

// CountsOutcomes reports whether a query counts the requests that end on links.
func (q Query) CountsOutcomes() bool { return q.name == "outcomes" }

// Unsplit returns the query without its comparison, and with only the filters that choose workloads or links.
func (q Query) Unsplit() Query {
	q.compare = nil
	if subjects := q.metric.subjects; subjects != nil {
		q.filters = slices.DeleteFunc(slices.Clone(q.filters), func(f Filter) bool {
			return !slices.Contains(subjects.labels, f.Label)
		})
	}
	return q
}

// Workloads returns the workloads whose responses a query counts.
func (q Query) Workloads(s telemetry.Snapshot) []telemetry.Traffic {
	if !q.CountsResponses() {
		return nil
	}

	filters := q.Unsplit().filters
	return slices.DeleteFunc(slices.Clone(s.Traffic), func(t telemetry.Traffic) bool {
		return slices.ContainsFunc(filters, func(f Filter) bool { return !f.passes(OfWorkload(t)) })
	})
}

// OfWorkload returns a point that has only the label of a workload.
func OfWorkload(t telemetry.Traffic) Point {
	return Point{Labels: map[string]string{"workload": t.Workload}}
}

// IsFailure reports whether a point of the query counts nothing but failed requests.
func (q Query) IsFailure(p Point) bool {
	switch q.name {
	case "outcomes":
		return p.Labels["outcome"] != "ok"
	case "statuses":
		return p.Labels["code"] >= "400"
	}
	return q.CountsFailures()
}

// ErrorsIn returns the part of a point that looks like success, but has failed: an error can be a cache hit, too.
func (q Query) ErrorsIn(s telemetry.Snapshot, p Point) (rate float64) {
	if q.name != "answered" || q.Compares() {
		return 0
	}

	for _, t := range s.Traffic {
		for _, target := range t.Targets {
			if t.Workload == p.Labels["workload"] && target.Target == p.Labels["by"] {
				rate += target.Rate * target.ErrorRate
			}
		}
	}
	return rate
}
