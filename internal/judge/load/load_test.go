package load

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// period returns ten seconds on a fully used machine, with the usual wait in each Snapshot but one.
func period(usual, once float64) []telemetry.Snapshot {
	all := make([]telemetry.Snapshot, 20)
	for i := range all {
		all[i] = telemetry.Snapshot{Time: time.Time{}.Add(time.Duration(i) * interval), Busy: new(1.0), Waited: usual}
	}
	all[7].Traffic = []telemetry.Traffic{{Late: once}}
	return all
}

func TestOnlyWaitingIsADisturbance(t *testing.T) {
	assert.Empty(t, Of(nil).Warning())
	assert.Empty(t, Of(period(0.001, 0.02)).Warning(), "the processors were in use, but the lab got its turn")
	assert.Contains(t, Of(period(0.03, 0)).Warning(), "waited up to 30ms")
	assert.False(t, Of(period(0.03, 0)).ExplainsFailure())
	assert.False(t, Of(period(0, 0.3)).ExplainsFailure(), "one short stall in ten seconds")
	assert.InDelta(t, 0.1, Of(period(0, 1)).Stalled, 1e-9)
	assert.True(t, Of(period(0, 1)).ExplainsFailure())
}

func TestLoadExplainsSomewhatSlowerOrFewerResponses(t *testing.T) {
	idle, busy, stalled, frozen := Of(period(0, 0)), Of(period(0.03, 0.1)), Of(period(0.03, 1)), Of(period(0.5, 9))
	for _, c := range []struct {
		name                           string
		d                              Disturbance
		q                              Quantity
		measured, predicted, tolerance float64
		explained                      bool
	}{
		{"an idle machine", idle, Latency, 0.16, 0.1, 0.02, false},
		{"somewhat slower", busy, Latency, 0.16, 0.1, 0.02, true},
		{"much slower", busy, Latency, 0.5, 0.1, 0.02, false},
		{"faster", busy, Latency, 0.07, 0.1, 0.02, false},
		{"a pass that only the load has caused", busy, Latency, 0.04, 0.04, 0.01, true},
		{"a slower tail", busy, TailLatency, 0.3, 0.1, 0.02, true},
		{"a right tail", busy, TailLatency, 0.3, 0.3, 0.05, false},
		{"a right share of slow requests", busy, SlowShare, 0.1, 0.1, 0.02, false},
		{"somewhat fewer", busy, Throughput, 85, 100, 10, true},
		{"far fewer", busy, Throughput, 40, 100, 10, false},
		{"more", frozen, Throughput, 115, 100, 10, false},
		{"a right rate", busy, Throughput, 98, 100, 10, false},
		{"errors without a stall", busy, FailedShare, 0.5, 0.35, 0.06, false},
		{"errors with a stall", stalled, FailedShare, 0.5, 0.35, 0.06, true},
		{"all requests fail", frozen, FailedShare, 1, 0.35, 0.06, false},
		{"all requests fail as predicted", frozen, FailedShare, 1, 1, 0.06, false},
		{"fewer errors", frozen, FailedShare, 0.2, 0.35, 0.06, false},
		{"some slow requests", busy, SlowShare, 0.1, 0, 0.02, true},
		{"a count that is just off", busy, Other, 540, 480, 50, true},
		{"a count that is far off", frozen, Other, 540, 300, 50, false},
		{"a right count", frozen, Other, 540, 540, 5, false},
	} {
		holds := func(v float64) bool { return math.Abs(v-c.predicted) <= c.tolerance }
		assert.Equal(t, c.explained, c.d.Explains(c.q, c.measured, c.predicted, holds), c.name)
	}
}

// The figures are those of the lab leaf-count beside a compiler. On an idle machine, 39 % of its queries are slow.
func TestALabThatLacksProcessorTimeCanBeSlowerWithoutLimit(t *testing.T) {
	lab := func(waited float64, open int, faults ...telemetry.Fault) Disturbance {
		all := period(waited, 0)
		for i := range all {
			all[i].Traffic, all[i].Faults = []telemetry.Traffic{{Asked: 15, InFlight: open}}, faults
		}
		return Of(all)
	}
	near := func(predicted float64) func(float64) bool {
		return func(v float64) bool { return math.Abs(v-predicted) <= 0.11 }
	}
	starved := lab(0.038, 60)
	assert.True(t, starved.Explains(SlowShare, 1, 0.39, near(0.39)), "the right answer does not fail")
	assert.True(t, starved.Explains(SlowShare, 1, 0.95, near(0.95)), "a wrong one does not pass")
	assert.False(t, starved.Explains(Latency, 3, 0, func(v float64) bool { return v < 5 }), "it was fast enough anyway")
	for name, d := range map[string]Disturbance{
		"the lab keeps up":               lab(0.038, 5),
		"it is overloaded by its design": lab(0.008, 60),
		"a fault holds the requests":     lab(0.038, 60, telemetry.Fault{Kind: "pause"}),
	} {
		assert.False(t, d.Explains(SlowShare, 1, 0.39, near(0.39)), name)
	}
}
