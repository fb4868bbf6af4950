// Package component describes the metrics that a lab's components publish. The clients that read them are in package
// reader, so that code which only uses the metrics does not link those clients.
package component

import "time"

// Reading contains the metrics of a component at one moment.
type Reading struct {
	// Gauges are current values under their usual names: keys, connected_clients, hit_rate (0 to 1), ...
	Gauges map[string]float64
	// Counters only grow while the component is running. Rates converts them into values per second.
	Counters map[string]float64
	// Series contains the single values of the metrics with labels. Gauges and Counters have their sums.
	Series []Series `json:",omitempty"`
	// Role is the component's role if it reports one: leader, follower, replica, ...
	Role string
	// Topics contains the names of a broker's topics by their IDs, which newer requests contain instead.
	Topics map[string]string `json:",omitempty"`
	// Offsets contains the positions that this broker knows. The lag of a topic follows from those of all brokers.
	Offsets []Offset `json:",omitempty"`
	// Groups contains the consumer groups that this broker coordinates.
	Groups []Group `json:",omitempty"`
}

// Series is one value of a metric, with the labels that distinguish it from the others.
type Series struct {
	Name    string
	Labels  map[string]string `json:",omitempty"`
	Value   float64
	Counter bool `json:",omitempty"`
}

// Rates returns values per second, named NAME_per_second, from two readings of a component that were taken dt apart. A
// counter that decreased because the component restarted has no rate.
func Rates(before, after Reading, dt time.Duration) map[string]float64 {
	rates := map[string]float64{}
	if dt <= 0 {
		return rates
	}
	for name, now := range after.Counters {
		if was, ok := before.Counters[name]; ok && now >= was {
			rates[name+"_per_second"] = (now - was) / dt.Seconds()
		}
	}
	return rates
}

// HitRate returns hits divided by lookups between two readings, or false if there were no lookups.
func HitRate(before, after Reading) (float64, bool) {
	hits := after.Counters["hits"] - before.Counters["hits"]
	misses := after.Counters["misses"] - before.Counters["misses"]
	if hits < 0 || misses < 0 || hits+misses == 0 {
		return 0, false
	}
	return hits / (hits + misses), true
}
