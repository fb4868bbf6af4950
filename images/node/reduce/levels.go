package reduce

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

var (
	stepLabels   = []string{"run", "level", "step", "first", "state"}
	currentSteps = prometheus.NewDesc("reduce_steps",
		"1 for each step of the current run, or else of the last one. first is the step's first shard.",
		stepLabels, nil)
	earlierSteps = prometheus.NewDesc("reduce_earlier_steps",
		"1 for each step of the run before that of reduce_steps.", stepLabels, nil)
)

// levels exports how far each level of the tree is.
type levels struct{ coordinator *Coordinator }

// Describe implements prometheus.Collector.
func (levels) Describe(to chan<- *prometheus.Desc) {
	to <- currentSteps
	to <- earlierSteps
}

// Collect implements prometheus.Collector.
func (l levels) Collect(to chan<- prometheus.Metric) {
	for _, metric := range l.metrics() {
		to <- metric
	}
}

func (l levels) metrics() []prometheus.Metric {
	c := l.coordinator
	c.mu.Lock()
	defer c.mu.Unlock()
	number := c.last
	if left := c.left(); len(left) > 0 {
		number = left[0].number
	}
	return append(stepsOf(c.runs[number], currentSteps), stepsOf(c.runs[number-1], earlierSteps)...)
}

// stepsOf returns a metric for each step of a run, which may be nil.
func stepsOf(r *run, desc *prometheus.Desc) (all []prometheus.Metric) {
	if r == nil {
		return nil
	}
	for _, p := range r.tree.parts {
		step, state := "merge", "blocked"
		if p.Mapped() {
			step = "map"
		}
		switch {
		case r.has(p):
			state = "done"
		case r.due(p):
			state = "due"
		}
		level := strconv.Itoa(r.tree.levels[p])
		all = append(all, prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, 1,
			r.name(), level, step, strconv.Itoa(p.From), state))
	}
	return all
}
