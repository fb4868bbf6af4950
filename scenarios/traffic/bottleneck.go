package traffic

import (
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// Bottleneck is the cause if requests waited or failed because something could not keep up with the rate.
type Bottleneck string

// The bottlenecks.
const (
	BottleneckMachine     Bottleneck = "machine"       // the client's machine was too busy to send requests on time
	BottleneckConnections Bottleneck = "connections"   // the client had too few connections for the server's response time
	BottleneckInFlight    Bottleneck = "max_in_flight" // the client dropped requests because of its own limit
	BottleneckServer      Bottleneck = "server"        // the server became too slow
	BottleneckPorts       Bottleneck = "ports"         // a program on the client's machine has no free ports for more connections
)

// Thresholds for bottlenecks. Below them, requests wait no longer than on any machine that does other work too.
const (
	noticeableLateness = 2 * time.Millisecond
	noticeableWait     = 5 * time.Millisecond
	noticeableRise     = 100 * time.Millisecond
	noticeableShare    = 0.01 // of the requests
)

// bottleneck finds the cause. To tell the client's limits from a slow server, it compares each limit with the number of
// requests that have to be in progress at the same time, which follows from the rate and the response time of the
// server without a queue in front of it (Little's law).
func (r Report) bottleneck(spec workload.Spec) Bottleneck {
	if spec.Loop != workload.LoopOpen || r.Latency.Count == 0 {
		return ""
	}
	if r.Lateness.P99 > noticeableLateness.Seconds() && r.Lateness.P99 > r.Latency.P99/4 {
		return BottleneckMachine
	}
	needed := r.Concurrency()
	if r.Dropped > 0 {
		if needed > float64(spec.MaxInFlight) {
			return BottleneckInFlight
		}
		return BottleneckServer
	}
	// While connections are added, requests only wait until they are open.
	waited := r.count(KindWaited) > 0 || r.Connections >= r.MaxConnections &&
		r.Delay.P99 > max(noticeableWait.Seconds(), r.Service.P50/10) && r.Delay.P99 > 2*r.Lateness.P99
	switch {
	case waited && needed > float64(len(r.Targets)*r.MaxConnections*spec.Streams):
		return BottleneckConnections
	case waited, r.count(protocol.KindTimeout) > uint64(noticeableShare*float64(r.TotalSucceeded+r.TotalFailed)), r.slowed():
		return BottleneckServer
	}
	return ""
}

// Concurrency returns how many requests have to be in progress at the same time to reach the rate, if the server
// responds as fast as it does to requests that do not wait.
func (r Report) Concurrency() float64 { return r.Asked * r.Prompt }

func (r Report) count(kind string) uint64 {
	for _, e := range r.Errors {
		if e.Kind == kind {
			return e.Count
		}
	}
	return 0
}

// slowed reports whether responses took much longer at the end of the run than at its start, which happens if requests
// pile up in the server.
func (r Report) slowed() bool {
	var points []Point
	for _, p := range r.Series {
		if p.Latency.Count > 0 && p.Scheduled > 0 {
			points = append(points, p)
		}
	}
	if len(points) < 2 {
		return false
	}
	from, to := points[0].Latency.P50, points[len(points)-1].Latency.P50
	return to > 2*from && to-from > noticeableRise.Seconds()
}
