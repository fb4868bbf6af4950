package check_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var barrierTask = programTask{"join-barrier", "retry"}

func barrierProgram(t *testing.T, file string) string {
	program, err := os.ReadFile(filepath.Join("../../../labs/code/testdata/programs/barrier", file))
	require.NoError(t, err)
	return string(program)
}

func TestABarrierMayRetryInItsOwnWay(t *testing.T) {
	for _, file := range []string{"loop.py", "rule_class.py", "jitter.py"} {
		t.Run(file, func(t *testing.T) { require.Empty(t, barrierTask.rejection(t, barrierProgram(t, file))) })
	}
}

func TestAWrongBarrierLearnsItsMistake(t *testing.T) {
	changed := func(old, replacement string) string {
		program := barrierTask.solution(t)
		require.Contains(t, program, old)
		return strings.Replace(program, old, replacement, 1)
	}

	for why, program := range map[string]string{
		"was retried 3 s after its failure":    barrierProgram(t, "long_backoff.py"),
		"that should happen within 0.1 s":      barrierProgram(t, "late_abandon.py"),
		"that should happen within 4.0 s":      barrierProgram(t, "no_timeout.py"),
		"was retried 0 s after its failure":    changed("elif failure.seconds >= 0.5:", "else:"),
		"got a fourth attempt":                 changed("attempts >= 3", "attempts > 3"),
		"should have got another attempt":      changed("attempts >= 3", "attempts >= 2"),
		"although its failure is permanent":    changed("failure.permanent or ", ""),
		"it should be released without a part": changed(`if policy.late != "release":`, "if True:"),
		"holds up all other reports":           changed("failure.retry()\n", "import time; time.sleep(1)\n"),
		"must return WAIT, RELEASE or ABANDON": changed("return WAIT", "return None"),
	} {
		t.Run(why, func(t *testing.T) { require.Contains(t, barrierTask.rejection(t, program), why) })
	}
}
