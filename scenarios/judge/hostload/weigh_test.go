package hostload

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

var (
	idle    Disturbance
	crowded = Disturbance{Typical: 0.01, Longest: 0.05}
	busy    = Disturbance{Typical: 0.09, Longest: 0.16}
	stalled = Disturbance{Typical: 0.03, Longest: 0.3, Stalled: 0.07}
)

func TestOnlyLatenessIsExcused(t *testing.T) {
	for kind, want := range map[Kind][]Outcome{
		Wrong:   {Failed, Failed, Failed, Failed},
		Unclear: {Failed, Failed, Failed, Doubtful},
		Late:    {Failed, Missed, Excused, Excused},
		Narrow:  {Missed, Missed, Excused, Excused},
	} {
		for i, waits := range []Disturbance{idle, crowded, busy, stalled} {
			assert.Equal(t, want[i], Weigh(Failure{Kind: kind, Waits: waits}), "kind %d, %+v", kind, waits)
		}
	}
}

func TestLatenessNeedsAControlThatIsInTime(t *testing.T) {
	for name, c := range map[string]struct {
		kind    Kind
		control Control
		want    Outcome
	}{
		"the control holds":              {Late, Control{Outcome: Held}, Failed},
		"it cannot be measured":          {Late, Control{Outcome: Inconclusive}, Excused},
		"it is late once":                {Late, Control{Outcome: Missed}, Excused},
		"it is late while the lab waits": {Late, Control{Failed, Failure{Kind: Late, Waits: crowded}}, Excused},
		"it is late on an idle machine":  {Late, Control{Failed, Failure{Kind: Late}}, Failed},
		"it is wrong":                    {Late, Control{Failed, Failure{Kind: Wrong, Waits: crowded}}, Failed},
		"lost data needs no control":     {Wrong, Control{Outcome: Inconclusive}, Failed},
	} {
		assert.Equal(t, c.want, Weigh(Failure{Kind: c.kind, Control: &c.control}), name)
	}
}

func TestWhichFiguresAreLate(t *testing.T) {
	piledUp := Disturbance{Typical: 0.03, Longest: 0.1, Backlog: true}
	for name, c := range map[string]struct {
		waits           Disturbance
		q               Quantity
		measured, bound float64
		want            Outcome
	}{
		"an idle machine":                  {idle, Latency, 0.11, 0.1, Failed},
		"slower by less than the waits":    {crowded, Latency, 0.12, 0.1, Excused},
		"much slower":                      {crowded, Latency, 0.5, 0.1, Missed},
		"a slower tail":                    {crowded, TailLatency, 0.2, 0.1, Excused},
		"too fast":                         {busy, Latency, 0.07, 0.1, Failed},
		"most are slow with a slow client": {busy, SlowShare, 0.985, 0.1, Excused},
		"a pool turns requests away":       {busy, FailedShare, 0.65, 0.05, Excused},
		"too few errors":                   {stalled, FailedShare, 0.2, 0.35, Failed},
		"all requests fail":                {stalled, FailedShare, 1, 0.05, Failed},
		"all requests time out":            {piledUp, FailedShare, 1, 0.05, Excused},
		"somewhat fewer":                   {crowded, Throughput, 95, 100, Excused},
		"far fewer":                        {crowded, Throughput, 40, 100, Missed},
		"none":                             {stalled, Throughput, 0, 100, Failed},
		"too many":                         {stalled, Throughput, 115, 100, Failed},
		"a count that is just off":         {busy, Other, 90, 100, Excused},
		"a count that is far off":          {stalled, Other, 50, 100, Failed},
		"one lost item":                    {stalled, Other, 1, 0, Failed},
		"one duplicate":                    {stalled, Other, 1, 1, Failed},
	} {
		assert.Equal(t, c.want, Weigh(Miss(c.q, c.measured, c.bound, c.waits)), name)
	}
}

func TestWaitsEarnNoPass(t *testing.T) {
	slow := func(seconds float64) bool { return seconds > 0.1 }
	assert.True(t, busy.Explains(Latency, 0.15, 0.1, slow))
	assert.False(t, crowded.Explains(Latency, 0.15, 0.1, slow))
	assert.False(t, busy.Explains(Latency, 0.05, 0.1, func(seconds float64) bool { return seconds < 0.1 }))
}
