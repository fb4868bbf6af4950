package acceptance

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

func TestReleasedEvidenceKeepsItsVerdict(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	all := lab.Format.Exercises
	question := all[slices.IndexFunc(all, func(ex format.Exercise) bool { return ex.ID == "failing-requests" })]
	eachRelease(t, "student-home.tar.gz", func(t *testing.T, path string) {
		dir := filepath.Join(unpack(t, path), ".local", "state", "ddsctl", "progress")
		text, err := progress.New(dir, nil).Evidence(lab.Slug, question.ID)
		require.NoError(t, err)
		var evidence exercise.Evidence
		require.NoError(t, json.Unmarshal(text, &evidence))
		require.Equal(t, expect.Holds, exercise.Grade(question, evidence).Verdict)
		evidence.Answer = "70"
		require.Equal(t, expect.Fails, exercise.Grade(question, evidence).Verdict)
	})
}

func TestAReleasedRunKeepsItsVerdictsIfItIsJudgedAgain(t *testing.T) {
	eachRelease(t, "scenario-record.json.gz", func(t *testing.T, path string) {
		var run record.Record
		require.NoError(t, json.Unmarshal(contents(t, path), &run))
		require.NotEmpty(t, run.Expectations)
		for _, then := range run.Expectations {
			e, err := expect.Compile(then.Text)
			require.NoError(t, err)
			now := e.Judge(run.Run())
			require.Equal(t, then.Verdict, now.Verdict, "%+v", now)
		}
	})
}
