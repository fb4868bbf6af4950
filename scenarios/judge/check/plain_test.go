package check

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestALearnerReadsWhatACommandHasFound(t *testing.T) {
	outage := format.Command{Match: `"outage_ms":(\d+)`, Number: &format.Range{Min: new(3001.0)}}
	for want, out := range map[string]Output{
		"expected tolerated outage: at least 3001 ms, measured 2833 ms": {Text: `{"outage_ms":2833}`},

		"found: some pages get more requests": {Exit: 1, Text: "error: some pages get more requests"},
		"found: starting":                     {Text: "starting"},
		"found: nothing":                      {Exit: 1},
	} {
		r := Figure{Name: "tolerated outage", Unit: "ms"}.JudgeCommand(outage, out)
		assert.Equal(t, expect.Fails, r.Verdict)
		assert.Equal(t, want, Contrast(r.Expected, r.Measured)+r.Why)
	}
}

func TestALearnerReadsAnExpectationWithoutItsMetric(t *testing.T) {
	e, err := expect.Compile("stat:gets_per_second{node=cache-4} >= 10")
	require.NoError(t, err)
	assert.Equal(t, "lookups: at least 10/s", Figure{Name: "lookups", Unit: "/s"}.ExpectedBy(e))
}

func TestAnErrorOfTheEngineQuotesNoScript(t *testing.T) {
	cause := errors.New("run sh -c echo $secret | wc -l in container 1f: no space left")
	err := withoutScript(cause, []string{"sh", "-c", "echo $secret | wc -l"})
	assert.EqualError(t, err, "run sh in container 1f: no space left")
	assert.ErrorIs(t, err, cause)
}
