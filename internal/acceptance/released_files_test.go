package acceptance

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/tui/record"
)

// class-by-files.tar.gz has the data of a class without a server, its class file, and the work of one student.
func TestAReleasedClassWithoutAServerImportsAReleasedWorkFile(t *testing.T) {
	eachRelease(t, "class-by-files.tar.gz", func(t *testing.T, path string) {
		dir := unpack(t, path)
		t.Setenv("XDG_STATE_HOME", t.TempDir())
		succeeds := func(args ...string) string {
			t.Helper()
			code, out, words := called(t.Context(), "", args...)
			require.Zero(t, code, out+words)
			return out
		}
		data := filepath.Join(dir, "class")
		succeeds("class", "import", filepath.Join(dir, "work.ddsctl"), "--data", data)
		require.Regexp(t, `Student One +4 of 4`, succeeds("class", "roster", "--data", data))
	})
}

func TestAReleasedRecordingOfALessonIsReadWhole(t *testing.T) {
	eachRelease(t, "lesson.jsonl.zst", func(t *testing.T, path string) {
		decoder, err := zstd.NewReader(nil)
		require.NoError(t, err)
		defer decoder.Close()
		text, err := decoder.DecodeAll(contents(t, path), nil)
		require.NoError(t, err)
		recording, err := record.Read(bytes.NewReader(text))
		require.NoError(t, err)
		require.Len(t, recording.Snapshots, bytes.Count(text, []byte("\n")))

		code, out, words := called(t.Context(), "", "dash", "--replay", path, "--snapshot", "-", "--size", "120x36")
		require.Zero(t, code, words)
		require.Contains(t, out, "etcd-1")
	})
}

// experiment-round.tar.gz has one round of the evidence of `experiment --before`.
func TestAReleasedRoundOfAnExperimentIsReadWhole(t *testing.T) {
	eachRelease(t, "experiment-round.tar.gz", func(t *testing.T, path string) {
		sides := matching(t, unpack(t, path), "*", "round-01", "*.jsonl")
		require.Len(t, sides, 2)

		for _, side := range sides {
			requireSnapshotsKept(t, contents(t, side))

			code, out, words := called(t.Context(), "", "dash", "--replay", side, "--snapshot", "-")
			require.Zero(t, code, words)
			require.Contains(t, out, "web")
		}
	})
}

func TestReleasedViewsKeepTheirSeries(t *testing.T) {
	dir := filepath.Join(unpack(t, releases+"/13c4665c/lab-copy.tar.gz"), "mine")
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	require.Len(t, lab.Format.Views, 2)
	requireKept(t, []byte(`{"name": "shards", "widget": "shares", "unit": "/s", "tones": {"failed": "bad"}, "series": [
		{"value": "outcomes{from=twemproxy, outcome=ok}", "row": "requests", "part": "{to}"},
		{"value": "failures", "row": "requests", "part": "failed"}]}`), lab.Format.Views[0])
}

func TestReleasedMomentsKeepTheirConditions(t *testing.T) {
	dir := filepath.Join(unpack(t, releases+"/a137bd69/lab-copy.tar.gz"), "mine")
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	var moments []*format.Moment
	for _, step := range lab.Format.Lesson {
		if step.Moment != nil {
			moments = append(moments, step.Moment)
		}
	}
	requireKept(t, []byte(`[
		{"main": true, "mark": "requests",
			"text": "The requests for the dead shard fail, and no other shard takes them over.",
			"when": ["failures > 40", "outcomes{from=twemproxy, to=redis-2, outcome=ok} < 1", "succeeded > 60"]},
		{}, {"window": "2s"}, {}]`), moments)
}

func TestReleasedCuresKeepTheirComparison(t *testing.T) {
	dir := filepath.Join(unpack(t, releases+"/2f5ad40e/lab-copy.tar.gz"), "mine")
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	requireKept(t, []byte(`{"cure":
		{"of": "failing-requests", "figure": "requests that fail", "value": "failures", "unit": "/s"}}`),
		lab.Format.Lesson[len(lab.Format.Lesson)-1].Moment)
}
