package main

import (
	"encoding/json/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheJobsHaveEachAffectedSuiteOnce(t *testing.T) {
	suites, err := projectSuites()
	require.NoError(t, err)
	p := planFor(t, defaultLimit, (&source{fsys: os.DirFS(root)}).below(".")...)
	jobs := p.jobs()
	assert.LessOrEqual(t, len(jobs), 256, "GitHub refuses a larger matrix")

	var played []*suite
	names := map[string]bool{}
	for _, job := range jobs {
		name := jobName(job)
		assert.False(t, names[name], "two jobs are called %s", name)
		assert.NotRegexp(t, `[":<>|*?\\/]`, name, "GitHub refuses it as the name of an artifact")
		names[name] = true
		if len(job.chosen) > 1 {
			assert.LessOrEqual(t, job.duration, minutes(jobLimit), name)
		}
		for _, c := range job.chosen {
			played = append(played, c.suite)
			assert.Subset(t, job.needs, c.needs, "%s runs on a new machine", name)
		}
	}
	assert.Len(t, played, len(suites))
	for _, s := range suites {
		assert.True(t, slices.Contains(played, s), "no job has %s", s)
	}
	assert.Less(t, len(jobs), len(suites)/2, "short suites share a job")
}

func TestTheMatrixHasTheCommandsOfEachJob(t *testing.T) {
	written := func(files ...string) []byte {
		file := filepath.Join(t.TempDir(), "jobs.json")
		require.NoError(t, writeJobs(file, planFor(t, 0, files...).jobs()))
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.NotContains(t, string(text), "\n", "the output of a step is one line")
		return text
	}
	assert.Equal(t, "[]", string(written("CHANGELOG.md")))

	var matrix []map[string]string
	require.NoError(t, json.Unmarshal(written("images/jaeger/files/traces.go"), &matrix))
	require.Len(t, matrix, 2)
	assert.Equal(t, "lab tracing", matrix[0]["name"])
	assert.Regexp(t, `^bin/ddsctl image build .*jaeger.*\nmake labs-test LABS=tracing$`, matrix[0]["commands"])
	assert.Equal(t, "image jaeger", matrix[1]["name"])
}
