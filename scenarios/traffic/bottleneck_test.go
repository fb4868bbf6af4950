package traffic

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

func TestTheBottleneckIsTheRealCause(t *testing.T) {
	spec := workload.Spec{Target: workload.Targets{"http://x"}, MaxInFlight: 100}.WithDefaults()
	even := func(s float64) telemetry.Latency {
		return telemetry.Latency{Count: 1000, Mean: s, P50: s, P90: s, P99: s, P999: s, Max: s}
	}
	// 100 requests per second to a server that always takes 300 ms need 30 connections.
	slow := Report{Targets: spec.Target, Asked: 100, Prompt: 0.3, Latency: even(0.3), Service: even(0.3), Delay: even(0.0001), MaxConnections: 1000, TotalSucceeded: 1000}
	for name, test := range map[string]struct {
		change func(*Report)
		want   Bottleneck
	}{
		"a server with a constant response time keeps up": {func(*Report) {}, ""},
		"16 connections are too few for it": {func(r *Report) {
			r.Connections, r.MaxConnections, r.Delay, r.Latency = 16, 16, even(1.2), even(1.5)
		}, BottleneckConnections},
		"16 connections are enough for a fast server, which then became slow": {func(r *Report) {
			r.Connections, r.MaxConnections, r.Prompt, r.Delay, r.Latency = 16, 16, 0.002, even(1.2), even(1.5)
		}, BottleneckServer},
		"requests waited for connections that were opened on demand": {func(r *Report) { r.Connections, r.Delay = 30, even(0.1) }, ""},
		"the client drops requests":                                  {func(r *Report) { r.Asked, r.Dropped = 1000, 50 }, BottleneckInFlight},
		"a server that stopped responding causes drops": {func(r *Report) {
			r.Prompt, r.Dropped = 0.002, 50
		}, BottleneckServer},
		"timeouts": {func(r *Report) {
			r.Errors, r.TotalFailed = []ErrorCount{{Kind: protocol.KindTimeout, Count: 100}}, 100
		}, BottleneckServer},
		"requests pile up in the server": {func(r *Report) {
			r.Series = []Point{{Scheduled: 100, Latency: even(0.1)}, {Scheduled: 100, Latency: even(0.6)}, {Latency: even(0.1)}}
		}, BottleneckServer},
		"this machine was busy":                     {func(r *Report) { r.Lateness, r.Latency = even(0.2), even(0.5) }, BottleneckMachine},
		"a closed loop has no rate to keep up with": {func(r *Report) { r.Latency = telemetry.Latency{} }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := slow
			test.change(&r)
			require.Equal(t, test.want, r.bottleneck(spec))
		})
	}
}

func TestTheAchievedRateCoversTheTimeThatAQueueTakes(t *testing.T) {
	r := Report{Elapsed: 10 * time.Second, Drained: 2 * time.Second, TotalSucceeded: 180, TotalFailed: 20}
	achieved, succeeded := r.rates() // a server that takes two seconds for each response, but keeps up
	require.Equal(t, []float64{20, 18}, []float64{achieved, succeeded})
	for _, queued := range []Bottleneck{BottleneckServer, BottleneckConnections} {
		r.Bottleneck = queued
		_, succeeded = r.rates()
		require.InDelta(t, 15, succeeded, 1e-9)
	}
	achieved, _ = Report{TotalSucceeded: 1}.rates()
	require.Zero(t, achieved)
}

func TestPromptRequestsShowTheServersOwnResponseTime(t *testing.T) {
	tally := newTally(shapeOf(workload.Spec{Target: workload.Targets{"http://x"}}.WithDefaults()))
	answer := &protocol.Answer{}
	ms := time.Millisecond
	for _, e := range []ending{{due: 0, sent: 0, end: 100 * ms}, {due: 0, sent: 5 * ms, end: 205 * ms}, {due: 0, sent: 500 * ms, end: 900 * ms}} {
		e.answer = answer
		e.target = &target{}
		tally.add(&e, new(due.Book))
	}
	require.Equal(t, 150*ms, tally.prompt.mean(), "the third request waited for a connection")
}
