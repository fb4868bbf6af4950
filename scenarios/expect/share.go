package expect

import (
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// ofRequests returns two sums over the requests of a Snapshot, usually their numbers: of those that a metric counts, and
// of all that it is a fraction of.
type ofRequests func(s telemetry.Snapshot, labels map[string]string) (part, whole float64)

// read returns the fraction in one Snapshot, and false if no requests ended.
func (of ofRequests) read(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
	part, whole := of(s, labels)
	if whole <= 0 {
		return 0, false
	}
	return part / whole, true
}

// sum adds up the samples.
func (of ofRequests) sum(samples []telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	for _, s := range samples {
		p, w := of(s, labels)
		part, whole = part+p, whole+w
	}
	return part, whole
}

// overWindow returns the fraction over all requests of the samples, not the mean of the fractions.
func (of ofRequests) overWindow(samples []telemetry.Snapshot, labels map[string]string) (float64, time.Time, bool) {
	part, whole := of.sum(samples, labels)
	if whole <= 0 {
		return 0, time.Time{}, false
	}
	return part / whole, time.Time{}, true
}

// requests returns the numbers of completed and failed requests of a workload or of one of its servers. Older recordings
// have only their rates.
func requests(s telemetry.Snapshot, completed, failed uint64, rate, errorRate float64) (all, wrong float64) {
	if completed > 0 {
		return float64(completed), float64(failed)
	}
	seconds := s.Window.Seconds()
	if seconds <= 0 {
		seconds = 1
	}
	return rate * seconds, rate * errorRate * seconds
}

// failedRequests counts failed requests out of those that have ended. With the label by, it counts only requests that
// this server answered.
func failedRequests(s telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	by, split := labels["by"]
	for _, t := range selected(s, labels) {
		if !split {
			all, wrong := requests(s, t.Completed, t.Failed, t.Achieved, t.ErrorRate())
			part, whole = part+wrong, whole+all
			continue
		}
		for _, target := range t.Targets {
			if target.Target == by {
				all, wrong := requests(s, target.Completed, target.Failed, target.Rate, target.ErrorRate)
				part, whole = part+wrong, whole+all
			}
		}
	}
	return part, whole
}

// answeredBy counts the requests that the server in the label by answered, out of those whose server is known.
func answeredBy(s telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	for _, t := range selected(s, labels) {
		for _, target := range t.Targets {
			all, _ := requests(s, target.Completed, target.Failed, target.Rate, target.ErrorRate)
			whole += all
			if target.Target == labels["by"] {
				part += all
			}
		}
	}
	return part, whole
}

// withStatus counts the responses with the HTTP status in the label code, such as 302 or 5xx, out of all responses.
func withStatus(s telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	code := strings.TrimSuffix(labels["code"], "xx")
	for _, t := range selected(s, labels) {
		for status, count := range t.Statuses {
			whole += float64(count)
			if strings.HasPrefix(status, code) {
				part += float64(count)
			}
		}
	}
	return part, whole
}

// missedReads counts the reads of a key-value store that have found nothing, out of those that were answered. The
// client only reports their share, so each Snapshot counts with all of its successful requests.
func missedReads(s telemetry.Snapshot, labels map[string]string) (part, whole float64) {
	for _, t := range selected(s, labels) {
		if hits, reads := t.Stats["hit_rate"]; reads {
			all, wrong := requests(s, t.Completed, t.Failed, t.Achieved, t.ErrorRate())
			part, whole = part+(1-hits)*(all-wrong), whole+all-wrong
		}
	}
	return part, whole
}

var statusPattern = lazyre.New(`^[1-5](xx|[0-9][0-9])$`)

func checkStatus(labels map[string]string) error {
	if !statusPattern.MatchString(labels["code"]) {
		return fmt.Errorf("the label code needs an HTTP status such as 302 or 5xx, not %q", labels["code"])
	}
	return nil
}

// meanLatency sums up the latencies, and counts the requests with a latency.
func meanLatency(s telemetry.Snapshot, labels map[string]string) (sum, count float64) {
	for _, t := range selected(s, labels) {
		sum, count = sum+t.Latency.Mean*float64(t.Latency.Count), count+float64(t.Latency.Count)
	}
	return sum, count
}
