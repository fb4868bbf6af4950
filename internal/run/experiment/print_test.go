package experiment

import (
	"bytes"
	"encoding/xml"
	"html"
	"math"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// measured returns a trial of 200 requests. A p90 of 0 was not measured.
func measured(design string, failed, p90 float64) experiment.Trial {
	users := experiment.Users{
		Workload: "users", Paced: true, Requests: 200, Unserved: uint64(failed), P50: p90, P75: p90, P90: p90, P99: p90,
	}
	t := experiment.Trial{Design: design, Ended: time.Unix(1, 0),
		Value: failed, Noise: 3 * math.Sqrt(failed), Requests: 200, Failed: uint64(failed),
		Service: &experiment.Service{Users: []experiment.Users{users}},
		Price:   &experiment.Result{Value: p90, Noise: 0.003, Requests: 200}}
	if p90 == 0 {
		t.Price.Problem = "nothing was measured"
	}
	return t
}

var hostileTexts = []string{
	"a|b <img src=x> </td>", "*a* _b_ ~~c~~ `d` \\", "[a](http://b.example) www.c.example", "# a &amp; ]]>", "- a",
	"1. a", "---", "> a", "2.5 s", "a@b.example",
}

// printedWith returns a report in which a user has written the same text everywhere.
func printedWith(t *testing.T, text, as string) string {
	e := format.Experiment{
		Name: "dead", Label: text, About: text, Condition: text, Figure: text, Value: "failed", PriceInWords: text,
		Designs: []format.Candidate{{Label: "control"}, {Label: text, Should: format.EffectHelp, Why: text}},
	}
	trials := []experiment.Trial{measured("control", 200, 0), measured(text, 0, 0)}
	r := report{Lab: "shop", Experiments: []result{resultOf(experiment.Table{Experiment: e, Trials: trials})}}
	r.conclude()

	var out bytes.Buffer
	require.NoError(t, r.print(console.New(nil, &out, &out), as))
	return out.String()
}

func TestALongPathStaysOnOneLine(t *testing.T) {
	path := strings.Repeat("/a-folder", 20)
	r := report{Experiments: []result{{Problem: "Its log is in " + path}}}
	require.Contains(t, printed(t, r, "table"), "Its log is in\n"+path+"\n")
}

func TestAUsersTextStaysTextInMarkdown(t *testing.T) {
	render := func(text string) string {
		var page bytes.Buffer
		source := []byte(printedWith(t, text, "markdown"))
		require.NoError(t, goldmark.New(goldmark.WithExtensions(extension.GFM)).Convert(source, &page))
		return page.String()
	}
	tags := regexp.MustCompile(`<[^>]*>`)

	plain := render("WORD")
	require.Contains(t, plain, "<td>WORD</td>")
	for _, text := range hostileTexts {
		page := render(text)
		require.Equal(t, tags.FindAllString(plain, -1), tags.FindAllString(page, -1), text)

		want := strings.ReplaceAll(html.UnescapeString(tags.ReplaceAllString(plain, "")), "WORD", text)
		require.Equal(t, want, html.UnescapeString(tags.ReplaceAllString(page, "")))
	}
	require.NotContains(t, printedWith(t, "a\n\n# b\x1b[2J", "markdown"), "\n# b")
}

func TestJUnitHasAUsersTextAndTheValuesOfAPassingCase(t *testing.T) {
	for _, text := range hostileTexts {
		var read struct {
			Case struct {
				Name   string `xml:"name,attr"`
				Output string `xml:"system-out"`
			} `xml:"testsuite>testcase"`
		}
		require.NoError(t, xml.Unmarshal([]byte(printedWith(t, text, "junit")), &read))
		require.Equal(t, `"`+text+`" should help`, read.Case.Name)
		require.Contains(t, read.Case.Output, text+" in 10s: 0 of 200 against the control's all 200")
	}
}

func TestAUsersTextCannotControlTheTerminal(t *testing.T) {
	require.NotContains(t, printedWith(t, "a\x1b[2J\x1b[31mb", "table"), "\x1b")
}
