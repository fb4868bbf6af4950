package grader

import (
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAForgottenTopicShowsTheCountsAndTheSplittersWarning(t *testing.T) {
	const (
		counts  = "asia: 39 expected, 39 missing (100.0 %), 0 duplicated, 0 unexpected; 0 without an acknowledgement"
		warning = `time=12:00 level=WARN msg="cannot send" error="UNKNOWN_TOPIC_OR_PARTITION: no such topic."` + "\n"
		usual   = `time=12:00 level=WARN msg="repeats the batch"` + "\n"
	)
	for _, changed := range []bool{true, false} {
		t.Chdir(t.TempDir())
		synctest.Test(t, func(t *testing.T) {
			f, grader, ex, _ := atTask(t, "event-patterns", "a-topic-for-asia", "splitter")
			f.Reconfigures, f.Exit = changed, 1
			f.Prints = func() string { return "error: some records are missing, duplicated or unexpected\n" + counts }
			f.Log = [2]string{usual, strings.Repeat(usual+warning, minRepeated)}

			require.False(t, tries(t, grader, ex, ""))

			shown := f.Shown.String()
			assert.Contains(t, shown, counts)
			assert.Equal(t, changed, strings.Contains(shown, `log of splitter: level=WARN msg="cannot send"`), shown)
			assert.Equal(t, changed, strings.Contains(shown, "UNKNOWN_TOPIC_OR_PARTITION"), shown)
			assert.NotContains(t, shown, "repeats the batch")
		})
	}
}

func TestAFailedCheckShowsOnlyTheFieldsOfJSONThatItReads(t *testing.T) {
	broker, err := labs.Open(t.Context(), "service-broker", labs.Options{})
	require.NoError(t, err)
	move, err := (&Lab{Lab: broker}).Find("move")
	require.NoError(t, err)

	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.PingTask()
		ex.Do.Checks = []format.Check{move.Do.Checks[0]}
		f := fakelab.New(t, ex)
		f.Prints = func() string {
			return `{"environment":"cloud","current":"mysql-1:3306","switches":0,"gap_seconds":0,"servers":[` +
				`{"address":"mysql-1:3306","well":true},{"address":"mysql-2:3306","well":true}],"connections":8}`
		}

		require.False(t, tries(t, graderOf(f), ex, ""))

		require.Contains(t, f.Shown.String(),
			"found: environment: cloud, current: mysql-1:3306, address: mysql-1:3306, address: mysql-2:3306\n")
	})
}

func TestAnExcerptKeepsTheEndsOfAnOutput(t *testing.T) {
	for output, want := range map[string]string{
		"app/config\n\ncolor: blue":             "app/config\ncolor: blue",
		"1\n2\n3\n4\n5\n6\nerror: the cause":    "1\n2\n3\n[3 more lines]\nthe cause",
		"{\n  \"state\": 1,\n  \"other\": 2\n}": "state: 1",
		"waiting\n{\"state\":\"half\",\"a\":1}": "waiting\nstate: half",
		`{"other":2}`:                           `{"other":2}`,
	} {
		assert.Equal(t, want, excerptOf(output, `"state":"whole"`))
	}
}
