package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// traffic adds the results of workloads to their clients and their links. If the wire has counted the same requests,
// the client's figures replace the wire's, so that the link agrees with the header.
func (m *Memory) traffic(all []telemetry.Traffic) {
	measured := map[*link]load{}
	same := true
	for _, t := range all {
		stalled := diagram.Stalled(t)
		t = t.Steadied()
		client := m.nodes[t.Client]
		if client != nil {
			client.workloads++
		}
		if client != nil && !slices.Contains(m.Ignored, t.Workload) {
			client.achieved += t.Achieved
			client.succeeded += t.Succeeded
			client.p99 = max(client.p99, t.Latency.P99)
			if stalled {
				client.stalled += t.InFlight
			}
		}
		host, linked := diagram.TargetHost(t.Target), false
		for name, l := range m.links {
			if name.from != t.Client {
				continue
			}
			if to := m.nodes[name.to]; to != nil && (to.Name == host || (to.Service == host && m.replicas(host) == 1)) {
				sum := measured[l]
				expired := symptom.Unsent(t) - t.Dropped // they count as failed, but were never on the link
				sent := max(t.Achieved-expired, t.Succeeded)
				sum.add(load{known: true, rate: sent, judged: sent, failed: sent - t.Succeeded, p99: t.Latency.P99})
				measured[l] = sum
				linked = true
			}
		}
		same = same && linked && describesLink(t)
	}
	for l, sum := range measured {
		switch {
		case !l.load.known, l.load.rate == 0 && l.load.waiting == 0: // such as connections that are closed at once
			l.load = sum
		case same && l.load.waiting == 0 && !l.load.background():
			sum.opaque, sum.http, sum.p50 = l.load.opaque, l.load.http, l.load.p50
			l.load = sum
		case l.load.opaque != "":
			l.load.judged, l.load.failed = sum.judged, sum.failed
		}
	}
}

func (m *Memory) replicas(service string) int {
	n := 0
	for _, o := range m.nodes {
		if o.Service == service {
			n++
		}
	}
	return n
}

// describesLink reports whether the figures of a workload are also those of the link to its target. A Kafka client
// sends batches, also to other brokers.
func describesLink(t telemetry.Traffic) bool {
	return t.OtherTargets == 0 && t.Protocol != "kafka" && symptom.Unsent(t) == 0
}
