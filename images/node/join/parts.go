package join

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
)

// Names are chosen by clients, so only a few of them become labels.
const (
	namedJoins  = 5
	namedOldest = 3 // of the named joins, if that many are waiting
	namedParts  = 32
)

var (
	joinState = prometheus.NewDesc("join_state",
		"1 for the state of each of a few joins, or for told once the next stage has it.",
		[]string{"join", "state"}, nil)
	partState = prometheus.NewDesc("join_part",
		"1 for the state of each part of these joins: arrived, awaited, failed, late, missing or wasted.",
		[]string{"join", "part", "state"}, nil)
	waitingFor = prometheus.NewDesc("join_waiting_for", "Joins that are waiting for a part.", []string{"part"}, nil)
)

// collectParts exports which parts the joins have, and which they wait for. The joins are in the order of creation.
func collectParts(joins []barrier.Join, to chan<- prometheus.Metric) {
	waiting := map[string]float64{}
	count := func(part string, joins float64) {
		if _, known := waiting[part]; known || len(waiting) < namedParts {
			waiting[part] += joins
		}
	}
	for _, j := range joins {
		if j.State == barrier.Waiting {
			for _, part := range j.Missing() {
				count(part, 1)
			}
		}
	}
	for _, j := range notable(joins, time.Now()) {
		state := string(j.State)
		if !j.Told.IsZero() {
			state = "told"
		}
		to <- prometheus.MustNewConstMetric(joinState, prometheus.GaugeValue, 1, j.Name, state)
		for _, part := range j.Needs[:min(len(j.Needs), namedParts)] {
			count(part, 0)
			to <- prometheus.MustNewConstMetric(partState, prometheus.GaugeValue, 1, j.Name, part, stateOfPart(j, part))
		}
	}
	for part, joins := range waiting {
		to <- prometheus.MustNewConstMetric(waitingFor, prometheus.GaugeValue, joins, part)
	}
}

// notable returns the joins that have waited longest and the latest that a failed part has recently ended, and fills up
// with the newest ones.
func notable(joins []barrier.Join, now time.Time) (chosen []barrier.Join) {
	taken := map[string]bool{}
	for _, j := range joins {
		if j.State == barrier.Waiting && len(chosen) < namedOldest {
			chosen, taken[j.Name] = append(chosen, j), true
		}
	}
	for _, j := range slices.Backward(joins) {
		if endedWithFailure(j) && now.Sub(j.Ended) < recently {
			chosen, taken[j.Name] = append(chosen, j), true
			break
		}
	}
	for _, j := range slices.Backward(joins) {
		if !taken[j.Name] && len(chosen) < namedJoins {
			chosen = append(chosen, j)
		}
	}
	return chosen
}

func endedWithFailure(j barrier.Join) bool {
	incomplete := j.State == barrier.Failed || j.State == barrier.Partial
	return incomplete && len(j.Failures) > 0
}

func stateOfPart(j barrier.Join, part string) string {
	switch {
	case j.Has(part) && j.State == barrier.Failed:
		return "wasted"
	case j.Has(part):
		return "arrived"
	case slices.Contains(j.LateParts, part):
		return "late"
	case j.Failures[part].Attempt > 0:
		return "failed"
	case j.State == barrier.Waiting:
		return "awaited"
	}
	return "missing"
}
