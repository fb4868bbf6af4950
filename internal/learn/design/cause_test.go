package design

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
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
	busy := fakeSite{vital: "db-1", exit: 2, reason: hostload.Mark + ": the users could not send"}
	_, result, _ := play(t, &busy, 3)
	require.Equal(t, expect.Unknown, result.Rounds[0].Verdict)
	require.Equal(t, []string{"kill db-1", "kill db-1", "kill db-1"}, busy.faults)
}

func TestTheTestersCauseDecidesWhatLoadCanExcuse(t *testing.T) {
	machines := []hostload.Disturbance{{}, {Typical: 0.02, Longest: 0.07}, {Typical: 0.06, Longest: 0.2}}
	for cause, want := range map[string][]hostload.Outcome{
		"":                     {hostload.Failed, hostload.Missed, hostload.Excused},
		causeNarrow:            {hostload.Missed, hostload.Missed, hostload.Excused},
		causeData:              {hostload.Failed, hostload.Failed, hostload.Failed},
		causeWiring:            {hostload.Failed, hostload.Failed, hostload.Failed},
		causeBacklog + "0.948": {hostload.Failed, hostload.Excused, hostload.Excused},
		causeBacklog + "0.652": {hostload.Failed, hostload.Excused, hostload.Excused}, // 2.3 s instead of 1.5 s
		causeBacklog + "0.417": {hostload.Failed, hostload.Missed, hostload.Excused},
	} {
		for i, waits := range machines {
			require.Equal(t, want[i], hostload.Weigh(failureOf(cause, waits, waits)), "%q, %+v", cause, waits)
		}
	}
}

func TestANarrowMissFailsOnlyIfItRepeats(t *testing.T) {
	narrow := reply{1, "2 % of searches fail\ncause: narrow"}
	_, result, counted := play(t, &fakeSite{replies: map[string][]reply{"serve": {narrow}}}, 1)
	once := result.Rounds[0].Objectives[0]
	require.Equal(t, expect.Unknown, once.Verdict)
	require.Regexp(t, "^2 % of searches fail.*"+hostload.NotRepeated, once.Detail)
	require.Empty(t, once.Lab)
	require.Zero(t, counted)

	_, result, _ = play(t, &fakeSite{replies: map[string][]reply{"serve": {narrow, narrow}}}, 1)
	require.Equal(t, expect.Fails, result.Rounds[0].Verdict)

	_, result, _ = play(t, &fakeSite{replies: map[string][]reply{"survived": {narrow, narrow}}}, 3)
	require.Equal(t, expect.Fails, result.Rounds[0].Verdict, "also during a fault")
}

func TestAFailureWhoseControlCannotBeMeasuredIsUnknown(t *testing.T) {
	busy := reply{2, hostload.Mark + ": the users could not send"}
	for reason, want := range map[string]expect.Verdict{
		"half fail":                      expect.Unknown,
		"3 orders are lost\ncause: data": expect.Fails,
	} {
		_, result, _ := play(t, &fakeSite{replies: map[string][]reply{"survived": {{1, reason}, busy, busy, busy}}}, 3)
		require.Equal(t, want, result.Rounds[0].Verdict, reason)
	}
}

func TestAVerdictNamesTheNodesThatTheTesterKnowsByAddress(t *testing.T) {
	on := &fakeSite{always: map[string]string{"right": "10.0.0.2, 10.0.0.21 and 10.0.0.9 booked\ncause: data"}}
	_, result, _ := play(t, on, 1)
	require.Equal(t, "shop-1, shop-2 and 10.0.0.9 booked", result.Rounds[0].Objectives[1].Detail)
}

func TestASlowStartOnABusyMachineIsUnknown(t *testing.T) {
	for busy, want := range map[bool]expect.Verdict{false: expect.Fails, true: expect.Unknown} {
		late := &ready.TimeoutError{Service: "front", Waiting: "tcp port 8080"}
		_, result, _ := play(t, &fakeSite{unready: late, busy: busy}, 1)
		require.Equal(t, want, result.Rounds[0].Verdict)
		require.Contains(t, result.Rounds[0].Objectives[0].Detail, "front is not ready")
	}
}
