package answer

import (
	"errors"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func question(unit string, highest float64) format.Exercise {
	return format.Exercise{Text: "How many calls arrive in 10 seconds?",
		Predict: &format.Predict{Number: &format.Number{Unit: unit, Min: new(0.0), Max: &highest}}}
}

func TestChoices(t *testing.T) {
	ex := format.Exercise{Predict: &format.Predict{Choices: []format.Choice{
		{Key: "a", Text: "None."}, {Key: "b", Text: "A `GET` fails"}, {Key: "c", Text: "b"}}}}
	for _, text := range []string{"b", "B", "b)", "(B)", " b. ", "[b]", "Answer b", "a get  fails.", "b: A `GET` fails"} {
		got, err := Read(ex, text)
		require.NoError(t, err, text)
		require.Equal(t, "b", got, text)
	}
	for _, text := range []string{"", "d", "a or b", "a, b", "a get", "a: A GET fails", "2"} {
		_, err := Read(ex, text)
		require.ErrorContains(t, err, "not one of the choices", text)
	}
}

func TestNumbers(t *testing.T) {
	for _, c := range []struct {
		unit, want string
		texts      []string
	}{
		{"ms", "2000", []string{"2000", "2000ms", "2 s", "2S", "two seconds", "2,0 sec", "2 000", "2'000", "2\u202f000 ms",
			"2,000.0", "2.000,0", "2k", "2e3", "about 2000", "~2s", "2,000 s", "2000."}},
		{"ms", "125", []string{"0.125 s", "0,125s", ",125 s", "1/8 s"}},
		{"s", "90", []string{"1.5 min", "90000 ms"}},
		{"%", "50", []string{"50", "50%", "50 percent", "50 per cent of the requests", "1/2", "1 in 2", "half", "½", "50,0"}},
		{"%", "33.333333", []string{"1/3", "a third", "about one third of them", "1 out of 3"}},
		{"%", "0.53", []string{"0.53%", "0,53 %"}},
		{"%", "0", []string{"0", "0.0", "none", "-0"}},
		{"%", "1", []string{"1"}},
		{"queries per second", "216", []string{"216/s", "216 per second", "216 queries per second", "216 qps",
			"216 req/s", "216 calls a second", "12960/min", "216 queries"}},
		{"/s", "2", []string{"2/s", "2 per second", "120 requests per minute"}},
		{"messages", "33", []string{"33 messages", "33 Message", "33 msgs"}},
		{"times", "3", []string{"3x", "3 ×", "3 times as many", "3-fold", "three times"}},
		{"", "7", []string{"7", "7 calls"}},
	} {
		for _, text := range c.texts {
			got, err := Read(question(c.unit, 60000), text)
			require.NoError(t, err, text)
			require.Equal(t, c.want, got, text)
		}
	}
}

func TestRefusals(t *testing.T) {
	for _, c := range [][3]string{
		{"ms", "50 %", "does not fit"}, {"ms", "2/s", "does not fit"}, {"ms", "2 m", "does not fit"},
		{"%", "2 s", "does not fit"}, {"%", "33 requests", "does not fit"}, {"times", "3 %", "does not fit"},
		{"messages", "10 seconds", "does not fit"}, {"messages", "3/s", "does not fit"}, {"/s", "2 MB/s", "does not fit"},
		{"%", "30-40", "not a single number"}, {"%", "30 or 40", "not a single number"},
		{"%", "30 40", "not a number"}, {"%", "1/0", "not a number"}, {"%", "NaN", "not a number"},
		{"%", "1e999", "not a number"}, {"%", "1,2,3", "not a number"}, {"%", "", "not a number"},
		{"%", "101", "out of range"}, {"ms", "1 s", "out of range"}, {"%", "-1", "out of range"},
	} {
		_, err := Read(question(c[0], 100), c[1])
		require.ErrorContains(t, err, c[2], c[1])
	}
}

func TestAnAmbiguousNumberHasASpellingForEachReading(t *testing.T) {
	for _, c := range [][4]string{
		{"ms", "2,000", "2000 ms", "2 ms"}, {"ms", "2.000", "2000 ms", "2 ms"}, {"ms", "1.125", "1125 ms", "1.1250 ms"},
		{"%", "0.53", "53%", "0.53%"}, {"%", "1.0", "100%", "1%"},
	} {
		_, err := Read(question(c[0], 60000), c[1])
		var ambiguous *AmbiguousError
		require.ErrorAs(t, err, &ambiguous, c[1])
		require.Equal(t, c[2:], ambiguous.Spellings)
	}
}

func TestAPartOfAWholeIsWhatTheQuestionAsksFor(t *testing.T) {
	for _, c := range [][3]string{
		{"requests", "540 of 600", "540"}, {"requests", "540 out of 600 requests", "540"},
		{"requests", "540 of 2k", "540"}, {"requests", "1200/2", "600"}, {"ms", "1 of 2 s", "1000"},
		{"requests per second", "40 of 50", "40"}, {"MB", "1/2 MB", "0.5"},
		{"%", "540 of 600", "90"}, {"%", "540 of 2k", "27"},
	} {
		got, err := Read(question(c[0], 5000), c[1])
		require.NoError(t, err, c[1])
		require.Equal(t, c[2], got, c[1])
	}

	for _, text := range []string{"540/600", "9 in 10", "half", "a third"} {
		_, err := Read(question("requests", 5000), text)
		require.ErrorContains(t, err, "is a share, but the question asks for an amount", text)
	}

	_, err := Read(question("", 5000), "540 of 600")
	require.ErrorContains(t, err, "do you mean 540 or 0.9?")
}

func TestTheRangeSettlesAnAmbiguity(t *testing.T) {
	got, err := Read(question("%", 100), "33.333")
	require.NoError(t, err)
	require.Equal(t, "33.333", got)
}

// FuzzRead checks that a reading is a plain number within the range, and that suggested spellings are accepted.
func FuzzRead(f *testing.F) {
	for _, seed := range []string{"2,000", "0.53", "1/3", "about 2.5 s", "1,000/3", "12k/min"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, unit := range []string{"%", "ms", "requests/s", "times", ""} {
			ex := question(unit, 60000)
			got, err := Read(ex, text)
			if err == nil {
				v, err := strconv.ParseFloat(got, 64)
				require.NoError(t, err)
				require.True(t, v >= 0 && v <= 60000, got)
			}
			if ambiguous, ok := errors.AsType[*AmbiguousError](err); ok {
				for _, spelling := range ambiguous.Spellings {
					_, err := Read(ex, spelling)
					require.NoError(t, err)
				}
			}
		}
	})
}

func TestTheDigitsOfOtherKeyboards(t *testing.T) {
	for text, want := range map[string]string{
		"４４": "44", "４４．５％": "44.5", "４４。５": "44.5", "１／４": "25", "２＊３": "6",
		"٤٤": "44", "٤٤٫٥٪": "44.5", "۱۹": "19", "९०": "90", "𝟡𝟘": "90",
	} {
		got, err := Read(question("%", 100), text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
}

func TestOnlyAFractionIsShownShorterThanItIsStored(t *testing.T) {
	for stored, want := range map[float64]string{
		33.333333: "33.3", 66.666667: "66.7", 0.33333333: "0.333", 3333.3333: "3333.3", 9.0909091: "9.09",
		33.333: "33.333", 0.2782: "0.2782", 12345678: "12345678", 0: "0",
	} {
		require.Equal(t, want, Shown(stored))
	}
}
