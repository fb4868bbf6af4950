package perform

import (
	"context"
	"iter"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// queueLab is a simulated lab with a queue that has a length in each second.
type queueLab struct {
	check.Nodes
	seconds int
	waited  float64
	length  func(second int) float64
}

func (l *queueLab) Now() time.Time { return time.Unix(int64(l.seconds), 0) }

func (l *queueLab) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for {
			l.seconds++
			node := telemetry.Node{Name: "db", Stats: map[string]float64{"queue": l.length(l.seconds)}}
			if !yield(telemetry.Snapshot{Time: l.Now(), Waited: l.waited, Nodes: []telemetry.Node{node}}, nil) {
				return
			}
		}
	}
}

// claimsShown returns what the learner sees of a claim about a queueLab, and the number of seconds that were read.
func claimsShown(
	t *testing.T, claim format.Claim, printed string, waited float64, length func(second int) float64,
) (shown string, seconds int) {
	lab := &queueLab{waited: waited, length: length}
	checked, err := checkClaims(t.Context(), format.LessonStep{Claims: []format.Claim{claim}}, printed, lab)
	require.NoError(t, err)
	var out strings.Builder
	checked.Say(console.New(nil, &out, &out))
	return out.String(), lab.seconds
}

var longQueue = format.Claim{Text: "queries that wait", Expect: "min(stat:queue{node=db}) > 100",
	And: "max(stat:queue{node=db}) < 500"}

func TestAClaimIsShownWithItsFigureAsSoonAsItHolds(t *testing.T) {
	grows := func(second int) float64 { return float64(400 * min(1, second/5)) }
	shown, seconds := claimsShown(t, longQueue, "", 0, grows)
	require.Contains(t, shown, "queries that wait: 400")
	require.NotContains(t, shown, "did not show")
	require.InDelta(t, 8, seconds, 1, "five seconds until the queue is long, and one window")
}

func TestAClaimThatTheLabContradictsIsShownAsSuch(t *testing.T) {
	shown, _ := claimsShown(t, longQueue, "", 0, func(int) float64 { return 0 })
	require.Regexp(t, `(?s)queries that wait: 0\s+expected > 100.*did not show what the text says`, shown)
	require.NotContains(t, shown, "busy")

	shown, _ = claimsShown(t, longQueue, "", 0.05, func(int) float64 { return 900 })
	require.Regexp(t, `queries that wait: 900\s+expected < 500`, shown)
	require.NotContains(t, shown, "busy", "load does not explain that much")

	shown, _ = claimsShown(t, longQueue, "", 0.05, func(int) float64 { return 510 })
	require.Regexp(t, `\?  queries that wait: 510\s+the machine was busy`, shown)
}

func TestAClaimAboutTheOutputNeedsNoMeasurement(t *testing.T) {
	claim := format.Claim{Text: "the login works", Prints: "welcome"}
	shown, seconds := claimsShown(t, claim, "welcome, Ada", 0, nil)
	require.NotContains(t, shown, "did not show")
	require.Zero(t, seconds)
	shown, _ = claimsShown(t, claim, "wrong code", 0.05, func(int) float64 { return 0 })
	require.Contains(t, shown, "the commands printed something else")
	require.NotContains(t, shown, "busy")
}

func TestTheValueOfAClaimIsRoundedIfItHolds(t *testing.T) {
	value := new(float64)
	for measured, want := range map[string]string{"205.8/s": "206/s", "22.33ms": "22ms", "46.53%": "47%", "0%": "0%"} {
		require.Equal(t, want, shownValue(expect.Result{Verdict: expect.Holds, Value: value, Measured: measured}))
		require.Equal(t, measured, shownValue(expect.Result{Verdict: expect.Fails, Value: value, Measured: measured}))
	}
	require.Equal(t, "10.0.0.2", shownValue(expect.Result{Verdict: expect.Holds, Measured: "10.0.0.2"}), "an output")
}
