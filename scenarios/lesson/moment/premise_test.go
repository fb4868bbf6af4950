package moment

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const notShown = "This run has not shown the expected effect "

func stepOf(declared format.LessonStep) Step {
	return StepsOf(&format.Lab{Lesson: []format.LessonStep{declared}})[0]
}

func TestAConclusionNeedsItsReadings(t *testing.T) {
	const conclusion = "It bills the orders after that offset a second time."
	step := stepOf(format.LessonStep{
		Show: "Kill a consumer", Quantity: "orders", Conclusion: conclusion,
		Readings:     []format.Reading{{Label: "billed more than once", Match: `(\w+) read more`, Unit: "orders"}},
		ConclusionIf: []string{"billed more than once > 0"},
	})

	for output, want := range map[string]string{
		"29 read more than once":   conclusion,
		"0 read more than once":    notShown + "(billed more than once: 0 orders).",
		"some read more than once": notShown + "(billed more than once: unknown).",
	} {
		c := step.Conclude(Verdict{Output: output}, nil, nil)
		assert.Equal(t, want, c.Sentence)
		assert.Equal(t, want != conclusion, c.Inconclusive)
	}
}

func TestAConclusionCanAskForMoreThanItsClaim(t *testing.T) {
	step := stepOf(format.LessonStep{
		Show: "Eject", Quantity: "hit rate", Conclusion: "No lookup fails any more.",
		Readings:     []format.Reading{{Label: "before", Given: new(0.63), Unit: "%"}},
		Claims:       []format.Claim{{Text: "cache lookups that fail", Expect: "errors < 3%"}},
		ConclusionIf: []string{"cache lookups that fail == 0"},
	})
	sentence := func(share float64, text string) string {
		claim := expect.Result{Verdict: expect.Holds, Value: &share, Measured: text}
		return step.Conclude(Verdict{Claims: []expect.Result{claim}}, nil, nil).Sentence
	}

	assert.Equal(t, "No lookup fails any more.", sentence(0, "0%"))
	assert.Equal(t, notShown+"(cache lookups that fail: 1.6%).", sentence(0.016, "1.6%"))
}

func TestAConclusionThatComparesNeedsBothNumbers(t *testing.T) {
	step := Step{ConclusionIf: []string{"measured < baseline"}, Result: &Result{
		Label: "after", Unit: "ms", Baseline: "before", Conclusion: "It is shorter.",
	}}
	sentence := func(before *float64) string {
		return step.Conclude(Verdict{Result: new(2400.0), Before: before}, nil, nil).Sentence
	}

	assert.Equal(t, "It is shorter.", sentence(new(4000.0)))
	assert.Equal(t, notShown+"(after: 2400 ms; before: 2100 ms).", sentence(new(2100.0)))
	assert.Equal(t, notShown+"(baseline: unknown).", sentence(nil))
}

func TestTheConclusionOfAQuestionNeedsItsMoment(t *testing.T) {
	seen := run("0000009999", "     aaaaa")
	found, err := Find(when("failures > 5"), seen, second(2), second(10))
	require.NoError(t, err)
	step := Step{Moment: &found.Moment, Question: &Question{Conclusion: "Only writes fail."}}
	verdict := Verdict{Measured: new(25.0)}

	assert.Equal(t, "Only writes fail.", step.Conclude(verdict, &found, seen).Sentence)
	assert.Equal(t, "This run has measured the number, but has not shown its cause.",
		step.Conclude(verdict, nil, seen).Sentence)
}
