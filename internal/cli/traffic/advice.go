package traffic

import (
	"fmt"
	"math"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// trafficAdvice names the cause if requests waited or failed because something could not keep up with the rate.
func trafficAdvice(r traffic.Report) string {
	const reserve = 1.5 // response times vary
	needed := r.Concurrency()
	switch r.Bottleneck {
	case traffic.BottleneckMachine:
		return "this machine was busy: requests were up to " + numfmt.PreciseSeconds(r.Lateness.P99) + " late (p99), which is included in the latencies"
	case traffic.BottleneckConnections:
		each := float64(r.MaxConnections*r.Streams) / r.Prompt
		return fmt.Sprintf("this client had too few connections: with a response time of %s, %d can carry only %s%s; try --connections %.0f",
			numfmt.PreciseSeconds(r.Prompt), r.MaxConnections, numfmt.PreciseRate(math.Floor(each)), perTarget(r), math.Ceil(reserve*needed/float64(len(r.Targets)*r.Streams)))
	case traffic.BottleneckInFlight:
		return fmt.Sprintf("this client dropped requests because of its own limit: with a response time of %s, about %.0f requests are in flight; raise --max-in-flight",
			numfmt.PreciseSeconds(r.Prompt), math.Ceil(needed))
	case traffic.BottleneckPorts:
		return "a program on this machine has used up its ports for connections to " + r.NoPortsTo +
			": it opens a connection for each request, and ended connections keep their ports for a minute; let it reuse connections (keep-alive)"
	case traffic.BottleneckServer:
		if r.TotalSucceeded == 0 {
			return "" // the command ends with the error of the requests
		}
		return "the target did not keep up with the rate; use --closed to measure its maximum throughput"
	}
	return ""
}

func perTarget(r traffic.Report) string {
	if len(r.Targets) > 1 {
		return " to each target"
	}
	return ""
}
