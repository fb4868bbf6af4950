package moment

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var start = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC) // as in a bubble of synctest

func second(n int) time.Time { return start.Add(time.Duration(n) * time.Second) }

// run returns a Snapshot for each letter, a second apart. A digit is the rate of failures, and a space has no traffic.
// In faults, each letter other than a space is the ID of a fault.
func run(failures, faults string) (all []telemetry.Snapshot) {
	for i, digit := range failures {
		s := telemetry.Snapshot{Time: second(i)}
		if digit != ' ' {
			s.Traffic = []telemetry.Traffic{{Workload: "shop"}}
		}
		if digit > '0' {
			s.Traffic[0].Errors = map[string]float64{"timeout": 1, "refused": float64(digit - '1')}
		}
		if i < len(faults) && faults[i] != ' ' {
			s.Faults = []telemetry.Fault{{ID: faults[i : i+1], Kind: "kill"}}
		}
		all = append(all, s)
	}
	return all
}

func when(conditions ...string) format.Moment { return format.Moment{When: conditions} }

func TestFind(t *testing.T) {
	recovery := format.Moment{After: []string{"failures > 5"}, When: []string{"failures == 0"}}
	brief := format.Moment{When: []string{"failures > 5"}, Window: workload.Duration(time.Second)}
	for name, c := range map[string]struct {
		moment           format.Moment
		failures, faults string
		before, at       int
		missed           string
	}{
		"the mean of three seconds": {
			moment: when("failures > 5"), failures: "0000009999", faults: "     aaaaa", before: 4, at: 9},
		"it lingers for two seconds": {
			moment: brief, failures: "0000009999999", faults: "     aaaaaaaa", before: 4, at: 8},
		"a shorter window": {
			moment: brief, failures: "0000009000", faults: "     aaaaa", before: 4, at: 6},
		"not what the previous step has left": {
			moment: when("failures > 5"), failures: "99999900000", faults: "aaaa   bbbb",
			missed: "expected failures > 5, measured 0 to 0"},
		"less than a window": {
			moment: when("failures == 0"), failures: "0000", missed: "the lab was not measured for long enough"},
		"not before the fault": {
			moment: when("failures == 0"), failures: "00000099999", faults: "      aaaaa",
			missed: "expected failures == 0, measured 9 to 9"},
		"without a fault": {
			moment: when("failures{workload=shop} == 0"), failures: "0000000", before: 2, at: 6},
		"after the fault has healed": {
			moment: when("failures > 5", "faults == 0"), failures: "00009999999", faults: "    aaa", before: 3, at: 10},
		"after something else": {
			moment: recovery, failures: "00000000900000", before: 8, at: 13},
		"a recovery needs a failure": {
			moment: recovery, failures: "00000000000000", missed: "expected failures > 5, measured 0 to 0"},
		"no traffic is not the same as no failures": {
			moment: when("failures == 0"), failures: "         ", missed: "expected failures == 0, measured nothing"},
		"another workload": {
			moment: when("failures{workload=x} < 1"), failures: "0000000",
			missed: "expected failures{workload=x} < 1, measured nothing"},
		"one after the other": {
			moment: when("failures > 5", "failures < 1"), failures: "000000999999",
			missed: "its conditions were never met at the same time"},
		"too long after the verdict": {
			moment: when("failures > 0"), failures: "000000000000000099",
			missed: "expected failures > 0, measured 0 to 0"},
	} {
		t.Run(name, func(t *testing.T) {
			found, err := Find(c.moment, run(c.failures, c.faults), second(2), second(10))
			if c.missed != "" {
				require.EqualError(t, err, c.missed)
				return
			}
			require.NoError(t, err)
			want := Found{Moment: c.moment, Before: second(c.before), At: second(c.at)}
			want.From = want.Before.Add(-LeadIn)
			assert.Equal(t, want, found)
		})
	}
}

func TestACureComesAheadOfTheFaultOfALaterCheck(t *testing.T) {
	cure := format.Moment{After: []string{"faults == 0"}, When: []string{"failures == 0"}, Cure: &format.Cure{}}
	seen := run("000000000000000", "        aaaaaaa")
	found, err := Find(cure, seen, second(0), second(14))
	require.NoError(t, err)
	assert.Empty(t, found.In(seen).Faults())
}

func TestAwaitWaitsForLateStatisticsButNotForEver(t *testing.T) {
	for failures, comes := range map[string]bool{"0999999999999": true, "0000000099999": false} {
		synctest.Test(t, func(t *testing.T) {
			all := run(failures, "")
			seen := func() []telemetry.Snapshot { return all[:1+time.Since(start)/time.Second] }
			_, err := Await(t.Context(), when("failures > 5"), seen, start)
			assert.Equal(t, comes, err == nil, err)
			assert.Less(t, time.Since(start), Patience+time.Second)
		})
	}
}

func TestAPictureBeginsAfterTheSetUp(t *testing.T) {
	broken := format.Moment{Before: []string{"failures == 0"}, When: []string{"failures > 5"}}
	for name, c := range map[string]struct {
		failures, faults string
		from, before     int
		unhealthy        string
	}{
		"healthy all the time":      {"000000009999", "        bbbb", 3, 7, ""},
		"errors of the last step":   {"999990009999", "        bbbb", 5, 7, ""},
		"a restart as the set-up":   {"222220009999", "   a    bbbb", 5, 7, ""},
		"a command breaks it":       {"222000999999", "", 3, 5, ""},
		"no time between the two":   {"999999009999", "        bbbb", 6, 7, "measured 9, 3 s before the fault"},
		"no traffic in that set-up": {"        9999", "        bbbb", 7, 7, "expected failures == 0, measured nothing"},
	} {
		found, err := Find(broken, run(c.failures, c.faults), second(2), second(11))
		require.NoError(t, err, name)
		assert.Equal(t, []time.Time{second(c.from), second(c.before)}, []time.Time{found.From, found.Before}, name)
		if c.unhealthy == "" {
			assert.NoError(t, found.Unhealthy, name)
		} else {
			assert.ErrorContains(t, found.Unhealthy, c.unhealthy, name)
		}
	}
}

func TestAShortGapBetweenRequestsIsHealthyButAStallIsNot(t *testing.T) {
	slow := format.Moment{Before: []string{"p50 < 0.15"}, When: []string{"p50 > 0.28"}}
	medians := map[rune]telemetry.Latency{'f': {Count: 5, P50: 0.03}, 's': {Count: 5, P50: 0.33}}
	// Each letter covers half a second: f is fast, s is slow, a dot has no response, and a space has no workload.
	for ahead, unhealthy := range map[string]string{
		"fffffffff.": "",
		"fffffff.ff": "",
		"ffffff..ff": "",
		"ffffff....": "measured nothing",
		"..........": "measured nothing",
		"fffffffff ": "measured nothing",
		"ffffffffsf": "measured 0.33",
		"sssss.ffff": "measured 0.33",
	} {
		var seen []telemetry.Snapshot
		for i, letter := range ahead + "ssssssssssss" {
			s := telemetry.Snapshot{Time: start.Add(time.Duration(i) * time.Second / 2)}
			if letter != ' ' {
				s.Traffic = []telemetry.Traffic{{Workload: "shop", Latency: medians[letter]}}
			}
			if i >= len(ahead) {
				s.Faults = []telemetry.Fault{{ID: "a", Kind: "delay", Start: second(5)}}
			}
			seen = append(seen, s)
		}

		found, err := Find(slow, seen, second(4), second(10))
		require.NoError(t, err, ahead)
		if unhealthy == "" {
			assert.NoError(t, found.Unhealthy, ahead)
		} else {
			assert.ErrorContains(t, found.Unhealthy, unhealthy, ahead)
		}
	}
}

func TestTheEffectOfAFaultThatIsListedLateIsNotPartOfTheTimeBeforeIt(t *testing.T) {
	broken := format.Moment{Before: []string{"failures == 0"}, When: []string{"failures > 5"}}
	early, late := second(7).Add(-400*time.Millisecond), second(7).Add(400*time.Millisecond)
	for name, c := range map[string]struct {
		failures  string
		start     time.Time
		before    int
		unhealthy string
	}{
		"failures just after its start":  {"000000039999", early, 6, ""},
		"failures just before its start": {"000000039999", late, 7, "measured 3, 1 s before the fault"},
		"failures on both sides of it":   {"000000339999", early, 7, "expected failures == 0, measured 3"},
	} {
		seen := run(c.failures, "        bbbb")
		for _, s := range seen[8:] {
			s.Faults[0].Start = c.start
		}

		found, err := Find(broken, seen, second(2), second(11))
		require.NoError(t, err, name)
		assert.Equal(t, second(c.before), found.Before, name)
		if c.unhealthy == "" {
			assert.NoError(t, found.Unhealthy, name)
		} else {
			assert.ErrorContains(t, found.Unhealthy, c.unhealthy, name)
		}
	}
}

func TestAGaugeThatComesInBurstsIsReadDuringABurst(t *testing.T) {
	seen := run("0000000", "    aa ")
	found, err := Find(when("faults > 0"), seen, second(1), second(6))
	require.NoError(t, err)
	require.Equal(t, second(6), found.At, "the burst is over")

	faults, measured := found.In(seen).Measure("faults", "")
	require.True(t, measured)
	assert.InDelta(t, 1, faults, 0)
}
