package feed

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

func TestTheRequestsOfASuspensionDoNotCountForTheSecondAfterIt(t *testing.T) {
	const rate = 120
	resumed := time.Now()
	report := func(arrived, made time.Duration) telemetry.Traffic {
		total, requests := uint64(rate*made.Seconds()), &due.Report{To: made.Milliseconds()}
		return telemetry.Traffic{Since: resumed.Add(arrived), TotalSucceeded: total, Due: requests}
	}
	windows := telemetry.Steady{Achieved: rate - 1, Completed: rate / 2}

	afterSuspension := withTotals(windows, report(0, time.Second), report(time.Second, time.Minute))
	assert.Equal(t, windows, afterSuspension)

	ofRecording := withTotals(windows, report(0, time.Second), report(time.Second, 2*time.Second))
	assert.InDelta(t, rate, ofRecording.Achieved, 0)
}
