package expect

// This file describes what a value in the language of expectations is about.

// Subject is what a value reads.
type Subject struct {
	Aspect Aspect
	// Workload is the workload whose requests it describes. It is "" for all of them, and if the Aspect is Lab.
	Workload string
	// Final is true if it reads only the end of its window.
	Final bool
	// Peak is true if it is the highest value in its window.
	Peak bool
	// Percentile is from 0 to 1 if it is a percentile of the users' latencies, and otherwise 0.
	Percentile float64
}

// Aspect is a side of the users' requests, or the lab behind them.
type Aspect int

// The aspects.
const (
	AboutLab       Aspect = iota // nodes, links and faults
	AboutFailures                // how many requests have failed
	AboutSuccesses               // how many have succeeded
	AboutStatuses                // with which status they have ended; an error can be the right one
	AboutLatency                 // how long they have taken
	AboutMisses                  // how many reads have found nothing
	AboutServers                 // which server has answered them
	AboutTraffic                 // anything else about them
)

// Covers reports whether the value describes one side of a workload's requests.
func (s Subject) Covers(aspect Aspect, workload string) bool {
	own := s.Aspect
	if own == AboutSuccesses || own == AboutStatuses {
		own = AboutFailures
	}
	return own == aspect && s.Includes(workload)
}

// Includes reports whether the value is limited to a workload, or to none.
func (s Subject) Includes(workload string) bool { return s.Workload == "" || s.Workload == workload }
