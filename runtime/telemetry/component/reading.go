// Package component describes the metrics that a lab's components publish. The clients that read them are in package
// reader, so that code which only uses the metrics does not link those clients.
package component

// Reading contains the metrics of a component at one moment.
type Reading struct {
	// Gauges are current values under their usual names: keys, connected_clients, hit_rate (0 to 1), ...
	Gauges map[string]float64
	// Counters only grow while the component is running.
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
