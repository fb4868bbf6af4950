package hostload

import (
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

// The figures are those of the lab leaf-count beside a compiler. On an idle machine, 39 % of its queries are slow.
func TestALabThatLacksProcessorTimeCanBeSlowerWithoutLimit(t *testing.T) {
	lab := func(waited float64, open int, faults ...telemetry.Fault) Disturbance {
		all := period(waited, 0)
		for i := range all {
			all[i].Traffic, all[i].Faults = []telemetry.Traffic{{Asked: 15, InFlight: open}}, faults
		}
		return Of(all)
	}
	assert.True(t, ExcusesLateness(lab(0.038, 60)))
	for name, d := range map[string]Disturbance{
		"the lab keeps up":               lab(0.038, 5),
		"it is overloaded by its design": lab(0.008, 60),
		"a fault holds the requests":     lab(0.038, 60, telemetry.Fault{Kind: "pause"}),
	} {
		assert.False(t, ExcusesLateness(d), name)
	}
	assert.True(t, ExcusesLateness(lab(0.4, 60, telemetry.Fault{Kind: "pause"})), "ddsctl's own client is starved")
}
