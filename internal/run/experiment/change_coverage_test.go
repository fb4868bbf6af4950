package experiment

import (
	"encoding/json"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// requireInEachText fails the test unless every format for people and for CI has some lines.
func requireInEachText(t *testing.T, r report, lines ...string) {
	t.Helper()
	for _, as := range []string{"table", "markdown", "junit"} {
		text := strings.ReplaceAll(html.UnescapeString(printed(t, r, as)), `\`, "")
		for _, line := range lines {
			require.Contains(t, strings.Join(strings.Fields(text), " "), line, as)
		}
	}
}

func TestEveryFormatStatesTheCoverage(t *testing.T) {
	r := judgedComment(rounds.NotHarm)
	requireInEachText(t, r, "Services that differ: none", "Changed files that reach no container: none",
		"Links not seen to recover: none", "Figures already at their limit: none")
	require.Contains(t, strings.Join(strings.Fields(printed(t, r, "json")), ""),
		`"coverage":{"unexercised_services":[],"links_not_seen_to_recover":[],"figures_at_their_limit":[]}`)

	c := r.Experiments[0].Change
	c.Difference = difference{
		Services: []changedService{{"web", []aspect{inImage, inSetting}}}, Unreached: []string{"README.md"},
	}
	c.Coverage = &rounds.Coverage{
		Unexercised: []string{"cron"}, AtLimit: []string{"failed requests"},
		Unrecovered: []rounds.Gap{{From: "web", To: "db", Name: "SELECT jobs", Why: "not checked"}},
	}
	requireInEachText(t, r, "Services that differ: web (image, setting)", "reach no container: README.md",
		"Changed services that were not exercised: cron", "at their limit: failed requests",
		"Links not seen to recover: web -> db (SELECT jobs): not checked")

	var read report
	require.NoError(t, json.Unmarshal([]byte(printed(t, r, "json")), &read))
	require.Equal(t, c.Coverage, read.Experiments[0].Change.Coverage)
	require.Regexp(t, `links_not_seen_to_recover:\s+- from: web`, printed(t, r, "yaml"))
}

func TestAResultWithoutRoundsStatesItsCoverage(t *testing.T) {
	c := change{difference: difference{Unreached: []string{"README.md"}}}
	c.Experiment.Designs = []format.Candidate{{Label: "main"}}

	for _, verdict := range []expect.Verdict{expect.Holds, expect.Fails, ""} {
		only := c.undecided("The reason.")
		only.unplayed = verdict
		r := report{Experiments: []result{only}}
		r.conclude()

		requireInEachText(t, r, "The reason.", "reach no container: README.md", "seen to recover: not measured")
	}
}

func TestALongListIsCutShort(t *testing.T) {
	assert.Equal(t, "a, a, a, a, a, a, a, a", listed(slices.Repeat([]string{"a"}, 8), ", "))
	assert.Equal(t, "a, a, a, a, a, a, a, a, and 3 more", listed(slices.Repeat([]string{"a"}, 11), ", "))
}
