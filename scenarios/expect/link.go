package expect

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// onLinks returns the form of a metric that the labels from and to select: it counts the requests on links instead of
// those of workloads. Other metrics, and metrics without these labels, are returned unchanged.
func onLinks(m metric, labels map[string]string) (metric, error) {
	if !slices.Contains(m.labels, "workload") || labels["from"]+labels["to"] == "" {
		return m, nil
	}
	if labels["workload"]+labels["by"] != "" {
		return m, fmt.Errorf("%s is about a workload or about a link: use from and to without other labels", m.name)
	}
	m.labels, m.sampled, m.ofLinks = linkLabels, true, true
	if q, ok := percentiles[m.name]; ok {
		m.read = func(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
			return period.Percentile(linkLatencies(s, labels), q)
		}
	} else {
		m.of, m.read = failedOnLinks, ofRequests(failedOnLinks).read
	}
	return m, nil
}

// selects reports whether the labels select a link. A label names a node, or all nodes of a service.
func selects(labels map[string]string, s telemetry.Snapshot, l telemetry.Link) bool {
	is := func(label, node string) bool {
		name := labels[label]
		return name == "" || name == node || slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == node && n.Service == name })
	}
	return is("from", l.From) && is("to", l.To)
}

// linkRequests returns the requests on the selected links.
func linkRequests(s telemetry.Snapshot, labels map[string]string) []*telemetry.Requests {
	var all []*telemetry.Requests
	for _, l := range s.Links {
		if l.Requests != nil && selects(labels, s, l) {
			all = append(all, l.Requests)
		}
	}
	return all
}

// links returns the selected links of a Snapshot. Requests with unreadable responses have a latency, but no outcome.
func (c call) links(s telemetry.Snapshot) (all []period.Stream) {
	for _, l := range s.Links {
		if l.Requests == nil || !selects(c.labels, s, l) {
			continue
		}
		report := l.Requests.Due
		if report != nil && !hasOutcomes(l.Requests) {
			report = new(*report)
			report.Ended = nil
		}
		all = append(all, period.Stream{Link: fmt.Sprint(l.From, " ", l.To, " ", l.Port), Report: report})
	}
	return all
}

// hasOutcomes reports whether a link's share of errors is known. A reply that cannot be read may be an error, too, so
// there it is known only if all requests have failed.
func hasOutcomes(r *telemetry.Requests) bool {
	return r.ErrorRate != nil && (!reqkind.IsOpaque(r.Protocol) || *r.ErrorRate == 1)
}

// countedSince returns the samples without those whose requests on links were partly counted before from.
func countedSince(samples []telemetry.Snapshot, labels map[string]string, from time.Time) []telemetry.Snapshot {
	early := func(s telemetry.Snapshot) bool {
		_, seconds := sentOnLinks(s, labels)
		return s.Time.Sub(from).Seconds() < seconds
	}
	for len(samples) > 0 && early(samples[0]) {
		samples = samples[1:]
	}
	return samples
}

// failedOnLinks counts failed requests out of those that have ended. It leaves out links with unreadable responses.
func failedOnLinks(s telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	for _, r := range linkRequests(s, labels) {
		if hasOutcomes(r) {
			part, whole = part+float64(r.Latest.Failed), whole+float64(r.Latest.Ended)
		}
	}
	return part, whole
}

// sentOnLinks returns the requests that were sent, and the seconds that they were counted for.
func sentOnLinks(s telemetry.Snapshot, labels map[string]string) (sent, seconds float64) {
	for _, r := range linkRequests(s, labels) {
		sent, seconds = sent+float64(r.Latest.Sent), max(seconds, r.Latest.Period.Seconds())
	}
	return sent, seconds
}

func linkLatencies(s telemetry.Snapshot, labels map[string]string) (all []telemetry.Bucket) {
	for _, r := range linkRequests(s, labels) {
		all = append(all, r.Latest.Histogram...)
	}
	return all
}

// unmeasured explains why a window has no value.
func (c call) unmeasured() string {
	var labels []string
	for _, key := range slices.Sorted(maps.Keys(c.labels)) {
		labels = append(labels, key+"="+c.labels[key])
	}
	selector := c.metric.name
	if labels != nil {
		selector += "{" + strings.Join(labels, ",") + "}"
	}

	why := "no measurement of " + selector + " in this part of the run"
	if c.metric.ofLinks {
		why += ": no requests were read on this link (a simulation reads none; for a running lab, see `ddsctl lab watch`)"
	}
	return why
}
