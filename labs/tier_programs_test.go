package labs_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

const pythonLibrary = "../images/python/files"

// tierTask is a task in which the learner changes the program of a tier.
type tierTask struct{ lab, exercise, variant string }

var (
	budgetTask   = tierTask{"retry-storm", "budget", "budget"}
	backoffTask  = tierTask{"thundering-herd", "backoff", "gentle"}
	bulkheadTask = tierTask{"optional-dependency", "bulkhead", "bulkhead"}
	deadlineTask = tierTask{"deadlines", "pass-on", "deadline"}
)

func (task tierTask) open(t *testing.T) (*labs.Lab, format.Exercise) {
	lab := embeddedLab(t, task.lab, "")
	for _, ex := range lab.Format.Exercises {
		if ex.ID == task.exercise {
			return lab, ex
		}
	}
	require.FailNow(t, "no such exercise", task.exercise)
	return nil, format.Exercise{}
}

// solution returns the program of the task's variant.
func (task tierTask) solution(t *testing.T) string {
	lab, ex := task.open(t)
	text, err := lab.File(lab.Format.Variants[task.variant].Files[ex.Edit.Files[0]])
	require.NoError(t, err)
	return string(text)
}

// rejection runs the scripts among the task's checks on a program, and returns the message of the first that fails.
func (task tierTask) rejection(t *testing.T, program string) string {
	lab, ex := task.open(t)
	dir := filepath.ToSlash(t.TempDir())
	require.NoError(t, os.WriteFile(filepath.Join(dir, ex.Edit.Files[0]), []byte(program), 0o600))

	for _, c := range ex.Edit.Checks {
		if c.Command == nil {
			continue
		}
		settings, err := lab.File(c.Command.Node + ".yaml")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tier.yaml"), settings, 0o600))

		// The exit code of a rejection would fail the test.
		setUp := fmt.Sprintf("import os, tier_settings\ntier_settings.FILE = %q\n", dir+"/tier.yaml") +
			"leave = os._exit\nos._exit = lambda code: leave(0)\n"
		script := strings.ReplaceAll(c.Command.Run[2], "/program/", dir+"/")
		if why := ostest.Python(t, setUp+script, pythonLibrary); why != "" {
			return why
		}
	}
	return ""
}

func TestTheVariantOfATierHasTheSolutionOfItsTask(t *testing.T) {
	for _, task := range []tierTask{budgetTask, backoffTask, bulkheadTask, deadlineTask} {
		lab, ex := task.open(t)
		solutions, err := lab.ModelSolutions()
		require.NoError(t, err)
		untouched, err := lab.File(ex.Edit.Files[0])
		require.NoError(t, err)

		program := string(untouched)
		for _, edit := range solutions[ex.ID].Edits {
			program, err = edit.Apply(program)
			require.NoError(t, err)
		}
		require.Equal(t, task.solution(t), program, task.lab)
	}
}

// `ddsctl lab test` tries the solution itself, and the wrong ones of the answers file.
func TestTheChecksOfATierJudgeBehaviourAndNameTheMistake(t *testing.T) {
	for name, c := range map[string]struct {
		task          tierTask
		old, new, why string
	}{
		"a budget that starts empty": {budgetTask, "tokens = MAX_TOKENS", "tokens = 0", ""},
		"a budget without a lock":    {budgetTask, "with lock:", "if True:", "under one lock"},
		"an unbounded retry":         {budgetTask, "call.attempts", "10**9", "attempt 4, but the limit is 3"},
		"an exception":               {budgetTask, "min(tokens", "mim(tokens", "retry.py, line 19: NameError"},
		"equal jitter":               {backoffTask, "uniform(0,", "uniform(longest / 2,", ""},
		"hardly any jitter":          {backoffTask, "uniform(0,", "uniform(longest - 0.1,", "too close together"},
		"a short wait for a slot":    {bulkheadTask, "blocking=False", "timeout=0.01", ""},
		"a slot that is taken after the check": {bulkheadTask, "if not slots.acquire(blocking=False):",
			"free = slots._value\n    slots.acquire(blocking=False)\n    if not free:", "in one step"},
		"a smaller margin":          {deadlineTask, "MIN_REMAINING = 0.5", "MIN_REMAINING = 0.2", ""},
		"a timeout that stays long": {deadlineTask, "timeout=timeout", "timeout=call.timeout", "waits for 10.00 s"},
	} {
		t.Run(name, func(t *testing.T) {
			program, err := labs.Replacement{Old: c.old, New: c.new}.Apply(c.task.solution(t))
			require.NoError(t, err)

			if why := c.task.rejection(t, program); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}

func TestAMistakeInTheSettingsOfATierIsNamedWithItsLine(t *testing.T) {
	file := filepath.ToSlash(filepath.Join(t.TempDir(), "tier.yaml"))
	read := fmt.Sprintf("import tier_settings\ntier_settings.FILE = %q\n", file) +
		"try:\n    print(tier_settings.read())\nexcept SystemExit as error:\n    print(error)\n"

	for text, want := range map[string]string{
		"calls:\n- url: http://a/\n  timeout: 1.5s # long\n": "url='http://a/', timeout=1.5",
		"calls:\n  - {url: 'http://a/', budget: 0.1}\n":      "tier.yaml:2: unknown key budget",
		"\nwork: 5\n":                 "tier.yaml:2: write a time such as",
		")( syntax error {\n":         "tier.yaml:1: write KEY: VALUE",
		"calls:\n  - {timeout: 1s}\n": "each call needs a url",
	} {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		require.Contains(t, ostest.Python(t, read, pythonLibrary), want)
	}
}
