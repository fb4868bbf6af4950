package replay

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

var update = flag.Bool("update", false, "write the transcripts, and what the guides and the manual take from them")

func TestMain(m *testing.M) {
	time.Local = time.UTC
	if err := os.Chdir("../../.."); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	os.Exit(ostest.RunIsolated(m))
}

func subjects(t *testing.T) []Subject {
	all, err := Subjects()
	require.NoError(t, err)
	return all
}

func TestRecordings(t *testing.T) {
	for _, s := range subjects(t) {
		t.Run(s.Name(), func(t *testing.T) {
			t.Parallel()
			r, judged := judgedAgain(t, &s)
			misplaced, err := s.WrongMarks(t.Context(), r)
			require.NoError(t, err)
			assert.Empty(t, misplaced, "marks on healthy nodes")
			tellsNothingOfItsMachine(t, r)
			fitsALesson(t, s, r)
			transcript := hasItsTranscript(t, s, r, judged)
			showsItsMoments(t, s, r, transcript)
			tellsItsStory(t, s, r)
			hasItsSamples(t, s, r)
		})
	}
}

// judgedAgain opens a subject's lab, and returns its recording with today's verdicts, which must have no mistake.
func judgedAgain(t *testing.T, s *Subject) (recording.Recording, Judgement) {
	*s = opened(t, *s)
	r := loaded(t, *s)

	judged, err := s.Judge(t.Context(), r)
	require.NoError(t, err)
	require.Empty(t, judged.Mistakes)
	return r, judged
}

// hasItsTranscript compares today's transcript of a recording with the stored one, and returns it.
func hasItsTranscript(t *testing.T, s Subject, r recording.Recording, judged Judgement) Transcript {
	got, err := s.Transcript(t.Context(), r, judged)
	require.NoError(t, err)
	if *update {
		require.NoError(t, os.WriteFile(s.TranscriptFile(), []byte(got.Text), 0o644))
	}
	want, err := os.ReadFile(s.TranscriptFile())
	require.NoError(t, err)
	isGenerated(t, s.TranscriptFile(), string(want), got.Text)
	return got
}

// isGenerated fails the test if the content of a file is not what -update writes.
func isGenerated(t *testing.T, file, content, generated string) {
	if content != generated {
		t.Errorf("%s differs. If that is intended, run: go test ./internal/dev/replay -update\n%s",
			file, firstDifference(content, generated))
	}
}

func firstDifference(want, got string) string {
	wanted, lines := strings.Split(want+"\n(the end)", "\n"), strings.Split(got+"\n(the end)", "\n")
	i := 0
	for wanted[i] == lines[i] {
		i++
	}
	return fmt.Sprintf("line %d\nwant: %s\n got: %s", i+1, wanted[i], lines[i])
}

// traces matches the folders of a test or of a person, and the release of a kernel.
var traces = regexp.MustCompile(`ddsctl-(test|record)-\d|/(home|Users|var/folders)/\w+/|/root/|Linux \S+ \d+\.\d+\.`)

func tellsNothingOfItsMachine(t *testing.T, r recording.Recording) {
	checked := map[string]bool{}
	each(&r, func(text *string) {
		if !checked[*text] {
			checked[*text] = true
			assert.NotRegexp(t, traces, *text)
		}
	})
	zones := map[int]bool{}
	each(&r, func(at *time.Time) {
		_, offset := at.Zone()
		zones[offset] = true
	})
	assert.Equal(t, map[int]bool{0: true}, zones)
	assert.Nil(t, r.Snapshots[len(r.Snapshots)-1].Busy)
}

func TestTheFolderHasOnlyCurrentRecordingsAndStaysSmall(t *testing.T) {
	wanted := []string{filepath.Join(Folder, "README.md")}
	for _, s := range slices.Concat(subjects(t), experiments(t)) {
		wanted = append(wanted, s.File(), s.TranscriptFile())
	}
	wanted = append(wanted, filepath.Join(curveFolder, "README.md"))
	for _, s := range curves(t) {
		wanted = append(wanted, s.File())
	}
	lessons, err := filepath.Glob(filepath.Join(lessonFolder, "..", "*", "[^.]*"))
	require.NoError(t, err)
	files, err := filepath.Glob(filepath.Join(Folder, "[^.]*"))
	files = append(files, lessons...)
	require.NoError(t, err)
	var size int64
	for _, name := range files {
		assert.Contains(t, wanted, name, "nothing reads it: delete it")
		info, err := os.Stat(name)
		require.NoError(t, err)
		size += info.Size()
	}
	assert.Less(t, size, int64(15<<20), "each new recording stays in the history of the repository")
}

// copied returns a subject whose lab is in a temporary folder.
func copied(t *testing.T, name string) Subject {
	s := named(t, name)
	dir := filepath.Join(t.TempDir(), s.Lab)
	require.NoError(t, os.CopyFS(dir, os.DirFS(s.Dir)))
	s.Dir = dir
	return s
}

func TestARecordingIsOutdatedByAllChangesExceptThoseOfWords(t *testing.T) {
	r := shared(t, "sharded-redis")
	for _, c := range []struct {
		file, old, new string
		outdated       bool
	}{
		{"lab.yaml", "rate: 200}", "rate: 300}", true},
		{"lab.yaml", "errors{workload=shop} < 1%", "errors{workload=shop} < 2%", true},
		{"twemproxy.yml", "timeout: 100", "timeout: 200", true},
		{"compose.yaml", "services:", "x-more: 1\nservices:", true},
		{"guide.md", "set user:1 ada", "set user:2 ada", true},
		{"answers.yaml", "number: 43%", "number: 44%", true},
		{"new.conf", "", "anything", true},
		{"lab.yaml", "How many requests fail", "What share fails", false},
		{"lab.yaml", "You only have to change one word", "Change one word", false},
		{"lab.yaml", "to: redis-1, port: 6379", "to: redis-1, port: 6379, pull: true", false},
		{"lab.yaml", "\nviews:", "\noutcome: {ignore: [shop]}\nviews:", false},
		{"lab.yaml", "main: true", "main: false", false},
		{"lab.yaml", "redis-1: {", "redis-1: {machine: left, ", false},
		{"compose.yaml", "services:", "# A comment.\nservices:", false},
		{"guide.md", "## Why\n", "## Why\n\nAnother sentence.\n", false},
		{"answers.yaml", "This is the purpose of", "That is the purpose of", false},
		{"incidents.yaml", "version: 1", "version: 1\nchanges: []", false},
		{".DS_Store", "", "anything", false},
		{"kubernetes/redis.yaml", "replicas: 3", "replicas: 4", false},
		{"kustomization.yaml", "resources:", "namespace: mine\nresources:", false},
		{"guide.md", "kubectl delete pod redis-3", "kubectl delete pod redis-2", false},
	} {
		t.Run(c.file+" "+c.new, func(t *testing.T) {
			t.Parallel()
			s := copied(t, "sharded-redis")
			path := filepath.Join(s.Dir, c.file)
			text, _ := os.ReadFile(path) // it may be new
			require.Contains(t, string(text), c.old)
			require.NoError(t, os.WriteFile(path, bytes.Replace(text, []byte(c.old), []byte(c.new), 1), 0o644))
			err := checkCurrent(t, s, r)
			if !c.outdated {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, "sharded-redis: "+c.file+" changed since it was recorded; "+
				"record it with: make record LABS=sharded-redis")
		})
	}
}

func TestOnlyTheFilesOfVariantsThatAreStartedOutdateARecording(t *testing.T) {
	s := copied(t, "log-normalizer")
	change := func(name, old, replacement string) error {
		path := filepath.Join(s.Dir, name)
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Contains(t, string(text), old)
		require.NoError(t, os.WriteFile(path, bytes.Replace(text, []byte(old), []byte(replacement), 1), 0o644))
		_, err = s.Load(t.Context())
		return err
	}
	require.NoError(t, change("fluent.conf", "refresh_interval 1s", "refresh_interval 2s"))
	require.ErrorContains(t, change("syslog-ng.conf", "0.2", "0.3"), "log-normalizer: syslog-ng.conf changed")
	started := change("lab.yaml", "  - id: normalizer-dies\n", "  - id: normalizer-dies\n    variant: fluentd\n")
	require.ErrorContains(t, started, "fluent.conf")
}

func TestAReplayJudgesTheObservationsAndNotTheStoredVerdicts(t *testing.T) {
	for want, spoil := range map[string]func(*recording.Recording){
		"fails   claim 1": func(r *recording.Recording) {
			each(r, func(c *recording.Claim) { c.Basis.Printed = "something else" })
		},
		"unknown claim 2": func(r *recording.Recording) {
			each(r, func(c *recording.Claim) { clear(c.Basis.Snapshots) })
		},
		`which-shard, solution: the running lab got "holds"`: func(r *recording.Recording) {
			each(r, func(a *recording.Attempt) { each(&a.Evidence.Checks, func(text *string) { *text = "" }) })
		},
		"failing-requests: its moment does not come": func(r *recording.Recording) {
			each(&r.Snapshots, func(t *telemetry.Traffic) { t.Errors = nil })
		},
		"eject: its solution was not recorded": func(r *recording.Recording) {
			each(r, func(n *recording.Note) { n.Attempt = nil })
		},
	} {
		s := opened(t, named(t, "sharded-redis"))
		r, err := s.Load(t.Context())
		require.NoError(t, err)
		spoil(&r)
		judged, err := s.Judge(t.Context(), r)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(judged.Mistakes, "\n"), want)
	}
}

func TestAnIncidentThatUsersDoNotFeelFailsItsReplay(t *testing.T) {
	s := copied(t, "faas-decorator.case-82")
	r, err := s.Load(t.Context())
	require.NoError(t, err)
	moments := incidentIn(r)
	moments.Felt = moments.Healthy
	r.Snapshots = period.Until(r.Snapshots, moments.Healthy)
	judged, err := s.Judge(t.Context(), r)
	require.NoError(t, err)
	assert.Contains(t, strings.Join(judged.Mistakes, "\n"), "fails   the users feel the fault")
}

func TestAnonymizeRemovesFoldersAndTheTimeZone(t *testing.T) {
	checkout, err := os.Getwd()
	require.NoError(t, err)
	box := sandbox.Sandbox("/var/tmp/ddsctl-tmp-k3x9qa")
	edited := filepath.ToSlash(box.Original(box.Path("edited", "shop")))

	ran := recording.Command{Output: "in `" + edited + "`, like " + checkout + "/labs"}
	at := time.Date(2030, time.May, 1, 12, 0, 0, 0, time.FixedZone("east", 3600))
	r := recording.Recording{Notes: []recording.Note{{Time: at, Command: &ran}}}
	require.NoError(t, Anonymize(&r))
	assert.Equal(t, "in `~/shop`, like ./labs", ran.Output)
	assert.Equal(t, "2030-05-01T11:00:00Z", r.Notes[0].Time.Format(time.RFC3339))
}
