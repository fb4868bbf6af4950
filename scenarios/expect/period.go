package expect

import "time"

// SettleLimit is how long after the end of a period it is worth waiting for its open requests.
const SettleLimit = 15 * time.Second

// Requests counts the requests that were due in a period. Those that have not ended are still open.
type Requests struct {
	Due, Ended uint64
	Failed     uint64 // including those that the client dropped
}

// Requests counts the requests of a workload that were due between Start and End. The name "" selects all workloads.
func (r Run) Requests(workload string) Requests {
	var sum Requests
	for _, s := range measuredSince(within(r.Snapshots, r.Start, r.End), r.Start) {
		for _, t := range s.Traffic {
			if workload == "" || t.Workload == workload {
				sum.Ended += t.Completed
				sum.Failed += t.Failed
			}
		}
	}
	sum.Due = sum.Ended
	return sum
}

// Settled reports whether all requests that were due between Start and End have ended. The Snapshots after End show
// how they ended.
func (r Run) Settled() bool {
	all := r.Requests("")
	return all.Ended == all.Due
}

// Settled reports whether later Snapshots can no longer change the verdict.
func (e Expectation) Settled(run Run) bool { return !e.OfTraffic() || run.Settled() }

// Settled reports whether later Snapshots can no longer change the value.
func (v Value) Settled(run Run) bool { return Expectation{call: v.call, window: v.window}.Settled(run) }
