//go:build unix

package acceptance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// evidence returns the contents of the files that match a pattern in the rounds of the last experiment.
func (e engineer) evidence(pattern string) (texts []string) {
	runs, err := filepath.Glob(filepath.Join(os.Getenv("XDG_STATE_HOME"), "ddsctl", "experiments", "*"))
	require.NoError(e.t, err)
	var files []string
	for _, run := range runs {
		if latest, err := os.Readlink(run); err == nil {
			if strings.HasSuffix(pattern, ".log") {
				run = filepath.Join(run, "..", "..", "logs", latest)
			}
			found, _ := filepath.Glob(filepath.Join(run, pattern))
			files = append(files, found...)
		}
	}
	require.NotEmpty(e.t, files, pattern)

	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(e.t, err)
		texts = append(texts, string(text))
	}
	return texts
}

// unwrapped returns a text on one line.
func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestAChangeThatBreaksAnInvariantFails(t *testing.T) {
	e := engineerWith(t, "twice", "change-duplicate-write")
	e.commitChanged()

	said := e.declared(exit.Unmet, "--fault=request web->db --action lose-response --operation RPUSH --probability 40%")
	require.Contains(t, unwrapped(said), `it breaks "no order is stored twice"`)
	require.Contains(t, said, "the verdict rests on round-01")
	require.Contains(t, e.evidence("round-01/before.json")[0], `"holds": true`)
	require.Contains(t, e.evidence("round-01/after.json")[0], `"holds": false`)
}

func TestAReadFromACacheDoesNotHideLostWrites(t *testing.T) {
	e := engineerWith(t, "lost", "change-lost-write")
	e.commitChanged()

	said := e.declared(exit.Failed, "--fault=reset web->db")
	require.Contains(t, unwrapped(said), "confirmed writes may be lost")
}

func TestAHarmlessChangePassesIfItShouldNotHarm(t *testing.T) {
	e := engineerWith(t, "docstring", "change-docstring")
	e.commitChanged()

	require.Contains(t, e.declared(exit.Done, "--fault=stop db --for 1s", "--should=not-harm"), "No harm over")
}

func TestEachRoundHasNewProcessesAndNewData(t *testing.T) {
	e := engineerWith(t, "afresh", "change-afresh")
	e.commit("web.py", e.read("web.py")+"# a comment\n")
	before := e.possessions()

	out, said, _ := e.try("experiment", e.dir, "--before=base")
	t.Log(said, out)
	e.requireUntouched(before)
	require.NotContains(t, unwrapped(out), "without the fault, web sent nothing", "each start picks its replica")

	// Each round finds what the revision's first start has written, and nothing of another round.
	first := regexp.MustCompile(`start (\w+) finds \['first'\] \[\] with xxxxx`).
		FindStringSubmatch(e.evidence("first-start/before.log")[0])
	require.NotNil(t, first)
	onData := regexp.MustCompile(`start (\w+) finds \['` + first[1] + `', 'first'\] \['` + first[1] + `'\] with xxxxx`)

	starts, logs := map[string]bool{}, e.evidence("*-[0-9]*/*.log")
	for _, log := range logs {
		found := onData.FindStringSubmatch(log)
		require.NotNil(t, found, log)
		starts[found[1]] = true
	}
	require.Len(t, starts, len(logs))
	require.GreaterOrEqual(t, len(starts), 6, "three rounds are played in any case")
	require.NotContains(t, strings.Join(e.evidence("*/*"), ""), gatewayPassword)
}

func TestTheLogOfASideThatDoesNotStartIsKept(t *testing.T) {
	e := engineerWith(t, "unstarted", "change-afresh")
	e.commit("web.py", "import os, sys\nsys.exit('cannot log in with ' + os.environ['DB_PASSWORD'])\n")
	e.commit("compose.yaml", strings.Replace(e.read("compose.yaml"), "    user: root\n",
		"    healthcheck: {test: [CMD, 'false'], interval: 1s}\n", 1))

	said := e.declared(exit.Unmet)
	require.Contains(t, unwrapped(said), "Worse: in two tries, the working tree did not start:")
	require.Regexp(t, `Its log is in \S+first-start/after\.log`, unwrapped(said))
	require.NotContains(t, said, "ddsctl lab logs")
	require.Contains(t, e.evidence("first-start/after.log")[0], "cannot log in with xxxxx")
}

// TestACommentRaisesFewFalseAlarms prints the verdict of each run. `make alarms-test` runs it.
func TestACommentRaisesFewFalseAlarms(t *testing.T) {
	runs, _ := strconv.Atoi(os.Getenv("DDSCTL_ALARM_RUNS"))
	if runs < 1 {
		t.Skip("takes long: make alarms-test")
	}

	e := engineer{newShopkeeper(t, "alarms"), t.TempDir(), t.TempDir()}
	require.NoError(t, os.CopyFS(e.dir, os.DirFS(repository+"testdata/alerts")))
	e.git("init", "--quiet")
	e.commit("compose.yaml", "name: "+e.name+"\n"+e.read("compose.yaml"))
	e.commit("app/web.py", e.read("app/web.py")+"# a comment\n")

	verdicts := map[expect.Verdict]int{}
	for run := 1; run <= runs; run++ {
		out, said, _ := e.try("experiment", e.dir, "--before=HEAD~1", "--fault=restart db", "--should=not-harm",
			"--output=json")
		var report struct {
			Verdict     expect.Verdict
			Seconds     float64
			Experiments []struct {
				Problem string
				Designs []struct{ Outcome string }
				Change  struct{ Rounds int }
			}
		}
		require.NoError(t, json.Unmarshal([]byte(out), &report), said)

		only := report.Experiments[0]
		words := only.Problem
		if words == "" {
			words = only.Designs[1].Outcome
		}
		verdicts[report.Verdict]++
		t.Logf("run %d of %d: %s, %d rounds, %.0f s: %s",
			run, runs, report.Verdict, only.Change.Rounds, report.Seconds, words)
		if report.Verdict != expect.Holds {
			t.Log(said)
		}
	}

	e.requireNoCopy()
	require.Zero(t, verdicts[expect.Fails], "a comment does no harm")
	require.GreaterOrEqual(t, 10*verdicts[expect.Holds], 9*runs, "nine runs in ten should pass")
}
