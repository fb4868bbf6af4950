package rounds

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

const unsafeWrites = "could not tell: confirmed writes may be lost or stored twice"

var (
	holds      = invariant.Reading{Counted: true, Measured: "0"}
	duplicates = invariant.Reading{Excess: 44, Counted: true, Number: 44, Measured: "44"}
)

// checked returns a plan with writes, and a check of the data.
func checked() Plan {
	p := plan(usersWith(review))
	p.Invariants = []format.Invariant{{Name: "no order is stored twice", Command: &format.Command{Node: "db"}}}
	return p
}

// reads returns a side whose invariant repeats some readings.
func reads(f figures, readings ...invariant.Reading) func(int) Round {
	return func(n int) Round {
		r := roundOf(f)
		r.Invariants = []invariant.Reading{readings[n%len(readings)]}
		return r
	}
}

func TestAChangeThatBreaksAnInvariantNeverPasses(t *testing.T) {
	failing, unreadable := figures{80, 0.002, 0}, invariant.Reading{Err: errors.New("db is not running")}
	const name = `"no order is stored twice"`

	for _, want := range []struct {
		before, after func(int) Round
		words, note   string
	}{
		{reads(failing, holds), reads(well, holds), "better", ""},
		{reads(well, duplicates), reads(well, holds), "better", "5 of 5 rounds of main"},
		{
			reads(failing, holds), reads(well, duplicates),
			"worse: it breaks " + name + " in 2 of 2 rounds", "2 of 2 rounds of tree. Round 1 measured: 44.",
		},
		{
			reads(failing, holds), reads(well, holds, holds, holds, holds, duplicates, holds, holds, holds),
			"could not tell: it breaks " + name + " in 1 of 12 rounds", "Round 5 measured: 44.",
		},
		{
			reads(failing, duplicates), reads(well, duplicates),
			"could not tell: both sides break " + name, "5 of 5 rounds of tree",
		},
		{
			reads(failing, holds), reads(well, holds, unreadable),
			"could not tell: " + name + " was not checked", "in round 2 of tree: db is not running.",
		},
		{reads(failing, holds), cycle(well), "could not tell: " + name + " was not checked", "it was not measured"},
	} {
		for _, p := range []Plan{checked(), harmless(checked())} {
			v := play(p, want.before, want.after)
			assert.Equal(t, want.words, wordsOf(v))
			assert.Equal(t, want.words == "better", v.Passes == expect.Holds, want.words)
			if want.note == "" {
				assert.Empty(t, v.Notes)
			} else {
				assert.Contains(t, v.Notes[0].Text, want.note)
			}
		}
	}
}

func TestConfirmingMoreWritesNeedsACheckOfTheData(t *testing.T) {
	readBack := workload.Operation{Path: "/reviews", ExpectBody: "good"}
	onlyAFigure := plan(usersWith(review))
	onlyAFigure.Invariants = []format.Invariant{{Name: "the queue is short", Expect: "stat:lag < 10"}}

	for name, want := range map[string]struct {
		plan  Plan
		words string
	}{
		"writes":                 {plan(usersWith(review)), unsafeWrites},
		"writes and reads":       {plan(usersWith(review, readBack)), unsafeWrites},
		"a check of a figure":    {onlyAFigure, unsafeWrites},
		"a check of the data":    {checked(), "better"},
		"reads behind the login": {plan(usersWith(login, readBack)), "better"},
	} {
		for _, failed := range []float64{200, 6} {
			before, after := reads(figures{failed, 0.002, 0}, holds), reads(well, holds)
			assert.Equal(t, want.words, wordsOf(play(want.plan, before, after)), name)
			assert.Equal(t, want.words, wordsOf(play(harmless(want.plan), before, after)), name)
		}
	}
}

func TestRepeatingWritesNeedsACheckOfTheData(t *testing.T) {
	calling := func(usual, underFault moment) func(int) Round {
		return func(n int) Round {
			r := reads(figures{80, 0.002, 0}, holds)(n)
			r.Healthy.calls, r.calls = callsIn(healthyTrial(usual)), callsIn(healthyTrial(underFault))
			return r
		}
	}
	once, repeating := calling(working, working), calling(working, moment{10, 12, 0})
	p := harmless(plan(usersWith(review)))

	v := play(p, once, repeating)
	require.Equal(t, unsafeWrites, wordsOf(v))
	require.Contains(t, v.Notes[0].Text, "tree repeats more calls than the control")

	for name, v := range map[string]Verdict{
		"with a check":      play(harmless(checked()), once, repeating),
		"only reads":        play(harmless(plan(usersWith())), once, repeating),
		"as the control":    play(p, repeating, repeating),
		"one more query":    play(p, once, calling(moment{10, 20, 0}, moment{10, 20, 0})),
		"fewer repetitions": play(p, repeating, once),
	} {
		assert.Equal(t, "no harm", wordsOf(v), name)
	}
}

func TestTheExampleOfACheckCanBeCopied(t *testing.T) {
	p := plan(usersWith(review))
	example := play(p, cycle(figures{200, 0.002, 0}), cycle(well)).Notes[0].Example

	lab, err := format.Decode("lab.yaml", []byte("version: 1\ntitle: orders\n"+strings.Join(example, "\n")))
	require.NoError(t, err)
	require.Len(t, lab.Invariants, 2)
	require.Contains(t, lab.Invariants[0].Command.Run[2], "echo $((confirmed - stored))")
}

func TestAHarmlessChangePassesWithoutACheckAndANoteSaysSo(t *testing.T) {
	failing := func(counts ...float64) func(int) Round {
		return func(n int) Round { return roundOf(figures{counts[n], 0.01, 1}) }
	}

	v := play(harmless(plan(usersWith(review))), failing(5, 8, 6, 7, 5), failing(8, 7, 8, 5, 6))
	require.Equal(t, []any{"no harm", Min}, []any{wordsOf(v), v.Rounds})
	require.Contains(t, v.Notes[0].Text, "Not checked: whether the writes (users) were stored")
}
