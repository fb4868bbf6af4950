package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fakeMake prints its arguments, and fails if FAILING has its target. Its plan is in CHOSEN and LEFT_OUT.
const fakeMake = `echo "ran make $* on ${ENGINE:-any engine}"
action=pass
if [[ " $FAILING " == *" $1 "* ]]; then action=fail; fi
case $1:$action in
plan:pass)
	read -r _ chosen _ rest <<<"${3#PLAN_FLAGS=}"
	printf %s "$CHOSEN" >"$chosen"
	if [ -n "$rest" ]; then printf %s "$LEFT_OUT" >"$rest"; fi ;;
test:* | *-test:*)
	cat # would swallow the rest of the plan, if that were its input
	mkdir -p bin
	echo '{"Action":"'$action'","Package":"'$1'","Test":"TestIt","Output":"'$OUTPUT'"}' >bin/tests.json
	echo "DONE 1 test of $1" ;;
esac
[ $action = pass ]`

// ciRun is a finished run of .ci/run in a checkout in which make and the other scripts are fakes.
type ciRun struct {
	dir, output string
	summary     string // the output from the line with the counts to the end
	code        int
}

func runCI(t *testing.T, env []string, args ...string) ciRun {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs Linux and git")
	}
	const bash = "#!/usr/bin/env bash\n"
	dir := t.TempDir()
	files := map[string]string{
		"fakes/make":         bash + fakeMake,
		"fakes/go":           bash + "echo amd64",
		"fakes/docker":       bash + "echo 29",
		".ci/setup":          bash,
		".ci/tool":           bash,
		".ci/tests/as-user":  bash + `mkdir bin/clone && cd bin/clone && exec "$@"`,
		".ci/tests/slow.txt": "[docker] always\n[wire] 6\n[root] always\n",
		".gitignore":         "/bin/\n",
	}
	for _, file := range []string{".ci/run", ".ci/lib/steps", ".ci/lib/results", ".ci/platforms/runs.txt"} {
		files[file] = read(t, root+"/"+file)
	}
	for file, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(file)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o755))
	}

	args = append([]string{"-c", `git init --quiet && exec .ci/run "$@"`, "bash"}, args...)
	cmd := exec.CommandContext(t.Context(), "bash", args...)
	cmd.Dir = dir
	cmd.Env = append([]string{"HOME=" + dir, "PATH=" + dir + "/fakes:" + os.Getenv("PATH")}, env...)
	out, err := cmd.CombinedOutput()
	require.NotNil(t, cmd.ProcessState, err)
	_, summary, _ := strings.CutLast(string(out), "==> ")
	return ciRun{dir, string(out), summary, cmd.ProcessState.ExitCode()}
}

func (r ciRun) result(t *testing.T, file string) string {
	t.Helper()
	return read(t, r.dir+"/bin/results/"+file)
}

const twoPlannedSteps = "CHOSEN=60 make labs-test LABS=topz\n60 make briefs-test BRIEFS=shop\n"

func TestCIRunsTheChecksAndThePlanAndKeepsTheirResults(t *testing.T) {
	r := runCI(t, []string{twoPlannedSteps})
	require.Zero(t, r.code, r.output)
	assert.Equal(t, "16 of 16 steps have passed. The results are in bin/results.\nNo step was left out.\n", r.summary)
	for _, line := range []string{
		"ran make fix-check on any engine", "DONE 1 test of test", "ran make slow-test SLOW=docker,root on machine",
		"ran make labs-test LABS=topz on machine", "ran make briefs-test BRIEFS=shop on machine",
	} {
		assert.Contains(t, r.output, "\n"+line+"\n")
	}

	assert.Equal(t, "==> "+r.summary, r.result(t, "summary.txt"))
	assert.Regexp(t, `\n13\t0\t\d+\ttest_as_user\n`, r.result(t, "steps.tsv"))
	assert.Contains(t, r.result(t, "step-13.json"), `"Package":"test"`)
	assert.Contains(t, r.result(t, "step-15.json"), `"Package":"labs-test"`)
}

func TestCIGoesOnAfterAFailureAndNamesItAtTheEnd(t *testing.T) {
	for target, want := range map[string]string{
		"vet":       "make vet OTHER_SYSTEMS=",
		"tidy":      "unchanged make tidy", // it fails in the middle of a function
		"test":      "test_as_user\n      TestIt in test",
		"labs-test": "make labs-test LABS=topz\n      TestIt in labs-test",
	} {
		r := runCI(t, []string{twoPlannedSteps, "FAILING=" + target})
		assert.Equal(t, 1, r.code, r.output)
		assert.Contains(t, r.summary, "15 of 16 steps have passed")
		assert.Contains(t, r.summary, "\nFailed:\n  "+want+"\nNo step was left out.\n")
		assert.Contains(t, r.output, "ran make briefs-test")
	}
}

func TestCIFailsForATestThatNeedsRootButNotForAnAdvisory(t *testing.T) {
	r := runCI(t, []string{"OUTPUT=needs root to mount", "FAILING=vuln"})
	assert.Equal(t, 1, r.code, r.output)
	assert.Contains(t, r.summary, "\nFailed:\n  test_as_user\nNo step")
}

func TestCIEndsWithWhatItHasLeftOut(t *testing.T) {
	r := runCI(t, []string{
		"CHOSEN=3600 make labs-test LABS=topz\n60 make briefs-test BRIEFS=shop\n",
		"LEFT_OUT=61 make slow-test SLOW=wire\n",
	})
	require.Zero(t, r.code, r.output)
	_, list, _ := strings.Cut(r.summary, "\n")
	assert.Equal(t, `Left out:
  make labs-test LABS=topz  # about 60 min; would have ended after minute 55
  make slow-test SLOW=wire  # about 2 min; did not fit into the plan
`, list)
	assert.NotContains(t, r.output, "ran make labs-test")
	assert.Contains(t, r.output, "ran make briefs-test")
}

func TestCISaysWhatAFailedBuildOrPlanHasPrevented(t *testing.T) {
	r := runCI(t, []string{"FAILING=build"})
	assert.Equal(t, 1, r.code, r.output)
	assert.Contains(t, r.summary, "Failed:\n  make build\nLeft out:\n  all other steps")
	assert.NotContains(t, r.output, "ran make plan")

	r = runCI(t, []string{"FAILING=plan"})
	assert.Equal(t, 1, r.code, r.output)
	assert.Contains(t, r.summary, "Left out:\n  all steps of the plan")
	assert.Contains(t, r.output, "ran make slow-test")
}

func TestTheJobsOfGitHubRunWhatOneMachineRuns(t *testing.T) {
	ran := func(args ...string) (lines []string) {
		r := runCI(t, []string{twoPlannedSteps}, args...)
		require.Zero(t, r.code, r.output)
		for line := range strings.Lines(r.output) {
			if strings.HasPrefix(line, "ran make") && !strings.HasPrefix(line, "ran make plan") {
				lines = append(lines, line)
			}
		}
		return lines[2:] // each job begins with setup and build
	}
	job := ran("job", "make labs-test LABS=topz\nmake briefs-test BRIEFS=shop")
	assert.Equal(t, ran(), slices.Concat(ran("linters"), ran("tests"), job))

	r := runCI(t, nil, "jobs", "jobs.json")
	assert.Equal(t, "ran make plan BASE= PLAN_FLAGS=-jobs jobs.json on any engine\n", r.output)
	assert.NotZero(t, runCI(t, []string{"FAILING=plan"}, "jobs", "jobs.json").code)
	assert.Equal(t, 2, runCI(t, nil, "job", "").code)
}

func TestAWeeklyPartGoesOnAfterAFailedSuite(t *testing.T) {
	r := runCI(t, []string{"FAILING=lessons-test"}, "weekly", "lessons")
	assert.Equal(t, 1, r.code, r.output)
	assert.Contains(t, r.output, "ran make moves-test")
}

func TestTheNightlyRunIsRecordedOnlyIfAllLabsPass(t *testing.T) {
	const runs = "/.ci/platforms/runs.txt"
	r := runCI(t, []string{"FAILING=labs-test"}, "nightly")
	assert.Equal(t, 1, r.code, r.output)
	assert.Equal(t, read(t, root+runs), read(t, r.dir+runs))

	r = runCI(t, nil, "nightly")
	require.Zero(t, r.code, r.output)
	assert.Contains(t, r.output, "ran make labs-test ENGINE=current on")
	assert.Contains(t, read(t, r.dir+runs), "scenario of every lab |")
}
