package design

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/judge/load"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestAFailureThatNeedsNoFaultIsNotBlamedOnOne(t *testing.T) {
	on := &fakeSite{always: map[string]string{"survived": "half fail"}}
	_, result, _ := play(t, on, 3)
	objectives := result.Rounds[0].Objectives
	require.Equal(t, "even without a failure, half fail; db-2 (database) gets 60/s", objectives[1].Detail)
	require.Equal(t, []string{"kill db-1"}, on.faults)
	require.Equal(t, expect.Unknown, objectives[3].Verdict, "the users of the new start know nothing of the old prices")
}

func TestLastingHarmIsStillBlamedOnItsFault(t *testing.T) {
	on := &fakeSite{vital: "shop-1", exit: 1, lasting: true}
	_, result, _ := play(t, on, 3)
	require.Regexp(t, "^without shop-1, half fail", result.Rounds[0].Objectives[1].Detail)
	require.Equal(t, 2, on.starts)
	require.Equal(t, []string{"serve 100 2 0.5", "outage", "survived"}, on.checks[len(on.checks)-3:])
}

func TestLostDataNamesItsFailureAndNoBottleneck(t *testing.T) {
	_, result, _ := play(t, &fakeSite{vital: "db-1", exit: 1, reason: "3 orders are lost\ncause: data"}, 3)
	require.Equal(t, "when db-1 (database) died, 3 orders are lost", result.Rounds[0].Objectives[1].Detail)
}

func TestAWiringErrorShowsTheLogsAndGetsNoAdvice(t *testing.T) {
	on := &fakeSite{always: map[string]string{"serve": "all fail\ncause: wiring", "orders": "none"}}
	_, result, _ := play(t, on, 1)
	objectives := result.Rounds[0].Objectives
	require.Contains(t, objectives[0].Detail,
		"\nfront-1 | 12:00:01 *1 connect() failed\nfront-1 | 12:00:02 *3 no live upstreams")
	require.NotContains(t, objectives[0].Detail, "front-2")
	require.Equal(t, expect.Fails, objectives[2].Verdict)
	for _, o := range objectives {
		require.Empty(t, o.Lab, o.Text)
	}
}

func TestAVerdictOfABusyMachineIsRepeatedAndThenUnknown(t *testing.T) {
	busy := fakeSite{vital: "db-1", exit: 2, reason: load.Mark + ": the users could not send"}
	_, result, _ := play(t, &busy, 3)
	require.Equal(t, expect.Unknown, result.Rounds[0].Verdict)
	require.Equal(t, []string{"kill db-1", "kill db-1", "kill db-1"}, busy.faults)
}
