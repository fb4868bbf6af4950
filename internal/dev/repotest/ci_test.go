package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestTheWeeklyRunHasEverySuite(t *testing.T) {
	t.Chdir(root)
	_, weekly, _ := strings.Cut(read(t, ".ci/run"), "\nweekly() {")
	suite := regexp.MustCompile(`(?m)^([a-z0-9]+-test|test|race|chaos|property-search):`)
	targets := suite.FindAllStringSubmatch(read(t, "Makefile"), -1)
	require.NotEmpty(t, targets)
	for _, target := range targets {
		if target[1] != "kernels-test" { // it needs Debian 12, which GitHub's machines do not have
			assert.Regexp(t, `step make `+target[1]+`\s`, weekly)
		}
	}
}

func TestTheWeeklyAndNightlyWorkflowsHaveAJobForEveryPart(t *testing.T) {
	t.Chdir(root)
	script := read(t, ".ci/run")
	var parts []string
	for _, label := range regexp.MustCompile(`(?m)^\t([a-z]+)\)`).FindAllStringSubmatch(script, -1) {
		parts = append(parts, label[1])
	}
	assert.Contains(t, script, "\nparts=("+strings.Join(parts, " ")+")\n")

	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "labs" })
	assert.Contains(t, read(t, ".github/workflows/weekly.yml"), "part: ["+strings.Join(parts, ", ")+"]\n")
	assert.Regexp(t, `(?s)cron: "\d+ \d+ \* \* \*".*mode: nightly\n`, read(t, ".github/workflows/nightly.yml"))
}

func TestAFailedJobDoesNotEndTheOthersOfItsMatrix(t *testing.T) {
	t.Chdir(root)
	for _, file := range glob(t, ".github/workflows/*.yml") {
		text := read(t, file)
		assert.Equal(t, strings.Count(text, " matrix:\n"), strings.Count(text, " fail-fast: false\n"), file)
	}
}

// A job that reaches its own timeout is cancelled despite continue-on-error, and so is the release that waits for CI.
func TestTheStepsOfAnOptionalJobTimeOutBeforeTheJob(t *testing.T) {
	var workflow struct {
		Jobs map[string]struct {
			Optional bool `yaml:"continue-on-error"`
			Minutes  int  `yaml:"timeout-minutes"`
			Steps    []struct {
				Minutes int `yaml:"timeout-minutes"`
			}
		}
	}
	require.NoError(t, yaml.Unmarshal([]byte(read(t, root+"/.github/workflows/ci.yml")), &workflow))
	require.NotEmpty(t, workflow.Jobs)

	for name, job := range workflow.Jobs {
		if !job.Optional {
			continue
		}

		sum := 0
		for i, step := range job.Steps {
			assert.Positive(t, step.Minutes, "step %d of %s has no timeout", i+1, name)
			sum += step.Minutes
		}
		assert.Less(t, sum, job.Minutes, name)
	}
}

func TestMakeTestRunsTheTestsOfRealTimeAloneAndLast(t *testing.T) {
	ostest.NeedsUnix(t, "bash")
	bin := t.TempDir()
	const fakeGo = "#!/bin/sh\necho \"$@\"\ncase $* in *-skip*) exit 7 ;; esac\n"
	require.NoError(t, os.WriteFile(filepath.Join(bin, "go"), []byte(fakeGo), 0o700))
	t.Setenv("PATH", bin+string(filepath.ListSeparator)+os.Getenv("PATH"))

	out, err := exec.CommandContext(t.Context(), root+"/.ci/tests/everyday", "-p", "4").Output()

	require.ErrorContains(t, err, "exit status 7", "the second part does not hide a failure of the first")
	first, second, _ := strings.Cut(string(out), "\n")
	assert.Contains(t, second, " -p 4 -p 1 ./")
	alone := regexp.MustCompile(`(?m)^Test\w+`).FindAllString(read(t, root+"/.ci/tests/alone.txt"), -1)
	require.NotEmpty(t, alone)

	var sources strings.Builder
	for folder := range strings.FieldsSeq(second[strings.Index(second, " ./"):]) {
		files, err := filepath.Glob(filepath.Join(root, folder, "*_test.go"))
		require.NoError(t, err)
		for _, file := range files {
			sources.WriteString(read(t, file))
		}
	}
	for _, test := range alone {
		assert.Regexp(t, `-skip .*\|`+test+`\|`, first)
		assert.Regexp(t, `-run .*[(|]`+test+`[|)]`, second)
		assert.True(t, strings.Contains(sources.String(), "func "+test+"("), "%s does not exist", test)
	}
}

func TestSlowTestsAreSelectedByGroup(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs bash")
	}
	selected := func(args ...string) (string, error) {
		out, err := exec.CommandContext(t.Context(), root+"/.ci/tests/slow", args...).CombinedOutput()
		return string(out), err
	}
	out, err := selected("documents", "faults,README")
	require.NoError(t, err, out)
	assert.Equal(t, "-run ^(TestDocuments)$/^(faults|README)$\n./internal/acceptance\n", out)

	out, err = selected()
	require.NoError(t, err, out)
	for _, test := range regexp.MustCompile(`(?m)^Test\w+`).FindAllString(read(t, root+"/.ci/tests/slow.txt"), -1) {
		assert.Regexp(t, `[(|]`+test+`[|)]`, out)
	}

	out, err = selected("wire,wires")
	require.Error(t, err)
	assert.Contains(t, out, "has no group wires; the groups are docker,root,heavy,sweeps,wire,")
}
