package rounds

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// recordedSide has, for each round, the failed requests, the slowest responses, and the recovery or nil for never.
type recordedSide [][3]*float64

func (s recordedSide) round(n int) Round {
	f := figures{*s[n][0], *s[n][1], never}
	if seconds := s[n][2]; seconds != nil {
		f.recovery = *seconds
	}
	return roundOf(f)
}

// A model has written and labelled these cases from a description of the goals, without sight of the rules.
func TestPullRequestsGetTheVerdictThatAnEngineerWouldGive(t *testing.T) {
	data, err := os.ReadFile("testdata/pull-requests.json")
	require.NoError(t, err)
	var cases []struct {
		Name, Want      string
		Should          Goal
		Control, Change recordedSide
	}
	require.NoError(t, json.Unmarshal(data, &cases))
	require.NotEmpty(t, cases)

	accepted := map[string][]expect.Verdict{
		"pass": {expect.Holds}, "fail": {expect.Fails}, "no-pass": {expect.Fails, expect.Unknown},
	}
	for _, c := range cases {
		p := plan()
		p.Should = c.Should
		v := play(p, c.Control.round, c.Change.round)
		assert.Contains(t, accepted[c.Want], v.Passes, "%s, after %d rounds: %s", c.Name, v.Rounds, wordsOf(v))
	}
}
