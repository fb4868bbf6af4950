package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// report returns the document for a measure with these values of ddsctl and of vegeta.
func report(t *testing.T, better string, our, their []float64) string {
	text := `{"kind":"fact","name":"processors","text":"2"}
{"kind":"script","name":"http"}
{"kind":"program","name":"vegeta","text":"v12"}
{"kind":"program","name":"vegeta","text":"v12"}
{"kind":"explanation","name":"Traffic","text":"Words."}
{"kind":"measure","name":"rate","text":"requests","unit":"/s","better":"` + better + `"}`
	for subject, values := range map[string][]float64{ours: our, "vegeta": their} {
		for _, value := range values {
			text += fmt.Sprintf("\n"+`{"kind":"sample","name":"rate","subject":%q,"value":"%g"}`, subject, value)
		}
	}
	all, err := read(strings.NewReader(text))
	require.NoError(t, err)
	return document(all)
}

func TestTheDocumentHasRowsExplanationsAndFacts(t *testing.T) {
	text := report(t, "more", []float64{2000, 6000, 2500, 2250, 2750}, []float64{1000, 2000, 1000, 1000, 1000})
	require.Contains(t, text, "| --- |\n| requests | 2,500/s | vegeta: 1,000/s | **2.5** | 5 | ddsctl |\n")
	require.Contains(t, text, "\n**Traffic.** Words.\n")
	require.Contains(t, text, "\n- processors: 2\n- other programs: vegeta v12\n")
}

func TestAVerdictNeedsFiveRoundsThatAgree(t *testing.T) {
	tens := []float64{10, 10, 10, 10, 10}
	for _, c := range []struct {
		better string
		our    []float64
		want   string
	}{
		{"less", []float64{5, 5, 5, 5}, "too few rounds"},
		{"less", []float64{5, 5, 5, 5, 11}, "ddsctl"},
		{"more", []float64{5, 5, 5, 5, 11}, "vegeta"},
		{"less", []float64{20, 20, 20, 20, 20}, "vegeta"},
		{"less", []float64{5, 5, 5, 11, 11}, unclear},
	} {
		text := report(t, c.better, c.our, tens[:len(c.our)])
		require.Contains(t, text, fmt.Sprintf(" | %d | %s |\n", len(c.our), c.want), "%v", c)
	}
}

func TestTheRatioIsThatOfTheFiguresInItsRow(t *testing.T) {
	// ddsctl is a little lower in three rounds of five, but its median is higher.
	text := report(t, "less", []float64{78, 84, 111, 120, 130}, []float64{80, 86, 82, 125, 86})
	require.Contains(t, text, "| requests | 111/s | vegeta: 86/s | **1.29** | 5 | no clear winner |\n")

	// It is lower in four rounds of five.
	text = report(t, "less", []float64{10, 20, 90, 50, 60}, []float64{11, 21, 30, 51, 61})
	require.Contains(t, text, "| requests | 50/s | vegeta: 30/s | **1.67** | 5 | no clear winner |\n")
}

func TestResultsOfAnUnfairComparisonAreRefused(t *testing.T) {
	for _, c := range []struct {
		our, their []float64
		want       string
	}{
		{[]float64{1}, nil, "no peer was measured"},
		{nil, []float64{1}, "each round must measure both"},
		{[]float64{1, 1}, []float64{1}, "each round must measure both"},
		{[]float64{1, 1}, []float64{1, 0}, "round 2 measured nothing"},
		{[]float64{24e-6}, []float64{2.22}, "is implausible"},
		{[]float64{20000}, []float64{8}, "is implausible"},
	} {
		require.Regexp(t, `\| requests [| ]+not measured: .*`+c.want, report(t, "less", c.our, c.their))
	}
}

// script returns the results of a script that has one valid round of the measure with its name.
func script(name, value string) string {
	return strings.ReplaceAll(`{"kind":"script","name":"NAME"}
{"kind":"explanation","name":"NAME","text":"Words."}
{"kind":"measure","name":"NAME","text":"NAME","unit":"s","better":"less"}
{"kind":"sample","name":"NAME","subject":"ddsctl","value":"`+value+`"}
{"kind":"sample","name":"NAME","subject":"peer","value":"1"}
`, "NAME", name)
}

func TestAnInvalidRoundCostsOnlyItsOwnRow(t *testing.T) {
	const invalid = `{"kind":"invalid","name":"up","text":"round 2 is invalid: peer reports errors"}` + "\n"
	all, err := read(strings.NewReader(script("up", "2") + invalid + script("http", "3")))
	require.NoError(t, err)
	require.Contains(t, document(all),
		"| up | | | | | not measured: round 2 is invalid: peer reports errors |\n| http | 3 s | peer: 1 s |")
}

func TestARunOfSomeScriptsKeepsTheRowsAndFactsOfTheOthers(t *testing.T) {
	results, published := filepath.Join(t.TempDir(), "results"), filepath.Join(t.TempDir(), "published")
	require.NoError(t, os.WriteFile(published, []byte("[]"), 0o600))
	measure := func(day, scripts string) string {
		facts := `{"kind":"fact","name":"measured","text":"` + day + `"}
{"kind":"fact","name":"processors","text":"2"}
`
		require.NoError(t, os.WriteFile(results, []byte(facts+scripts), 0o600))
		var out strings.Builder
		require.NoError(t, run(results, []string{published}, &out))
		return out.String()
	}
	measure("Monday", script("up", "2")+script("http", "3")+script("wire", "4"))
	text := measure("Friday", script("http", "5"))
	require.Regexp(t, `\| up \| 2 s .*\n\| http \| 5 s .*\n\| wire \| 4 s `, text)
	require.Contains(t, text, "- measured: Monday (up, wire); Friday (http)\n- processors: 2\n")
}

func TestThePageOfAWholeRunNamesOneMachineAndOneCommit(t *testing.T) {
	const facts = `{"kind":"fact","name":"ddsctl","text":"1a2b3c4d"}
{"kind":"fact","name":"machine","text":"2 cores"}
`
	all, err := read(strings.NewReader(facts + script("up", "2") + script("http", "3") + script("wire", "4")))

	require.NoError(t, err)
	require.Contains(t, document(all), "\n\n- ddsctl: 1a2b3c4d\n- machine: 2 cores\n- other programs: ")
}

func TestValuesAreWrittenInTheMultipleThatFits(t *testing.T) {
	for _, c := range []struct {
		value      float64
		unit, want string
	}{{0.0123, "s", "12.3 ms"}, {12.345, "s", "12.3 s"}, {8.61e-6, "s", "8.61 µs"}, {12345678, "/s", "12,345,678/s"}, {0.98765, "GB/s", "0.988 GB/s"}} {
		require.Equal(t, c.want, format(c.value, c.unit))
	}
}

func TestALineThatIsNoResultIsNamed(t *testing.T) {
	for _, text := range []string{"{}\n", `{"kind":"fact","name":"x"}` + "\nnot json", `{"kind":"sample","name":"x","value":"1"}`} {
		_, err := read(strings.NewReader(text))
		require.ErrorContains(t, err, "line ", text)
	}
}
