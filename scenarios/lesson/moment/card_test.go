package moment

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
)

func TestAQuestionWithoutAShortFormIsTheLastOneOfItsText(t *testing.T) {
	for text, want := range map[string]string{
		"It has 0.5 cores. Does it?\nHow *much* does\n`app` use? The check measures it.": "How much does app use?",
		"Look:\n\n    curl localhost\n\nWhat is its ID?":                                 "What is its ID?",
		"Is it 1.5 s?":      "Is it 1.5 s?",
		"Predict the rate.": "",
	} {
		assert.Equal(t, want, Asked(format.Exercise{Text: text}, format.LessonStep{}))
	}
	assert.Equal(t, "Short?", Asked(format.Exercise{Text: "Long?"}, format.LessonStep{Question: "Short?"}))
}

func TestOnlyTheStepThatAnswersAQuestionHasItOnItsCard(t *testing.T) {
	shows := func(heading string) format.LessonStep {
		readings := []format.Reading{{Label: "limit", Given: new(20.0)}}
		return format.LessonStep{Show: heading, Quantity: "requests", Readings: readings, Conclusion: "So."}
	}
	steps := StepsOf(&format.Lab{
		Exercises: []format.Exercise{{ID: "q", Text: "What fails?"}},
		Lesson:    []format.LessonStep{{Exercise: "q", AnsweredBy: "later"}, shows("next"), shows("later")},
	})

	assert.Empty(t, steps[1].Conclude(Verdict{}, nil, nil).Question)
	assert.Equal(t, "What fails?", steps[2].Conclude(Verdict{}, nil, nil).Question)
}

func TestReadingsComeFromTheOutputAndTheMoment(t *testing.T) {
	seen := run("0000009999", "     aaaaa")
	found, err := Find(when("failures > 5"), seen, second(2), second(10))
	require.NoError(t, err)
	rows := func(readings ...format.Reading) []card.Bar {
		step := Step{Moment: &found.Moment, Demonstration: &Demonstration{Readings: readings}}
		return step.Conclude(Verdict{Output: "791450 words\nseconds 0,25\nERR  is full"}, &found, seen).Bars
	}
	words := format.Reading{Label: "a", Match: `(\d+) words`, Unit: "words"}

	assert.Equal(t, []card.Bar{{Kind: card.Claimed, Label: "a", Value: 791450, Text: "791450 words"}}, rows(words))
	assert.Equal(t, "250ms", rows(format.Reading{Match: `seconds (\S+)`, Unit: "s"})[0].Text)
	assert.Equal(t, []card.Bar{{Kind: card.Quoted, Text: "ERR is full"}}, rows(format.Reading{Match: "ERR.*"}))
	assert.InDelta(t, 9, rows(format.Reading{Value: "failures", Unit: "/s"})[0].Value, 0.01)
	assert.Equal(t, card.Quoted, rows(words, format.Reading{Value: "failures", Unit: "/s"})[1].Kind, "another unit")

	assert.Empty(t, rows(words, format.Reading{Match: "absent"}), "the card falls back to its view")
	assert.Empty(t, rows(words, format.Reading{Value: "stat:absent"}))
}

func TestAPictureHasNothingOfAnEarlierFaultOrOfTheSetUp(t *testing.T) {
	seen := run("000000009999", "aaaaa   bbbb")
	found, err := Find(when("failures > 5"), seen, second(6), second(11))
	require.NoError(t, err)

	assert.Equal(t, second(5), found.From)
	assert.Equal(t, second(5), Step{}.AfterSetUp(found, second(6), seen).From)
	assert.Equal(t, second(7), Step{SetUp: true}.AfterSetUp(found, second(6), seen).From)

	found.Moment.Before = []string{"failures == 0"}
	assert.Equal(t, second(5), Step{SetUp: true}.AfterSetUp(found, second(6), seen).From, "it is checked")
}
