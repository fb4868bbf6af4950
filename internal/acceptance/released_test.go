package acceptance

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	store "github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// releases holds a folder for each released commit, with lists of what it offered and the files that it wrote.
const releases = repository + "testdata/released"

// first is the first released commit. It wrote version 1 of every format.
const first = releases + "/cf081d7"

// eachRelease runs a test for every release that has the file.
func eachRelease(t *testing.T, file string, test func(t *testing.T, path string)) {
	t.Helper()
	for _, path := range matching(t, releases, "*", file) {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) { test(t, path) })
	}
}

// matching returns the files that match the joined parts of a pattern. There must be at least one.
func matching(t *testing.T, pattern ...string) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(pattern...))
	require.NoError(t, err)
	require.NotEmpty(t, paths, pattern)
	return paths
}

// read decodes a JSON file, which may be compressed.
func read(t *testing.T, path string, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal(contents(t, path), into), path)
}

// contents returns a file's contents, decompressed.
func contents(t *testing.T, path string) []byte {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	if filepath.Ext(path) == ".gz" {
		unpacked, err := gzip.NewReader(bytes.NewReader(text))
		require.NoError(t, err)
		text, err = io.ReadAll(unpacked)
		require.NoError(t, err)
	}
	return text
}

// unpack extracts an archive into a new folder and returns it.
func unpack(t *testing.T, archive string) string {
	t.Helper()
	dir := t.TempDir()
	packed, err := os.ReadFile(archive)
	require.NoError(t, err)
	unpacked, err := gzip.NewReader(bytes.NewReader(packed))
	require.NoError(t, err)
	for files := tar.NewReader(unpacked); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		require.NoError(t, err)
		require.True(t, filepath.IsLocal(header.Name), header.Name)
		name := filepath.Join(dir, filepath.Clean(header.Name))
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		switch header.Typeflag {
		case tar.TypeDir:
			require.NoError(t, os.MkdirAll(name, 0o700))
		case tar.TypeSymlink:
			ostest.TrySymlink(t, header.Linkname, name)
		default:
			content, err := io.ReadAll(files)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(name, content, header.FileInfo().Mode().Perm()))
		}
	}
}

// lost lists the places at which a released JSON value has something that today's value does not have, or has otherwise.
func lost(released, today any, place string) (places []string) {
	switch released := released.(type) {
	case map[string]any:
		now, ok := today.(map[string]any)
		if !ok {
			return []string{place}
		}
		for key, value := range released {
			if _, found := now[key]; !found {
				places = append(places, place+"."+key)
				continue
			}
			places = append(places, lost(value, now[key], place+"."+key)...)
		}
	case []any:
		now, ok := today.([]any)
		if !ok || len(now) != len(released) {
			return []string{place}
		}
		for i, value := range released {
			places = append(places, lost(value, now[i], fmt.Sprintf("%s[%d]", place, i))...)
		}
	default:
		if !reflect.DeepEqual(released, today) {
			return []string{place}
		}
	}
	return places
}

// requireKept fails unless a value that was read from a released JSON text still has all of that text.
func requireKept(t *testing.T, released []byte, value any) {
	t.Helper()
	again, err := json.Marshal(value)
	require.NoError(t, err)
	var then, now any
	require.NoError(t, json.Unmarshal(released, &then))
	require.NoError(t, json.Unmarshal(again, &now))
	require.Empty(t, lost(then, now, ""), "these keys were read from a released file and are lost or changed")
}

// removedRoles lists the released roles of `ddsctl node` that were removed when the last lab stopped using them.
var removedRoles = []string{
	"node cache-aside",
	"node etcdctl",
	"node events copier",
	"node events filter",
	"node events merger",
	"node events sharder",
	"node events splitter",
	"node search root",
	"node service-broker",
	"node workqueue scaler",
}

// removedFlags lists the released flags of roles that were removed when the last lab stopped using them.
var removedFlags = map[string][]string{
	"node config-manager": {"--initial", "--pid", "--process", "--signal"},
	"node contender":      {"--every", "--give-up", "--listen", "--name", "--renew", "--resource", "--ttl"},
	"node tally":          {"--endpoints", "--listen", "--name", "--update"},
}

func TestARemovedFlagIsGoneAndHasAnUpgradeStep(t *testing.T) {
	root := newRoot()
	changelog := string(contents(t, repository+"CHANGELOG.md"))
	for name, flags := range removedFlags {
		require.True(t, strings.HasPrefix(name, "node "), "only a role may lose a flag, and `ddsctl %s` is none", name)
		cmd, err := resolveIn(root, call{args: strings.Fields(name)})
		require.NoError(t, err)
		for _, flag := range flags {
			require.Nil(t, cmd.Flag(strings.TrimPrefix(flag, "--")), "`ddsctl %s` still has %s", name, flag)
		}
		require.True(t, strings.Contains(changelog, name+"`"), "CHANGELOG.md needs a step for `ddsctl %s`", name)
	}
}

func TestARemovedRoleIsGoneAndHasAnUpgradeStep(t *testing.T) {
	root := newRoot()
	changelog := string(contents(t, repository+"CHANGELOG.md"))
	for _, name := range removedRoles {
		require.True(t, strings.HasPrefix(name, "node "), "only a role may be removed, and `ddsctl %s` is none", name)
		if cmd, err := resolveIn(root, call{args: strings.Fields(name)}); err == nil {
			require.NotEqual(t, "ddsctl "+name, cmd.CommandPath(), "this role still exists")
		}
		require.True(t, strings.Contains(changelog, name+"`"), "CHANGELOG.md needs a step for `ddsctl %s`", name)
	}
}

func TestEveryReleasedCommandHasItsFlags(t *testing.T) {
	root := newRoot()
	eachRelease(t, "commands.json", func(t *testing.T, path string) {
		var commands map[string][]string
		read(t, path, &commands)
		require.NotEmpty(t, commands)
		for name, flags := range commands {
			isPartOf := func(role string) bool { return strings.HasPrefix(name+" ", role+" ") }
			if slices.ContainsFunc(removedRoles, isPartOf) {
				continue
			}

			cmd, err := resolveIn(root, call{args: strings.Fields(name)})
			if err != nil || strings.TrimSpace(strings.TrimPrefix(cmd.CommandPath(), "ddsctl")) != name {
				t.Errorf("the released command `ddsctl %s` is gone: keep it as a hidden command that calls the new one", name)
				continue
			}
			for _, flag := range flags {
				if cmd.Flag(strings.TrimPrefix(flag, "--")) == nil && !slices.Contains(removedFlags[name], flag) {
					t.Errorf("`ddsctl %s` lost its released flag %s: keep it, hidden and deprecated", name, flag)
				}
			}
		}
	})
}

func TestAReleasedCopyOfALabOpens(t *testing.T) {
	eachRelease(t, "lab-copy.tar.gz", func(t *testing.T, path string) {
		dir := filepath.Join(unpack(t, path), "mine")
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		require.Equal(t, "Sharded Redis", lab.Title)
		require.Len(t, lab.Project.Services, 4)
		require.Len(t, lab.Format.Links, 5)
		require.Equal(t, workload.Targets{"redis://twemproxy:22121"}, lab.Format.Workloads[0].Target)
		ids := []string{}
		for _, e := range lab.Format.Exercises {
			ids = append(ids, e.ID)
			explanation, err := e.Explanation.Open(e.ID)
			require.NoError(t, err, "the sealed explanation of %s", e.ID)
			require.Greater(t, len(explanation), 100)
		}
		require.Equal(t, []string{"which-shard", "when-it-dies", "failing-requests", "keys-that-move", "eject"}, ids)
		require.True(t, lab.Format.Exercises[1].Predict.Answer.Is("when-it-dies", "b"), "the sealed answer")

		_, err = labs.Open(t.Context(), dir, labs.Options{Variant: "eject"})
		require.NoError(t, err)
		findings, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)
		require.Empty(t, findings)
	})
}

func TestAReleasedLabOfALecturerOpens(t *testing.T) {
	eachRelease(t, "own-lab.tar.gz", func(t *testing.T, path string) {
		dir := filepath.Join(unpack(t, path), "lect-stale")
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		require.Len(t, lab.Format.Exercises, 3)
		require.Len(t, lab.Format.Lesson, 4)
		require.True(t, lab.Format.Exercises[0].Predict.Answer.Is("what-is-read", "b"), "the answer in answers.yaml")
		code, out, words := called(t.Context(), "", "lab", "lint", dir) // also reads incidents.yaml
		require.Zero(t, code, out+words)
	})
}

func TestAReleasedScenarioIsRead(t *testing.T) {
	eachRelease(t, "shard-loss.yaml", func(t *testing.T, path string) {
		scenario, err := script.Decode("shard-loss.yaml", contents(t, path))
		require.NoError(t, err)
		require.Equal(t, "sharded-redis", scenario.Lab)
		require.Len(t, scenario.Phases, 3)
		require.Equal(t, []string{"kill", "redis-2"}, scenario.Phases[1].Steps[0].Inject)
		require.Equal(t, "kill", scenario.Phases[2].Steps[0].Heal)
		require.Len(t, scenario.Expect, 4)
	})
}

// requireSnapshotsKept fails unless each line of a released recording is read with all of its keys.
func requireSnapshotsKept(t *testing.T, text []byte) {
	t.Helper()
	lines := bytes.Split(bytes.TrimSpace(text), []byte("\n"))
	number := 0
	for snapshot, err := range telemetry.Read(bytes.NewReader(text)) {
		require.NoError(t, err)
		requireKept(t, lines[number], snapshot)
		number++
	}
	require.Equal(t, len(lines), number)
	require.Greater(t, number, 10)
}

func TestAReleasedRecordingIsReadWhole(t *testing.T) {
	eachRelease(t, "snapshots.jsonl.gz", func(t *testing.T, path string) { requireSnapshotsKept(t, contents(t, path)) })
}

func TestAReleasedRunIsReadWhole(t *testing.T) {
	eachRelease(t, "scenario-record.json.gz", func(t *testing.T, path string) {
		text := contents(t, path)
		dir := t.TempDir()
		run := filepath.Join(dir, "shard-loss", "20261221-012256")
		require.NoError(t, os.MkdirAll(run, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(run, store.RecordFile), text, 0o600))
		record, folder, err := store.NewStore(dir).Load("shard-loss")
		require.NoError(t, err)
		require.Equal(t, "20261221-012256", folder.Name)
		require.Equal(t, expect.Holds, record.Verdict)
		requireKept(t, text, record)
	})
}

func TestAReleasedStudentsProgressIsReadWhole(t *testing.T) {
	eachRelease(t, "student-home.tar.gz", func(t *testing.T, path string) {
		dir := filepath.Join(unpack(t, path), ".local", "state", "ddsctl", "progress")
		kept := progress.New(dir, nil)
		lab, err := kept.Load("sharded-redis")
		require.NoError(t, err)
		require.Equal(t, 3.0, lab.Of("failing-requests").Best)
		requireKept(t, contents(t, filepath.Join(dir, "sharded-redis.json")), lab)
		evidence, err := kept.Evidence("sharded-redis", "failing-requests")
		require.NoError(t, err)
		require.Equal(t, releasedMarks(t, path).Marks[0].Evidence, class.Digest(evidence))
	})
}

func TestAReleasedResultOfExploreIsReadWhole(t *testing.T) {
	eachRelease(t, "explore.json", func(t *testing.T, path string) {
		var result explore.Result
		read(t, path, &result)
		requireKept(t, contents(t, path), result)
	})
}

// The sweep ran on the imitated shop of that release's tests.
func TestAReleasedSweepKeepsItsKeysAndItsSavedScenarios(t *testing.T) {
	eachRelease(t, "sweep.json.gz", func(t *testing.T, path string) {
		var result calls.Result
		read(t, path, &result)
		require.Len(t, result.Findings, 2)
		requireKept(t, contents(t, path), result)
	})
	eachRelease(t, "sweep-scenarios.tar.gz", func(t *testing.T, path string) {
		for _, file := range matching(t, unpack(t, path), "sweep", "*.yaml") {
			scenario, err := script.Decode(filepath.Base(file), contents(t, file))
			require.NoError(t, err)
			require.Len(t, scenario.Phases, 5)
			require.Subset(t, scenario.Phases[2].Steps[0].Inject, []string{"request", "lose-response", "--nth"})
		}
	})
}

func TestCommandsReadReleasedFiles(t *testing.T) {
	prints := func(t *testing.T, want string, args ...string) {
		t.Helper()
		code, out, words := called(t.Context(), "", args...)
		require.Zero(t, code, words)
		require.Contains(t, out+words, want)
	}
	uncompressed := func(t *testing.T, path, name string) string {
		file := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(file, contents(t, path), 0o600))
		return file
	}
	eachRelease(t, "lab-copy.tar.gz", func(t *testing.T, path string) {
		prints(t, "twemproxy", "lab", "show", filepath.Join(unpack(t, path), "mine"))
	})
	eachRelease(t, "shard-loss.yaml", func(t *testing.T, path string) { prints(t, "fine", "scenario", "lint", path) })
	eachRelease(t, "snapshots.jsonl.gz", func(t *testing.T, path string) {
		prints(t, "twemproxy", "dash", "--replay", uncompressed(t, path, "lab.jsonl"), "--snapshot", "-")
	})
	eachRelease(t, "scenario-record.json.gz", func(t *testing.T, path string) {
		run := filepath.Dir(uncompressed(t, path, store.RecordFile))
		prints(t, store.ReportFile, "scenario", "report", run)
		require.Contains(t, string(contents(t, filepath.Join(run, store.ReportFile))), "redis-2")
	})
	eachRelease(t, "explore.json", func(t *testing.T, path string) {
		prints(t, "BEFORE", "explore", "sharded-redis", "--simulated", "--only", "kill", "--compare", path)
	})
}
