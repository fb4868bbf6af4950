package join

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
)

// recently is how long a join counts as recent after it has ended.
const recently = 10 * time.Second

// Stats are the current statistics. All of them are derived from the journal, except Again.
type Stats struct {
	Joins   int `json:"joins"`
	Waiting int `json:"waiting"`
	Whole   int `json:"whole"`
	Partial int `json:"partial"`
	Failed  int `json:"failed"`
	// Unaccounted must be 0; any other value is a bug in the barrier.
	Unaccounted int `json:"unaccounted"`
	// Untold is the number of released joins that the next stage has not acknowledged yet.
	Untold int `json:"untold"`
	// Missing is the number of parts missing in released joins. Wasted is the number of parts that were discarded with
	// abandoned joins.
	Missing int `json:"missing_parts"`
	Wasted  int `json:"wasted_parts"`
	// Late is the number of parts that arrived after their join had ended without them. Discarded is Wasted plus Late.
	Late      int `json:"late_parts"`
	Discarded int `json:"discarded_parts"`
	// FailedAttempts is the number of failures that producers have reported.
	FailedAttempts int `json:"failed_attempts"`
	// RecentlyFailed is the number of joins that were abandoned within the last ten seconds.
	RecentlyFailed int `json:"recently_failed"`
	// Again is the number of joins that the next stage had already received, since the barrier started.
	Again int64 `json:"told_again"`
	// Oldest is the age of the oldest waiting join, in seconds.
	Oldest float64 `json:"oldest_seconds"`
	// Idle is the total time that parts have waited for others, in seconds.
	Idle float64 `json:"idle_seconds"`
}

// Stats returns the current statistics.
func (s *Server) Stats() Stats {
	now := time.Now()
	st := Stats{Again: s.again.Load()}
	idle := time.Duration(0)
	for _, j := range s.barrier.Joins() {
		st.Joins++
		idle += j.Idle(now)
		st.Late += len(j.LateParts)
		for _, failure := range j.Failures {
			st.FailedAttempts += failure.Attempt
		}

		switch j.State {
		case barrier.Waiting:
			st.Waiting++
			st.Oldest = max(st.Oldest, round(now.Sub(j.Began)))
		case barrier.Whole:
			st.Whole++
		case barrier.Partial:
			st.Partial++
			st.Missing += len(j.Needs) - len(j.Parts)
		case barrier.Failed:
			st.Failed++
			st.Wasted += len(j.Parts)
			if now.Sub(j.Ended) < recently {
				st.RecentlyFailed++
			}
		}
		if (j.State == barrier.Whole || j.State == barrier.Partial) && j.Told.IsZero() {
			st.Untold++
		}
	}
	st.Unaccounted, st.Idle = st.Joins-st.Waiting-st.Whole-st.Partial-st.Failed, round(idle)
	st.Discarded = st.Wasted + st.Late
	return st
}

// gauge is a metric that the collector exports.
type gauge struct {
	what  *prometheus.Desc
	value func(Stats) float64
}

func figure(name, help string, value func(Stats) float64) gauge {
	return gauge{prometheus.NewDesc("join_"+name, help, nil, nil), value}
}

var gauges = []gauge{
	figure("joins", "All joins in the journal.", func(s Stats) float64 { return float64(s.Joins) }),
	figure("waiting", "Joins that are waiting for parts.", func(s Stats) float64 { return float64(s.Waiting) }),
	figure("whole", "Joins released with all their parts.", func(s Stats) float64 { return float64(s.Whole) }),
	figure("partial", "Joins released without some of their parts.", func(s Stats) float64 { return float64(s.Partial) }),
	figure("failed", "Abandoned joins.", func(s Stats) float64 { return float64(s.Failed) }),
	figure("unaccounted", "Joins that are in none of these states.", func(s Stats) float64 { return float64(s.Unaccounted) }),
	figure("untold", "Released joins that the next stage has not acknowledged yet.", func(s Stats) float64 { return float64(s.Untold) }),
	figure("missing_parts", "Parts missing in released joins.", func(s Stats) float64 { return float64(s.Missing) }),
	figure("wasted_parts", "Parts discarded with abandoned joins.", func(s Stats) float64 { return float64(s.Wasted) }),
	figure("late_parts", "Parts that arrived after their join had ended without them.",
		func(s Stats) float64 { return float64(s.Late) }),
	figure("discarded_parts", "Wasted and late parts.", func(s Stats) float64 { return float64(s.Discarded) }),
	figure("failed_attempts", "Failures that producers have reported.",
		func(s Stats) float64 { return float64(s.FailedAttempts) }),
	figure("recently_failed", "Joins abandoned within the last ten seconds.",
		func(s Stats) float64 { return float64(s.RecentlyFailed) }),
	figure("told_again", "Notifications of joins that the next stage had already received, since the barrier started.", func(s Stats) float64 { return float64(s.Again) }),
	figure("oldest_seconds", "Age of the oldest waiting join.", func(s Stats) float64 { return s.Oldest }),
	figure("idle_seconds", "Total time that parts have waited for others.", func(s Stats) float64 { return s.Idle }),
}

// collector exports the statistics to Prometheus.
type collector struct{ server *Server }

// Describe implements prometheus.Collector.
func (c collector) Describe(to chan<- *prometheus.Desc) {
	for _, g := range gauges {
		to <- g.what
	}
	to <- joinState
	to <- partState
	to <- waitingFor
}

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) {
	s := c.server.Stats()
	for _, g := range gauges {
		to <- prometheus.MustNewConstMetric(g.what, prometheus.GaugeValue, g.value(s))
	}
	collectParts(c.server.barrier.Joins(), to)
}
